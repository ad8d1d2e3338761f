/* Explains work that a quiet period left undone, by the last thing that each node did which could have done it. */
import type { NodeId } from '@lockstep/api';
import type { Evidence, FailedRun, Finding } from '../suite/explainer.ts';
import type { QuietStall } from '../suite/quiet.ts';
import type { Fact } from '../trace/record.ts';
import { describeCall, IN_FLIGHT_MS, methodOf } from './calls.ts';
import { leadOf } from './facts.ts';
import { quoteBriefly } from './values.ts';
import { say } from './words.ts';

/** By default, the report has a row for this many nodes. */
const MAX_ACTORS = 3;

/** Returns a row for each node that should have acted. */
export function lastActions(run: FailedRun<unknown>): Finding[] {
  const { actors = [], maxActors = MAX_ACTORS } = leadOf<QuietStall>(run, 'stall') ?? {};
  const evidence = actors.slice(0, maxActors).map((node) => lastActionOf(run, node, actors));
  return evidence.length === 0 ? [] : [{ evidence }];
}

function lastActionOf(
  { facts, endMs }: FailedRun<unknown>,
  node: NodeId,
  actors: readonly NodeId[],
): Evidence {
  const others = actors.filter((one) => one !== node);
  const isAction = (fact: Fact<unknown>): boolean => {
    if (fact.node !== node) return false;
    // A call that has only just left shows nothing about its outcome.
    if (fact.kind === 'sent') return fact.returned !== undefined || fact.atMs < endMs - IN_FLIGHT_MS;
    return ['replied', 'wrote', 'used', 'applied', 'boot'].includes(fact.kind);
  };
  // A node that sends to everybody all the time is best described by what it sent to the other nodes in question.
  const concernsOthers = (fact: Fact<unknown>): boolean =>
    fact.kind !== 'sent' || others.length === 0 || others.includes(fact.to);
  const latest = facts.findLast(isAction);
  const last = facts.findLast((fact) => isAction(fact) && concernsOthers(fact)) ?? latest;
  const action = last && describeAction(last);
  if (action === undefined) return { sentence: say('last action/none', { node }) };
  const isLatest = last?.atMs === latest?.atMs;
  return { at: last, sentence: say(isLatest ? 'last action' : 'last action/apart', { node, action }) };
}

function describeAction(fact: Fact<unknown>): Evidence['sentence'] | undefined {
  const { node } = fact;
  switch (fact.kind) {
    case 'sent':
      return describeCall(fact);
    case 'replied':
      return say('action/replied', {
        node,
        to: fact.call.node,
        method: methodOf(fact.call),
        reply: quoteBriefly(fact.value),
      });
    case 'wrote':
      return say('action/wrote', { node, keys: fact.entries.slice(0, 3).map(([key]) => quoteBriefly(key)) });
    case 'used':
      return say('action/used', { node, name: fact.name });
    case 'applied':
      return say('action/applied', { node, index: fact.index });
    case 'boot':
      return say('action/boot', { node });
    default:
      return undefined;
  }
}
