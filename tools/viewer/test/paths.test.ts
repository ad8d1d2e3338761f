import { buildReference, discoverLabs, runJob, type Bundle, type Row } from '@lockstep/test-harness/runner';
import { MAX_STEPS } from '@lockstep/test-harness/explain';
import { makeFailure, type FailureContext, type WhyStep } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const labs = await discoverLabs();
/** The references of the lower layers, each built once. */
const below = new Map<string, Promise<Bundle>>();

async function build(id: string, patch?: string): Promise<Bundle> {
  const lab = labs.find((one) => one.id === id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  const built = await buildReference(lab, patch);
  if (!built.ok) throw new Error(String(built.message));
  return built.bundle;
}

function reference(id: string): Promise<Bundle> {
  return below.getOrInsertComputed(id, () => build(id));
}

/** Returns the paths to the failures that a catalogue bug causes with these seeds. */
async function pathsOf(
  id: string,
  bug: string,
  seeds: readonly string[],
): Promise<readonly (readonly WhyStep[])[]> {
  const lab = labs.find((one) => one.id === id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  const patch = join(lab.folder, 'bugs', `${bug}.json`);
  const { caughtBy } = JSON.parse(readFileSync(patch, 'utf8')) as { caughtBy: string };
  const layers = await Promise.all(lab.layers.map(async (layer) => [layer, await reference(layer)] as const));
  const rows: Row[] = [];
  const { internalError } = await runJob(
    {
      lab,
      implementation: await build(id, patch),
      layers: Object.fromEntries(layers),
      runs: seeds.map((seed) => ({ test: caughtBy, seed })),
      record: true,
      inspect: true,
    },
    (row) => rows.push(row),
  );
  expect(internalError).toBeUndefined();
  return rows.flatMap((row) => {
    const why = makeFailure(row, { source: { kind: 'reference' }, layers: {} } as FailureContext)?.why;
    return why === undefined ? [] : [why];
  });
}

/**
 * The words that each line of a path must contain. They cover the cause from the bug's description, and its effect. A
 * line starts with the sender of the triggering message, followed by the node that acted.
 */
const BUGS: readonly (readonly [lab: string, bug: string, says: RegExp])[] = [
  [
    'raft',
    'figure-8-commit',
    /→(n\d): .*commits index 2, an entry from term 1$[^]*→(?!\1)n\d: .*applies "overwrites" at index 2/m,
  ],
  [
    'raft',
    'vote-not-persisted',
    /→(n\d): .*votes for (n\d) in term (\d)[^]*^\1: crash$[^]*→\1: .*votes for (?!\2)n\d in term \3/m,
  ],
  [
    'raft',
    'ack-before-fsync',
    /^n\d→(n\d): raft\.appendEntries reply[^]*commits index.*$[^]*^\1: commit without a majority/m,
  ],
  ['kv', 'refusal-not-kept', /(<\w+>).* returns a version mismatch$[^]*^c\d→n1: kv\.submit .*\1/m],
  ['kv', 'lock-believes-in-doubt', /^c\d+: acquires the lock[^]* has acquired the lock/m],
  [
    'kv',
    'no-duplicate-detection',
    /^c\d→n\d: kv\.submit: stores .*append.*(<\w{9})[^]*: stores .*append.*\1|append\(.*: outcome unknown$/m,
  ],
  ['kv', 'local-reads', /^cut (n\d) ↔[^]*^n\d→(?!\1)n\d: .*becomes leader[^]*^\1→c\d: kv\.get reply/m],
  [
    'shardkv',
    'both-owners-serve',
    // The server that took the write also sent the shard, which may have arrived first.
    // Then another server answers without that write: with an old value, or with the same version again.
    new RegExp(
      String.raw`^(g\w+)→g\w+: shardkv\.install: [^]*^(?!\1)g\w+→c\d: shardkv\.(?:get|write) reply` +
        String.raw`(?<=^c\d→\1: shardkv\.write: stores[^]*)`,
      'm',
    ),
  ],
  [
    'shardkv',
    'reads-through-locks',
    /^g\w+→(g\w+): shardkv\.prepare: stores[^]*committed[^]*^\1→c\d: shardkv\.get reply/m,
  ],
  [
    'mapreduce',
    'reduce-before-all-maps',
    /→c: next: counts [12] of 3 map tasks as done[^]*^c→n\d: next reply .*kind: "reduce"/m,
  ],
  ['mapreduce', 'output-in-place', /→n\d: .*shared\.append \{path: "out-1\/part-/m],
  [
    'primary-backup',
    'output-before-ack',
    /client.s packet[^]*network\.send [^]*^n1: output released too early: n1 sent packet \d+ before n2 had/m,
  ],
  [
    'primary-backup',
    'no-test-and-set',
    /^(n\d): is primary in epoch 2$[^]*^(?!\1)n\d: is primary in epoch 2(; network\.announce 2)?$/m,
  ],
];

/** The labs whose runs are short, and need no layers below. */
const QUICK: ReadonlySet<string> = new Set([
  'vote-not-persisted',
  'reduce-before-all-maps',
  'output-before-ack',
]);

const isFull = process.env['LOCKSTEP_FULL'] === '1';
const seeds = isFull ? ['1', '2', '3', '4', '5'] : ['1'];
const chosen = BUGS.filter(([, bug]) => isFull || QUICK.has(bug));

test.each(chosen)('the path to a failure names its cause: %s, %s', async (lab, bug, says) => {
  const paths = await pathsOf(lab, bug, seeds);
  expect(paths.length).toBeGreaterThan(0);
  for (const path of paths) {
    expect(path.length).toBeLessThanOrEqual(MAX_STEPS);
    const lines = path.map(({ from, node, text }) => {
      const who = [from, node].filter((one) => one !== undefined).join('→');
      return who === '' ? text : `${who}: ${text}`;
    });
    expect(lines.join('\n')).toMatch(says);
  }
});
