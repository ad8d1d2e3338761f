import { groupBy, leadOf, listNodes, methodOf, shapeOf, type Finding } from '@lockstep/test-harness/explain';
import { campaignOf, describeRound, isRejection } from './campaigns.ts';
import type { LogRun, Rivals } from '../src/leads.ts';
import { describeRestart } from './restarts.ts';
import { say } from './words.ts';

/** Shows the replies with which two servers won the same term, and the restart of a server that answered both. */
export function rivals(run: LogRun): Finding[] {
  const { winners = [] } = leadOf<Rivals>(run, 'rivals') ?? {};
  const campaigns = winners.map(({ node, atMs }) => {
    const phases = groupBy(campaignOf(run, node, atMs), methodOf).slice(0, 2);
    const replies = phases
      .flat()
      .flatMap(({ returned }) => (returned !== undefined && returned.atMs <= atMs ? returned.reply : []))
      // A one-way message always gets an empty reply.
      .filter(({ value }) => value !== undefined && value !== null);
    const requests = phases.flat().flatMap(({ received }) => received ?? []);
    return { requests, replies, rounds: phases.flatMap((calls) => describeRound(calls, atMs)) };
  });
  const [early = [], late = []] = campaigns.map(({ replies }) => replies);
  const both = early.flatMap((one) =>
    late
      .filter(
        ({ node, value }) =>
          node === one.node && shapeOf(value) === shapeOf(one.value) && !isRejection(value),
      )
      .map((two) => ({ one, two })),
  );
  const nodes = listNodes(both.map(({ one }) => one.node));
  // If votes travel as calls of their own, any server that both winners reached may have given them.
  const [first = [], second = []] = campaigns.map(({ requests }) => requests);
  const reached = first.flatMap((one) =>
    second.filter(({ node }) => node === one.node).map((two) => ({ one, two })),
  );
  const [restart = []] = (early.length + late.length > 0 ? both : reached)
    .map(({ one, two }) =>
      describeRestart(run, one.node, Math.min(one.atMs, two.atMs), Math.max(one.atMs, two.atMs)),
    )
    .filter((rows) => rows.length > 0);
  const summary = nodes.length > 0 ? say('backed both', { nodes }) : undefined;
  return winners.length === 0
    ? []
    : [
        {
          summary,
          decision: both[0]?.two,
          evidence: [...campaigns.flatMap(({ rounds }) => rounds), ...restart],
        },
      ];
}
