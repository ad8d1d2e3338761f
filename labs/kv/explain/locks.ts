import { hasString, keysOf, nameOf, noteAt, observationsOf, quote } from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Observed, Operation, StoreRun } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { KvSeen, Locked } from '../src/seen.ts';
import { say } from './words.ts';

/** Enough steps for an acquire, a wrong release and another acquire. */
const LISTED = 7;

/** Lists the last steps of a lock that has two holders, or that no client can get. */
export function explainLock({ operations }: StoreRun, { facts, violation }: FailedRun<KvSeen>): Finding[] {
  const changes = facts.filter((one): one is Observed<Locked> => one.kind === 'seen' && 'lock' in one.seen);
  const poll =
    violation.kind === 'liveness'
      ? operations.findLast(({ input, output }) => input.op === 'get' && output !== undefined)
      : undefined;
  const lock = poll === undefined ? changes.at(-1)?.seen.lock : keysOf(poll.input)[0];
  const own = operations.filter(({ input }) =>
    keysOf(input).some((key) => key === lock || key.startsWith(`${lock}/`)),
  );
  const doubts = observationsOf({ facts }, 'doubted').filter(({ seen }) => seen.key === lock);
  if (changes.length + doubts.length === 0) return [];
  const holders = changes.filter(({ seen }) => seen.lock === lock);
  // Most rejections are those of clients that go on waiting.
  const matters = ({ input, output, returned }: Operation): boolean =>
    output !== false ||
    holders.some(({ node, atMs }) => node === returned?.node && atMs === returned.atMs) ||
    ('value' in input && hasString(poll?.output, input.value));
  const writes = own.filter((one) => one.input.op !== 'get' && one.returned !== undefined && matters(one));
  const nodes = new Set(
    [...holders.slice(-3), ...writes.slice(-2).map(({ called }) => called)].map(({ node }) => node),
  );
  const events = [...holders, ...doubts.filter(({ node }) => nodes.has(node))];
  const steps = [
    ...writes.flatMap((write) =>
      write.returned ? { at: write.returned, sentence: describeWrite(write) } : [],
    ),
    ...events.map((at) => ({ at, sentence: say(at.seen.kind, { node: at.node }) })),
  ];
  const rows = steps
    .sort((a, b) => a.at.event - b.at.event)
    .slice(-LISTED)
    .map(({ at, sentence }) => noteAt(at, sentence));
  const state =
    poll?.returned &&
    noteAt(poll.returned, say('last poll', { operation: nameOf(poll), read: quote(poll.output) }));
  return rows.length === 0 ? [] : [{ evidence: [...rows, state] }];
}

function describeWrite(write: Operation): Sentence {
  const { output } = write;
  const operation = nameOf(write);
  if (typeof output === 'number') return say('made', { operation, version: output });
  return say(output === false ? 'was rejected' : 'had no outcome', { operation });
}
