import { sizeOf } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Amount } from '../suite/verdict.ts';
import { cut } from '../trace/bounded.ts';
import { factsOf, leadOf } from './facts.ts';
import { paragraph } from './paragraph.ts';
import { kindsOfKeys, largestFirst, MAX_KEY, sharesOf } from './shares.ts';
import { say } from './words.ts';
import { membersOf } from './values.ts';
import { showPath } from './store/data.ts';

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
  const parts = sharesOf(
    largestFirst(fullest, ({ key }) => kindOf(key), weigh),
    weigh,
    (same, bytes) => {
      const values = { bytes, key: cut(same[0].key, MAX_KEY), count: same.length };
      return same.length > 1
        ? say('in keys', values)
        : say('in a key', { ...values, part: largestPart(same[0].value, '') });
    },
  );
  const nodes = sharesOf(disks, weigh, ([one], amount) => say('of a node', { node: one.node, amount }));
  const write = factsOf(run, 'wrote').findLast(
    (one) => one.node === node && one.entries.some(([key]) => key === largest),
  );
  // The measurement took an instant, so the timeline doesn't need the latest calls.
  const now = { atMs: run.endMs };
  return paragraph(
    [say('disk', { node, parts }), disks.length > 1 && say('by node', { nodes })],
    [now, now, write],
  );
}

/** Descends into a value as long as one member accounts for more than half of its size. */
function largestPart(value: unknown, path: string): Sentence | '' {
  const members = membersOf(value);
  const bytes = sizeOf(value);
  const [name, member] = members.find(([, one]) => 2 * sizeOf(one) > bytes) ?? [];
  if (name !== undefined) return largestPart(member, path + showPath([name]));
  if (path === '') return '';
  return say(members.length > 0 ? 'in a collection' : 'in a field', { bytes, path, count: members.length });
}
