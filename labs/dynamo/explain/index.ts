import {
  contains,
  describeMove,
  describeOutcomes,
  factsOf,
  groupBy,
  hasString,
  leadOf,
  listNodes,
  methodOf,
  movesOf,
  paragraph,
  quote,
} from '@lockstep/test-harness/explain';
import type { Amount, Explainer, FailedRun, Finding } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Request, Scarce } from './leads.ts';
import { largeEntry, lostVersion, staleVersion } from './versions.ts';
import { say } from './words.ts';

/** Lists the calls that a server made for a client's request. */
function requestCalls(run: FailedRun): Finding[] {
  const [lead, { node }] = [leadOf<Request>(run, 'request'), run.violation];
  if (lead === undefined || node === undefined) return [];
  const calls = factsOf(run, 'sent').filter(
    (call) => call.node === node && call.atMs >= lead.sinceMs && hasString(call.value, lead.key),
  );
  const rounds = groupBy(calls, (call) => `${call.atMs} ${call.method}`).map((round) =>
    say('round', {
      at: formatMs(round[0].atMs),
      method: methodOf(round[0]),
      outcomes: describeOutcomes(round),
    }),
  );
  const nodes = run.servers.filter((other) => other !== node && calls.every(({ to }) => to !== other));
  const events = [
    calls[0],
    calls.find(({ returned }) => returned)?.returned,
    calls.at(-1),
    { atMs: run.endMs },
  ];
  const parts = rounds.length > 4 ? [...rounds.slice(0, 3), '…', ...rounds.slice(-1)] : rounds;
  return calls.length === 0
    ? []
    : paragraph(
        [say('calls for a key', { node, parts }), nodes.length > 0 && say('never asked', { nodes })],
        events,
      );
}

/** Gives an example of a value that is on too many disks, or on too few. */
function wrongCopies(run: FailedRun): Finding[] {
  const scarce = leadOf<Scarce>(run, 'scarce');
  const { values = [], copies = 0 } = scarce ?? leadOf<Amount>(run, 'amount')?.replicated ?? {};
  for (const { key, text } of values) {
    const nodes = listNodes(
      [...run.disks].flatMap(([node, disk]) => (contains([...disk], text) ? [node] : [])),
    );
    if (nodes.length === 0 || (scarce === undefined ? nodes.length <= copies : nodes.length >= copies))
      continue;
    const drop = scarce && movesOf(run, text).findLast(({ isDrop }) => isDrop);
    return paragraph(
      [
        say('copies', { value: quote(text), key: quote(key), copies, nodes }),
        drop && describeMove(drop, text),
      ],
      [drop],
    );
  }
  return [];
}

/** This lab's explainers. */
export const explainers: readonly Explainer[] = [
  lostVersion,
  staleVersion,
  largeEntry,
  requestCalls,
  wrongCopies,
];
