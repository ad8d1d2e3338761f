/* Checks the log below a service against its contract. Only what the service sees counts, so any algorithm fits. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { LogStarted, RaftUse, StatusChanged } from '../../boot/raft-below.ts';
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import { BROKEN_LOG } from '../../suite/properties.ts';
import { OMITTED, type Applied, type Stamp } from '../../trace/record.ts';
import { noteAt } from '../follow/step.ts';
import { quote } from '../values.ts';
import { fingerprint } from './data.ts';
import { say } from './words.ts';

/** Finds the first time that a log broke agreement or order, or had two leaders in a term. */
export function brokenLog({ facts, endMs }: FailedRun<LogStarted | RaftUse | StatusChanged>): Finding[] {
  // A store in another language starts its own log, which we can't see.
  if (!facts.some(({ kind }) => kind === 'applied')) return [];
  const logs = new Map<NodeId, { readonly group: string; last: number }>();
  const entries = new Map<string, Applied>();
  const leaders = new Map<string, Stamp>();
  for (const fact of facts) {
    const { node } = fact;
    const seen = fact.kind === 'seen' ? fact.seen : undefined;
    if (seen?.kind === 'log started') logs.set(node, { group: [node, ...seen.peers].sort().join(), last: 0 });
    const log = logs.get(node);
    if (log === undefined || fact.atMs > endMs) continue;
    // The service has broken the contract first.
    if (seen?.kind === 'snapshot taken' && seen.index > log.last) return [];
    if (seen?.kind === 'status' && seen.isLeader) {
      const { term } = seen;
      const first = firstIn(leaders, `${log.group} ${term}`, fact);
      if (first.node === node) continue;
      const evidence = [first, fact].map((at) => noteAt(at, say('elected', { node: at.node, term })));
      return breach(fact, say('log/leaders', { node, other: first.node, term }), evidence);
    }
    if (fact.kind !== 'applied') continue;
    const [{ index, isSnapshot, command }, { last }] = [fact, log];
    log.last = index;
    if (isSnapshot ? index < last : index !== last + 1)
      return breach(
        fact,
        say(isSnapshot ? 'log/rollback' : 'log/order', { node, index, last, next: last + 1 }),
      );
    if (isSnapshot || command === OMITTED) continue;
    const first = firstIn(entries, `${log.group} ${index}`, fact);
    if (first === fact || fingerprint(first.command) === fingerprint(command)) continue;
    const evidence = [first, fact].map((at) =>
      noteAt(at, say('applied', { node: at.node, write: quote(at.command), index })),
    );
    return breach(fact, say('log/agreement', { index }), evidence);
  }
  return [];
}

function firstIn<T>(firsts: Map<string, T>, key: string, fact: T): T {
  if (!firsts.has(key)) firsts.set(key, fact);
  return firsts.get(key) ?? fact;
}

function breach(at: Stamp, summary: Sentence, evidence: Finding['evidence'] = []): Finding[] {
  return [{ summary, evidence, wrong: { title: BROKEN_LOG, at, blame: false } }];
}
