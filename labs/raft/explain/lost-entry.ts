import type { NodeId } from '@lockstep/api';
import {
  contains,
  deliveriesOf,
  describeHolders,
  describeMove,
  fieldsOf,
  groupBy,
  holdersAt,
  leadOf,
  listNodes,
  messageAt,
  methodOf,
  movesOf,
  observationsOf,
  restartOf,
  roleAt,
} from '@lockstep/test-harness/explain';
import type { Finding, Move } from '@lockstep/test-harness/explain';
import { campaignOf, describeRound } from './campaigns.ts';
import type { LogRun, LostEntry } from '../src/leads.ts';
import { describeRestart, seemsIntact } from './restarts.ts';
import { handling, trigger } from './trigger.ts';
import { say } from './words.ts';

/** How many phases of an election a report shows, such as `prepare` and `accept`. */
const MAX_PHASES = 3;

/**
 * Shows where an applied entry first went missing: in a write that dropped it, in the election of a leader without
 * it, or on a server that never stored it.
 */
export function lostEntry(run: LogRun): Finding[] {
  const lead = leadOf<LostEntry>(run, 'lost');
  if (lead === undefined) return [];
  const { text, name: value = text, election, isInDoubt } = lead;
  const moves = movesOf(run, text);
  const drop = moves.find((move) => move.isDrop && move === moves.findLast(({ node }) => node === move.node));
  const { node: leader = '', atMs: wonMs = 0 } = election ?? {};
  const campaign = campaignOf(run, leader, wonMs);
  // A new leader may overwrite entries while it recovers, before it reports that it leads.
  const ranMs = campaign[0]?.atMs ?? wonMs;
  const nodes = holdersAt(moves, ranMs);
  // Before part C no disk shows the entry, but a leader that has applied it had it.
  const hasApplied = observationsOf(run, 'applied').some(
    ({ node, atMs, seen }) =>
      node === leader && seen.command === text && restartOf(run, node, atMs) === undefined,
  );
  const hadEntry = moves.length === 0 ? hasApplied : holdersAt(moves, wonMs).includes(leader);
  if (campaign.length > 0 && ranMs <= (drop?.atMs ?? Infinity) && !hadEntry) {
    const carriers = campaign.filter(
      ({ returned }) => (returned?.atMs ?? Infinity) <= wonMs && contains(returned?.reply.value, text),
    );
    const values = { node: leader, value, nodes };
    const summary =
      carriers.length > 0
        ? say('lost/in the replies', { ...values, nodes: listNodes(carriers.map(({ to }) => to)) })
        : nodes.length > 0
          ? say('lost/elected', values)
          : undefined;
    const evidence = [
      ...groupBy(campaign, methodOf)
        .slice(0, MAX_PHASES)
        .flatMap((calls) => describeRound(calls, wonMs)),
      { at: { node: leader, atMs: wonMs }, sentence: say('elected', values) },
    ];
    const isOnMajority = 2 * nodes.length > run.servers.length;
    return [
      ...(isOnMajority || isInDoubt ? [] : unstored(run, lead, moves, run.servers)),
      ...(carriers.length > 0 ? contested(run, lead, leader, ranMs) : []),
      { summary, evidence },
    ];
  }
  if (drop !== undefined) return [describeDrop(run, drop, moves, value)];
  const ignored = unstored(run, lead, moves, [run.violation.node ?? '']);
  const isTrigger = ignored[0]?.events?.[0]?.atMs === run.endMs;
  const holders = { evidence: [moves.length > 0 && describeHolders(moves, value)] };
  return [...ignored, ...unreceived(run, lead), ...(isTrigger ? [] : trigger(run)), holders];
}

/** If two values were stored for one index, the new leader may have chosen well, and the first commit was wrong. */
function contested(
  run: LogRun,
  { text, name: value = text }: LostEntry,
  node: NodeId,
  ranMs: number,
): Finding[] {
  const applied = observationsOf(run, 'applied');
  const first = applied.find(({ seen }) => seen.command === text);
  const rival = applied.find(({ seen }) => seen.index === first?.seen.index && seen.command !== text);
  if (first === undefined || rival === undefined) return [];
  if (holdersAt(movesOf(run, rival.seen.command), ranMs).length === 0) return [];
  const summary = say('lost/contested', { node, value, first: first.node });
  return [{ summary, evidence: [handling(run, first.node, first.atMs)] }];
}

function describeDrop(run: LogRun, drop: Move, moves: readonly Move[], value: string): Finding {
  const { node, atMs } = drop;
  const { during } = drop.write;
  const { write } = moves.findLast((move) => move.node === node && !move.isDrop) ?? drop;
  const term = roleAt(run, node, write.atMs)?.term ?? 0;
  // A server that drops an entry on a reply is recovering as a new leader, and the earlier phases show why.
  const phases =
    during?.kind === 'returned' ? groupBy(campaignOf(run, node, atMs), methodOf).slice(-MAX_PHASES, -1) : [];
  const evidence = [
    { at: write, sentence: say('stored', { node, value, term }) },
    ...phases.flatMap((calls) => describeRound(calls, atMs)),
    during && handling(run, node, during.atMs),
    { at: drop.write, sentence: describeMove(drop, value) },
    ...(during === undefined && !seemsIntact(run, node, atMs)
      ? describeRestart(run, node, write.atMs, atMs)
      : []),
  ];
  return { summary: say('lost/dropped', { node, value }), evidence };
}

/** Reports a follower that applied another entry, although its leader has the right one and has yet to send it. */
function unreceived(run: LogRun, { text, name: value = text }: LostEntry): Finding[] {
  const { node = '' } = run.violation;
  const message = messageAt(run, node, run.endMs);
  if (message?.kind !== 'received') return [];
  const applied = observationsOf(run, 'applied').filter(({ seen }) => seen.command === text);
  const receivers = run.servers.filter((server) => deliveriesOf(run, text, server).length > 0);
  const knowers = [...receivers, ...applied.map((one) => one.node)];
  // If no message shows the command, the code may use an encoding of its own.
  const isProven =
    receivers.length > 0 &&
    !knowers.includes(node) &&
    applied.some((one) => one.node === message.call.node && restartOf(run, one.node, one.atMs) === undefined);
  return isProven
    ? [{ summary: say('lost/never got', { node, value }), rule: say('rule of commits', {}) }]
    : [];
}

/** Shows a request with the entry that one of these servers neither rejected nor stored. */
function unstored(
  run: LogRun,
  { text, name: value = text }: LostEntry,
  moves: readonly Move[],
  nodes: readonly NodeId[],
): Finding[] {
  const last = nodes
    .filter((node) => moves.length > 0 && !moves.some((move) => move.node === node))
    .flatMap((node) => deliveriesOf(run, text, node))
    .findLast(
      ({ kind, call }) =>
        kind === 'received' &&
        call.reply?.error === undefined &&
        !fieldsOf(call.reply?.value).some(([, field]) => field === false),
    );
  if (last === undefined) return [];
  const { node, atMs } = last;
  // Without a restart, the disk can't be the reason why the failing server lacks the entry.
  const isIgnored = node === run.violation.node && restartOf(run, node, atMs) === undefined;
  const summary = say(isIgnored ? 'not taken' : 'never stored', { node, value });
  return [{ summary, evidence: [handling(run, node, atMs)], events: [last, last.call.returned ?? last] }];
}
