/**
 * `nx run bench:field` compares `replay FILE --field NAME` with a plain `replay` of the same failure. The two commands
 * take turns. `--rounds N` sets the number of rounds (default 3). To measure a failure of your own, in any language,
 * name its file and a field.
 */
import { writeWhole } from '@lockstep/files';
import { readSolution } from '@lockstep/cli/labs/stored';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { applyBug, parseBug } from '@lockstep/test-harness/load';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { failureFileName } from '@lockstep/test-harness/trace';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { median, print, quoted, timed, type Cost } from './measure.ts';

/** Stored mistakes in the worked Raft, each with a field to ask for. */
const FAILURES = [
  { title: 'an ordinary failure', step: '7a', id: 'vote-forgotten', field: 'votedFor' },
  { title: 'a flood', step: '6', id: 'heartbeats-without-a-pause', field: 'commitIndex' },
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '3' } },
});
const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));

/** Returns a command that succeeds only if the replayed run fails. */
function replay(...words: readonly string[]): string {
  const command = quoted(process.execPath, join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), 'replay', ...words);
  return `cd ${quoted(folder)}; ${command}; [ $? = 1 ]`;
}

/** Plants a stored mistake, and returns the file of its failure. */
async function failureOf(step: string, id: string): Promise<string> {
  const lab = join(REPO_ROOT, 'labs/raft');
  const text = readFileSync(join(lab, 'steps/mistakes', step, `${id}.json`), 'utf8');
  const { after = {} } = workedSteps(readSolution(lab)).find((one) => one.id === step) ?? {};
  for (const [path, code] of applyBug(parseBug(text, id), new Map(Object.entries(after))))
    writeWhole(join(folder, id, path), code);
  const { caughtBy } = JSON.parse(text) as { caughtBy: string };
  await timed(replay(caughtBy, '--impl', id));
  return join(folder, '.lockstep/failures', failureFileName(caughtBy, '1'));
}

async function compare(title: string, file: string, field: string): Promise<void> {
  const costs: (readonly [history: Cost, plain: Cost])[] = [];
  for (let round = 0; round < Number(values.rounds); round++)
    costs.push([await timed(replay(file, '--field', field)), await timed(replay(file))]);
  const ratio = (of: keyof Cost): string =>
    median(costs.map(([history, plain]) => history[of] / plain[of])).toFixed(2);
  const seconds = median(costs.map(([history]) => history.cpu)).toFixed(2);
  print(
    `${title}, ${field}: ${ratio('cpu')} times the CPU time (${seconds} s), ${ratio('wall')} times the wall time`,
  );
}

try {
  const [file, name] = positionals;
  if (file !== undefined && name !== undefined) await compare(file, resolve(file), name);
  else
    for (const { title, step, id, field } of FAILURES) await compare(title, await failureOf(step, id), field);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
