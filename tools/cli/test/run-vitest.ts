import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { userVariables } from '../../../test-harness/test/user-variables.ts';
import { makeFolder, ROOT } from './run-cli.ts';

interface Result {
  readonly title: string;
  readonly ancestorTitles: readonly string[];
  readonly status: string;
  readonly failureMessages: readonly string[];
}

/** Starts vitest as a student would, without the variables of the vitest that runs this test. */
export function startVitest(cwd: string, args: readonly string[], env = {}) {
  const child = spawn(process.execPath, [join(ROOT, 'node_modules/vitest/vitest.mjs'), ...args], {
    cwd,
    env: { ...userVariables(), NO_COLOR: '1', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  return { child, output: () => output };
}

/** Runs vitest once. `listed` has all tests, and `results` has the tests that ran. */
export async function runVitest(cwd: string, args: readonly string[] = [], env = {}) {
  const file = join(makeFolder(), 'results.json');
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile=${file}`];
  const { child, output } = startVitest(cwd, ['run', ...reporters, ...args], env);
  const [status] = (await once(child, 'close')) as [number];
  const { testResults } = JSON.parse(readFileSync(file, 'utf8')) as {
    testResults: { assertionResults: Result[] }[];
  };
  const listed = testResults.flatMap(({ assertionResults }) => assertionResults);
  return { status, output: output(), listed, results: listed.filter((one) => one.status !== 'skipped') };
}
