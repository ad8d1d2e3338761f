/* Checks the log below a service against its contract. Only what the service sees counts, so any algorithm fits. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { LogStarted, RaftUse, StatusChanged } from '../../boot/raft-below.ts';
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import { BROKEN_LOG } from '../../suite/properties.ts';
import { OMITTED, type AppliedFact, type Stamp } from '../../trace/record.ts';
import { noteAt } from '../follow/step.ts';
import { quote } from '../values.ts';
import { fingerprint } from './data.ts';
import { say } from './words.ts';

/** What one server's log has delivered since it started. */
interface Log {
  /** The servers that share this log. A sharded store has several logs, and erased disks begin a new one. */
  readonly group: string;
  lastIndex: number;
}

/** Finds the first time that a log broke agreement or order, or had two leaders in a term. */
export function brokenLog({ facts, endMs }: FailedRun<LogStarted | RaftUse | StatusChanged>): Finding[] {
  // A store in another language starts its own log, which we can't see.
  if (!facts.some(({ kind }) => kind === 'applied')) return [];
  const logs = new Map<NodeId, Log>();
  /** How many logs each server has lost. An erasure that is repeated after a crash counts once. */
  const lostLogs = new Map<NodeId, number>();
  const firstEntries = new Map<string, AppliedFact>();
  const firstLeaders = new Map<string, Stamp>();
  for (const fact of facts) {
    const seen = fact.kind === 'seen' ? fact.seen : undefined;
    if (seen?.kind === 'log erased' && logs.delete(fact.node))
      lostLogs.set(fact.node, (lostLogs.get(fact.node) ?? 0) + 1);
    if (seen?.kind === 'log started') {
      const group = `${[fact.node, ...seen.peers].sort().join()} ${lostLogs.get(fact.node) ?? 0}`;
      logs.set(fact.node, { group, lastIndex: 0 });
    }
    const log = logs.get(fact.node);
    if (log === undefined || fact.atMs > endMs) continue;
    // A service that takes a snapshot of entries it never got has broken the contract first. The log isn't to blame.
    if (seen?.kind === 'snapshot taken' && seen.index > log.lastIndex) return [];

    let finding: Finding | undefined;
    if (seen?.kind === 'status' && seen.isLeader) {
      finding = checkLeader(fact, seen.term, log, firstLeaders);
    } else if (fact.kind === 'applied') {
      finding = checkOrder(fact, log) ?? checkAgreement(fact, log, firstEntries);
      log.lastIndex = fact.index;
    }
    if (finding !== undefined) return [finding];
  }
  return [];
}

/** A term has at most one leader. */
function checkLeader(
  leader: Stamp,
  term: number,
  log: Log,
  firstLeaders: Map<string, Stamp>,
): Finding | undefined {
  const first = firstLeaders.getOrInsert(`${log.group} ${term}`, leader);
  if (first.node === leader.node) return undefined;
  const evidence = [first, leader].map((at) => noteAt(at, say('elected', { node: at.node, term })));
  return breach(leader, say('log/leaders', { node: leader.node, other: first.node, term }), evidence);
}

/** Commands arrive one index after the other. A snapshot may skip ahead, but must not go back. */
function checkOrder(entry: AppliedFact, { lastIndex }: Log): Finding | undefined {
  const { node, index, isSnapshot } = entry;
  const isInOrder = isSnapshot ? index >= lastIndex : index === lastIndex + 1;
  if (isInOrder) return undefined;
  const values = { node, index, last: lastIndex, next: lastIndex + 1 };
  return breach(entry, say(isSnapshot ? 'log/rollback' : 'log/order', values));
}

/** All servers get the same command at an index. */
function checkAgreement(
  entry: AppliedFact,
  log: Log,
  firstEntries: Map<string, AppliedFact>,
): Finding | undefined {
  const { index, isSnapshot, command } = entry;
  if (isSnapshot || command === OMITTED) return undefined;
  const first = firstEntries.getOrInsert(`${log.group} ${index}`, entry);
  if (first === entry || fingerprint(first.command) === fingerprint(command)) return undefined;
  const evidence = [first, entry].map((at) => {
    const values = { node: at.node, write: quote(at.command), index };
    return noteAt(at, say('applied', values));
  });
  return breach(entry, say('log/agreement', { index }), evidence);
}

function breach(at: Stamp, summary: Sentence, evidence: Finding['evidence'] = []): Finding {
  return { summary, evidence, wrong: { title: BROKEN_LOG, at, blame: false } };
}
