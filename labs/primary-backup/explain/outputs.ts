/*
 * Goes back from a wrong packet or disk write to the guest that produced it.
 *
 * For example, a primary sends packet 7 before its backup has the input that led to it, and then crashes. The backup
 * takes over, and its guest produces a different packet 7. That breaks the Output Rule (§2.2).
 */
import { factsOf, leadOf, observationsOf, type Finding, type Lead } from '@lockstep/test-harness/explain';
import type { MachineRecord } from '../judges/record.ts';
import { sectorsOf } from '../judges/shared-disk.ts';
import type { EarlyOutput } from '../src/seen.ts';
import { isAbout } from '../src/words.ts';
import { hasRoundTrip, lastAcknowledgement } from './channel.ts';
import { missingClaim } from './missing-claim.ts';
import {
  describeCopy,
  describeOutput,
  describeTakeover,
  epochOf,
  lastCall,
  machinesOf,
  roleOf,
  row,
  wasCalled,
  type Run,
} from './service.ts';
import { say } from './words.ts';

/** The violation is about one of the guest's packets. */
interface WrongPacket extends Lead {
  readonly kind: 'packet';
  readonly number: number;
}

/** A write that the shared disk has completed. */
interface DiskWrite {
  readonly id: number;
  readonly node: string;
  readonly atMs: number;
}

/** Explains a violation about a packet, or about the Output Rule. */
export function wrongPacket(run: Run): Finding[] {
  const { violation } = run;
  const { node = '' } = violation;
  if (isAbout(violation, 'one primary') && isBackupBeforeFailover(run, node)) {
    return [{ summary: say('backup spoke', { node }), rule: say('rule/mute', {}) }];
  }
  const early = leadOf<EarlyOutput>(run, 'unacknowledged');
  if (early !== undefined) {
    const arrival = row({ atMs: early.sinceMs }, say('request arrived', { node: early.node }));
    const unclaimed = missingClaim(run, early);
    if (unclaimed !== undefined)
      return [{ ...unclaimed, evidence: [arrival, ...(unclaimed.evidence ?? [])] }];
    return [{ evidence: [arrival, ...lastAcknowledgement(run, early)] }];
  }

  const lead = leadOf<WrongPacket>(run, 'packet');
  if (lead === undefined) return [];
  const machines = machinesOf(run);
  const live = machines.find(({ part }) => part === 'live');
  if (live === undefined) return [];
  const history = packetHistory(run, lead.number, live);
  if (isAbout(violation, 'no packet twice')) return [{ evidence: history }];

  const cause = isAbout(violation, 'no packet lost')
    ? neverSent(run, lead.number, live, machines)
    : contradictedPacket(run, lead.number, live);
  return [{ ...cause, evidence: [...history, ...(cause.evidence ?? [])] }];
}

/** Before the first failover, the rule about epochs would only distract. */
function isBackupBeforeFailover(run: Run, node: string): boolean {
  const hasAnyoneClaimed = factsOf(run, 'used').some(({ name }) => name === 'storage.testAndSet');
  return !hasAnyoneClaimed && roleOf(run, node)?.seen.role === 'backup';
}

/** Shows which guests produced a packet, who first sent it, and how the live machine came to be live. */
function packetHistory(run: Run, number: number, live: MachineRecord): NonNullable<Finding['evidence']> {
  const made = observationsOf(run, 'output-made').filter(({ seen }) => seen.number === number);
  const sent = observationsOf(run, 'sent').find(({ seen }) => seen.number === number);
  // A copy that was complete before the packet existed can't have lost it.
  const firstMadeMs = made[0]?.atMs ?? 0;
  const isCopiedLater = live.copy !== undefined && live.copy.restoredMs >= firstMadeMs;
  return [
    ...made.slice(-3).map(describeOutput),
    sent && lastCall(run, sent.seen.server, 'network.send', number, sent.atMs),
    ...(isCopiedLater ? describeCopy(run, live) : []),
    describeTakeover(run, live),
  ];
}

