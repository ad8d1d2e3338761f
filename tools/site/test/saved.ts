import type { Implementation } from '@lockstep/runner';
import { runSimulation } from '@lockstep/simulator/node';
import { defineLab, takeDeclaredParts, type Verdict } from '@lockstep/simulator/suite';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { asTest } from '../src/playground/as-test.ts';
import { workedSteps, type WorkedStep } from '@lockstep/handouts/worked-solution';
import { codeOf, labOf, optionsOf, Player } from './player.ts';
import { SOLUTIONS } from './solutions.ts';

/** The challenges' bugs, as changes to the worked solutions. */
const BUGS: Record<string, readonly [file: string, find: string, replace: string]> = {
  'vote-not-persisted': ['raft.ts', "this.storage.put('votedFor', votedFor);", ''],
  'no-duplicate-detection': ['store.ts', 'if (earlier) return earlier.result;', ''],
  'local-reads': [
    'kv.ts',
    "const { reads = 'log' }",
    "if (args.operation.kind === 'get' && this.replica.raft?.status().isLeader) return this.store.execute(args); $&",
  ],
  'sessions-left-behind': ['group.ts', 'delete shards[shard];', '$& Object.assign(data, { sessions: {} });'],
  'told-once': [
    'sync.ts',
    'ignoreUnavailable(error);',
    'this.replica.pendingFor(this.peer).clear(); this.hasCompared = true;',
  ],
  'output-before-ack': ['primary.ts', '\n    await this.channel?.hold();', ''],
};

/** Loads the last step of a lab's worked solution, with a bug like the reference's of that name. */
export async function workedCode(id: string, bug?: string): Promise<Implementation> {
  const files = { ...workedStepsOf(id).at(-1)?.after };
  if (bug !== undefined) {
    const [file = '', find = '', replace = ''] = BUGS[bug] ?? [];
    if (files[file]?.includes(find) !== true) throw new Error(`${bug} doesn't fit the worked solution`);
    files[file] = files[file].replace(find, replace);
  }
  return codeOfFiles(id, files);
}

/** Returns the code of each step of a lab. */
export function workedStepsOf(id: string): WorkedStep[] {
  return workedSteps(readSolution(labOf(id).folder));
}

/** Loads a solution to a lab. */
export async function codeOfFiles(id: string, files: WorkedStep['after']): Promise<Implementation> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-worked-'));
  try {
    for (const [path, text] of Object.entries(files)) writeFileSync(join(folder, path), text);
    return await codeOf(id, undefined, join(folder, labOf(id).entry));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Evaluates a saved test, which has no types, with these imports. */
export function evaluate(text: string, kit: object): void {
  const body = text.replace(/^import (.*) from .*/, 'const $1 = kit;');
  (runInThisContext(`(kit) => { ${body} }`) as (kit: object) => void)(kit);
}

/** Plays a challenge, and saves it as a test. */
export async function savedTest(lab: string, id: string, solution = SOLUTIONS[lab]?.[id]): Promise<string> {
  const [untilMs = 0, ...clicks] = solution ?? [];
  const player = new Player(lab, id);
  const script = await player.script(clicks, untilMs);
  return asTest(lab, 'Saved', script, player.guide, await player.run(script));
}

/** Runs a saved test. Returns `pass`, `not reached` or the broken property for each seed. */
export async function outcomesOf(
  lab: string,
  text: string,
  code: Implementation,
  seeds: number,
): Promise<string[]> {
  const verdicts = await verdictsOf(
    lab,
    text,
    { code },
    Array.from({ length: seeds }, (_, i) => i + 1),
  );
  return verdicts.map((verdict) => {
    if (verdict.status === 'pass') return 'pass';
    return verdict.phrase?.values['headline'] === 'not reached' ? 'not reached' : verdict.property;
  });
}

/** A solution, and the lower layers in which it differs from the references. */
export interface Stack {
  readonly code: Implementation;
  readonly layers?: Readonly<Record<string, Implementation>>;
}

/** Runs a saved test with each of these seeds. */
export async function verdictsOf(
  lab: string,
  text: string,
  { code, layers }: Stack,
  seeds: readonly number[],
): Promise<Verdict[]> {
  evaluate(text, (await import(join(labOf(lab).folder, 'src/test.ts'))) as object);
  const parts = takeDeclaredParts();
  const options = await optionsOf(lab, code);
  const run = {
    ...options,
    lab: defineLab({ ...options.lab, parts }),
    layers: { ...options.layers, ...layers },
    test: `${lab}/T/saved`,
  };
  const verdicts: Verdict[] = [];
  for (const seed of seeds) verdicts.push((await runSimulation({ ...run, seed: String(seed) })).verdict);
  return verdicts;
}

/** The command line has a reader too, but it imports this package. */
function readSolution(labFolder: string): Parameters<typeof workedSteps>[0] {
  const read = (folder: string, ending: string): [string, string][] =>
    readdirSync(join(labFolder, folder))
      .filter((name) => name.endsWith(ending))
      .map((name) => [name, readFileSync(join(labFolder, folder, name), 'utf8')]);
  const steps = read('steps', '.diff').map(([name, diff]) => ({ id: name.replace(/\.diff$/, ''), diff }));
  return {
    starter: Object.fromEntries(read('starter', '.ts')),
    steps: steps.toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true })),
  };
}
