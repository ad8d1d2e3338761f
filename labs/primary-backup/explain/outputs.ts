/* Goes back from a wrong packet or disk write to the guest that produced it. */
import { factsOf, leadOf, observationsOf, type Finding, type Lead } from '@lockstep/test-harness/explain';
import type { MachineRecord } from '../judges/record.ts';
import { sectorsOf } from '../judges/shared-disk.ts';
import { isAbout } from '../src/words.ts';
import { hasRoundTrip, lastAcknowledgement, type Decision } from './channel.ts';
import { copyOf, epochOf, lastCall, machinesOf, roleOf, row, victoryOf, type Run } from './service.ts';
import { say } from './words.ts';

/** The violation is about one of the guest's packets. */
interface WrongPacket extends Lead {
  readonly kind: 'packet';
  readonly number: number;
}

/** Explains a violation about a packet, or about the Output Rule. */
export function wrongPacket(run: Run): Finding[] {
  // Before the first failover, the rule about epochs would only distract.
  const hasClaimed = factsOf(run, 'used').some(({ name }) => name === 'storage.testAndSet');
  const isBackup = roleOf(run, run.violation.node ?? '')?.seen.role === 'backup';
  if (isAbout(run.violation, 'one primary') && isBackup && !hasClaimed)
    return [{ summary: say('backup spoke', { node: run.violation.node ?? '' }), rule: say('rule/mute', {}) }];
  const early = leadOf<Decision>(run, 'unacknowledged');
  if (early !== undefined) {
    const arrival = row({ atMs: early.sinceMs ?? 0 }, say('request arrived', { node: early.node }));
    return [{ evidence: [arrival, ...lastAcknowledgement(run, early)] }];
  }
  const lead = leadOf<WrongPacket>(run, 'packet');
  const machines = lead === undefined ? [] : machinesOf(run);
  const live = machines.find(({ part }) => part === 'live');
  if (lead === undefined || live === undefined) return [];
  const { number } = lead;
  const made = observationsOf(run, 'output-made').filter(({ seen }) => seen.number === number);
  const sent = observationsOf(run, 'sent').filter(({ seen }) => seen.number === number);
  const life = [
    ...made.slice(-3).map((at) => row(at, say('made', { node: at.node, number, count: at.seen.count }))),
    ...sent.slice(0, 1).map(({ seen }) => lastCall(run, seen.server, 'network.send', number, sent[0]?.atMs)),
    ...copyOf(run, live).filter(() => (live.copy?.restoredMs ?? 0) >= (made[0]?.atMs ?? 0)),
    victoryOf(run, live),
  ];
  if (isAbout(run.violation, 'no packet twice')) return [{ evidence: life }];
  const { evidence = [], ...finding } = isAbout(run.violation, 'no packet lost')
    ? neverSent(run, number, live, machines)
    : deadBranch(run, number, live);
  return [{ ...finding, evidence: [...life, ...evidence] }];
}

function neverSent(run: Run, number: number, live: MachineRecord, machines: MachineRecord[]): Finding {
  const senders = machines.filter(({ lives, outputs }) => lives > 0 && outputs.has(number));
  const evidence = senders.map(({ node }) => lastCall(run, node, 'network.send', number));
  const values = { number, live: live.node };
  const isInherited = live.model?.outputs.get(number) === live.outputs.get(number);
  // If a call failed, the mistake may be a missing retry.
  if (!isInherited || 'at' in lastCall(run, live.node, 'network.send', number))
    return { summary: say('never sent', values), evidence };
  const isCopied = number <= (live.copy?.outputs ?? 0);
  const rule = evidence.some((call) => 'at' in call) ? 'rule/retry' : isCopied ? 'rule/unsent' : 'rule/keep';
  return {
    summary: say(isCopied ? 'lost in a copy' : 'lost in a takeover', values),
    evidence,
    rule: say(rule, {}),
  };
}

/** Explains a packet that went out, although the live machine doesn't produce it. */
function deadBranch(run: Run, number: number, live: MachineRecord): Finding {
  const sent = observationsOf(run, 'sent').find(({ seen }) => seen.number === number);
  const from = sent?.seen.server;
  const made = observationsOf(run, 'output-made').findLast(
    ({ node, seen }) => node === from && seen.packet === sent?.seen.packet && seen.number === number,
  );
  if (sent === undefined || made === undefined || made.node === live.node) return {};
  const values = { number, from: made.node, live: live.node, due: made.seen.count };
  const release = { node: made.node, atMs: sent.atMs, sinceMs: made.atMs };
  const evidence = lastAcknowledgement(run, release);
  const hasHeard = hasRoundTrip(run, live.node, release);
  if (sent.atMs > live.liveSinceMs) {
    const summary = say('sent by a past primary', values);
    const claim = lastCall(run, made.node, 'storage.testAndSet', epochOf(run));
    // A primary that still gets replies may have had no reason to claim an epoch.
    if (hasHeard && !('at' in claim)) return { summary, evidence, rule: say('rule/drain', {}) };
    return { summary, evidence: [claim], rule: say('rule/alone', {}) };
  }
  if (!hasHeard) {
    // A primary that has won an epoch is alone until it has copied its machine, so it had no one to wait for.
    const won = observationsOf(run, 'won').findLast(({ atMs }) => atMs <= sent.atMs);
    if (won?.seen.server === made.node && live.copy === undefined)
      return { summary: say('won without a copy', { ...values, epoch: won.seen.epoch }) };
    const rule = say(live.copy === undefined ? 'rule/output' : 'rule/output or promotion', {});
    return { summary: say('unacknowledged', values), evidence, rule };
  }
  const summary = say('left the log', { ...values, count: live.ownSince ?? live.count });
  return { summary, evidence, rule: say('rule/drain', {}) };
}

/** Finds a write that replaced the data of a later one. */
export function staleWrite(run: Run): Finding[] {
  if (!isAbout(run.violation, 'one disk')) return [];
  const newest = new Map<number, { readonly id: number; readonly atMs: number; readonly node: string }>();
  for (const { atMs, seen } of observationsOf(run, 'disk-done')) {
    const { server: node, request, completion } = seen;
    const { id } = request;
    for (const [sector] of completion.ok ? sectorsOf(request) : []) {
      const newer = newest.get(sector) ?? { id, atMs, node };
      newest.set(sector, { id, atMs, node });
      if (newer.id <= id) continue;
      const evidence = [newer, { id, atMs, node }].map((one) =>
        lastCall(run, one.node, 'storage.execute', one.id, one.atMs),
      );
      return [{ summary: say('stale write', { node, id, sector, newer: newer.id }), evidence }];
    }
  }
  return [];
}
