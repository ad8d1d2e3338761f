import { sizeOf } from '@lockstep/api';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Amount } from '../suite/verdict.ts';
import { cut } from '../trace/bounded.ts';
import { factsOf, leadOf } from './facts.ts';
import { describeBatch, stepOf } from './follow/step.ts';
import { FOLLOW } from './follow/words.ts';
import { kindsOfKeys, largestFirst, largestPart, MAX_KEY, sumOf } from './shares.ts';
import { say } from './words.ts';

/** Says which keys take up the space on the fullest of the disks that the test has just measured. */
export function diskSpace(run: FailedRun<unknown>): Finding[] {
  if (leadOf<Amount>(run, 'amount')?.unit !== 'disk') return [];
  const read = factsOf(run, 'measured').filter(({ what, atMs }) => what === 'disk' && atMs === run.endMs);
  const stored = [...run.disks]
    .filter(([node]) => read.length === 0 || read.some((one) => one.node === node))
    .flatMap(([node, disk]) =>
      [...disk].map(([key, value]) => ({ node, key, value, bytes: sizeOf(key) + sizeOf(value) })),
    )
    .sort((a, b) => b.bytes - a.bytes);
  const weigh = ({ bytes }: { readonly bytes: number }): number => bytes;
  const disks = largestFirst(stored, ({ node }) => node, weigh);
  const [fullest] = disks;
  if (fullest === undefined) return [];
  const [{ node, key: largest }] = fullest;
  const kindOf = kindsOfKeys(fullest.map(({ key }) => key));
  const [part = '', ...parts] = largestFirst(fullest, ({ key }) => kindOf(key), weigh).map((same) => {
    const values = { bytes: sumOf(same, weigh), key: cut(same[0].key, MAX_KEY), count: same.length };
    return say(same.length > 1 ? 'in keys' : 'in a key', { ...values, part: largestPart(same[0].value) });
  });
  const nodes = disks.map((own) => FOLLOW.say('of a node', { node: own[0].node, amount: sumOf(own, weigh) }));
  const write = factsOf(run, 'wrote').findLast(
    (one) => one.node === node && one.entries.some(([key]) => key === largest),
  );
  // The measurement took an instant, so the timeline doesn't need the latest calls.
  const now = { atMs: run.endMs };
  const evidence = [
    FOLLOW.say('fullest', { node, part }),
    write && stepOf(run, write, describeBatch(write)),
    parts.length > 0 && FOLLOW.say('also stored', { parts: parts.slice(0, 2) }),
    disks.length > 1 && FOLLOW.say('by node', { nodes: nodes.slice(0, 6) }),
  ];
  return [{ evidence, events: [now, now] }];
}