/** Explains a packet that a guest produced, but that never went out. */
function neverSent(run: Run, number: number, live: MachineRecord, machines: MachineRecord[]): Finding {
  const primaries = machines.filter(({ lives, outputs }) => lives > 0 && outputs.has(number));
  const evidence = primaries.map(({ node }) => lastCall(run, node, 'network.send', number));
  const values = { number, live: live.node };

  // If the live server produced the packet itself or tried to send it, the takeover didn't lose it.
  const isInherited = live.model?.outputs.get(number) === live.outputs.get(number);
  const hasTried = wasCalled(lastCall(run, live.node, 'network.send', number));
  if (!isInherited || hasTried) return { summary: say('never sent', values), evidence };

  const isFromSnapshot = number <= (live.copy?.outputs ?? 0);
  const summary = say(isFromSnapshot ? 'lost in a copy' : 'lost in a takeover', values);
  // If an earlier primary's call failed, the mistake may be a missing retry.
  if (evidence.some(wasCalled)) return { summary, evidence, rule: say('rule/retry', {}) };
  return { summary, evidence, rule: say(isFromSnapshot ? 'rule/unsent' : 'rule/keep', {}) };
}

/** Explains a packet that an earlier primary sent, although the live machine doesn't produce it. */
function contradictedPacket(run: Run, number: number, live: MachineRecord): Finding {
  const sent = observationsOf(run, 'sent').find(({ seen }) => seen.number === number);
  if (sent === undefined) return {};
  const { server: from, packet } = sent.seen;
  const made = observationsOf(run, 'output-made').findLast(
    ({ node, seen }) => node === from && seen.packet === packet && seen.number === number,
  );
  if (made === undefined || from === live.node) return {};

  const values = { number, from, live: live.node, due: made.seen.count };
  const release = { node: from, atMs: sent.atMs, sinceMs: made.atMs };
  const evidence = lastAcknowledgement(run, release);
  const wasAcknowledged = hasRoundTrip(run, live.node, release);

  // The packet went out after the takeover.
  if (sent.atMs > live.liveSinceMs) {
    const summary = say('sent by a past primary', values);
    const claim = lastCall(run, from, 'storage.testAndSet', epochOf(run));
    // A primary that still gets replies may have had no reason to claim an epoch.
    if (wasAcknowledged && !wasCalled(claim)) return { summary, evidence, rule: say('rule/drain', {}) };
    return { summary, evidence: [claim], rule: say('rule/alone', {}) };
  }
  // The backup probably had the log up to the packet, but went live before it had replayed all of it.
  if (wasAcknowledged) {
    const summary = say('left the log', { ...values, count: live.ownSince ?? live.count });
    return { summary, evidence, rule: say('rule/drain', {}) };
  }
  // A primary that has won an epoch is alone until it has copied its machine, so it had no one to wait for.
  const won = observationsOf(run, 'won').findLast(({ atMs }) => atMs <= sent.atMs);
  if (won?.seen.server === from && live.copy === undefined) {
    return { summary: say('won without a copy', { ...values, epoch: won.seen.epoch }) };
  }
  const rule = say(live.copy === undefined ? 'rule/output' : 'rule/output or promotion', {});
  return { summary: say('unacknowledged', values), evidence, rule };
}

/** Finds a write that replaced the data of a later one. The guest numbers its requests in order. */
export function staleWrite(run: Run): Finding[] {
  if (!isAbout(run.violation, 'one disk')) return [];
  const lastWriteTo = new Map<number, DiskWrite>();
  for (const { atMs, seen } of observationsOf(run, 'disk-done')) {
    if (!seen.completion.ok) continue;
    const write = { id: seen.request.id, node: seen.server, atMs };
    for (const [sector] of sectorsOf(seen.request)) {
      const overwritten = lastWriteTo.get(sector);
      if (overwritten !== undefined && overwritten.id > write.id) {
        return [describeOverwrite(run, sector, overwritten, write)];
      }
      lastWriteTo.set(sector, write);
    }
  }
  return [];
}

function describeOverwrite(run: Run, sector: number, newer: DiskWrite, stale: DiskWrite): Finding {
  return {
    summary: say('stale write', { node: stale.node, id: stale.id, sector, newer: newer.id }),
    evidence: [newer, stale].map(({ node, id, atMs }) => lastCall(run, node, 'storage.execute', id, atMs)),
  };
}
