import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** Tests that a student wrote or saved from the playground with 5d3e282a, and their results. Never edit them. */
const RELEASED = join(ROOT, 'tools/cli/test/fixtures/released-own-tests');

interface Stored {
  readonly tests: readonly {
    readonly id: string;
    readonly status: string;
    readonly runs: readonly { readonly faults: object }[];
  }[];
}

function resultsIn(file: string): unknown[] {
  const { tests } = JSON.parse(readFileSync(file, 'utf8')) as Stored;
  return tests.map(({ id, status, runs }) => [id, status, runs.map((run) => run.faults)]);
}

test("a student's own tests from 5d3e282a keep their verdicts and faults", async () => {
  const cwd = makeFolder();
  cpSync(RELEASED, cwd, { recursive: true });
  const suites = ['--suite', 'saved.lockstep.ts', '--suite', 'handwritten.lockstep.ts'];
  const args = ['test', 'kv', ...suites, '--part', 'T', '--seed', '1', '--json', 'out.json'];
  const { status, out } = await lockstep(args, { cwd });
  expect([status, out]).toEqual([1, expect.stringContaining('The test expected "3", but got "2".')]);
  expect(resultsIn(join(cwd, 'out.json'))).toEqual(resultsIn(join(cwd, '5d3e282a-results.json')));
});
