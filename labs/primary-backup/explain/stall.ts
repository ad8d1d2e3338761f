/*
 * Goes back from a service that doesn't answer to the first thing that it's waiting for. An answer needs, in order:
 *
 * 1. a primary that is up, holds the latest epoch and has the service's address;
 * 2. the release of the guest's packets, which wait for the backup's acknowledgement;
 * 3. the completion of the guest's disk requests;
 * 4. a backup that keeps up, because the primary slows down for it.
 */
import { factsOf, leadOf, observationsOf, stalledCalls } from '@lockstep/test-harness/explain';
import type { Evidence, Finding } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { MachineRecord } from '../judges/record.ts';
import { isAbout } from '../src/words.ts';
import {
  IN_PROGRESS_MS,
  isBehind,
  isDown,
  isLinkBroken,
  failedForLackOf,
  lastingOutages,
} from './progress.ts';
import { noBackup } from './redundancy.ts';
import { lag } from './replay.ts';
import { describeCopy, describeOutput, describeRole, describeTakeover, epochOf } from './service.ts';
import { lastCall, machinesOf, roleOf, row, wasCalled, type Run } from './service.ts';
import { say } from './words.ts';

/** Explains a service, a disk request or a backup that makes no progress. */
export function stall(run: Run): Finding[] {
  const { violation } = run;
  if (violation.kind !== 'liveness' || isAbout(violation, 'stability', 'output rule')) return [];
  // Without a log, the backup isn't to blame for its lag.
  if (leadOf(run, 'no log') !== undefined) return [];
  const machines = machinesOf(run);
  const live = machines.find(({ part }) => part === 'live');
  if (live === undefined) return [];

  const otherServers = run.servers.filter((server) => server !== live.node && !isDown(run, server));
  const others = otherServers.flatMap((server) => machines.findLast(({ node }) => node === server) ?? []);
  const backup = others.find(({ node }) => roleOf(run, node)?.seen.role === 'backup');
  const lagging = backup !== undefined && isBehind(run, backup, live) ? lag(run, backup) : undefined;
  if (failedForLackOf(run, 'replay') && lagging !== undefined) return [lagging];
  if (failedForLackOf(run, 'redundancy')) return noBackup(run, live, others);

  const cause =
    noTakeover(run, live, others, backup) ??
    incompleteTakeover(run, live) ??
    heldPacket(run, live, backup, lagging) ??
    pendingDiskRequest(run, live) ??
    lagging;
  return cause === undefined ? [] : [cause];
}

/** Finds a failure after which a server should have won the next epoch. */
function noTakeover(
  run: Run,
  live: MachineRecord,
  others: readonly MachineRecord[],
  backup: MachineRecord | undefined,
): Finding | undefined {
  const { node } = live;
  const crash = factsOf(run, 'crash').find((fact) => fact.node === node && fact.atMs >= live.liveSinceMs);
  if (crash !== undefined || isDown(run, node)) {
    const candidates = others.flatMap((other) => [
      describeRole(run, other.node),
      describeNextClaim(run, other),
    ]);
    return {
      summary: say('no takeover', { node, epoch: epochOf(run) + 1 }),
      evidence: [row(crash, say('crashed', { node })), ...candidates],
    };
  }
  // If the link between the pair is broken, either server may claim the next epoch.
  if (backup !== undefined && isLinkBroken(run, node, backup.node)) {
    return { evidence: [describeNextClaim(run, live), describeNextClaim(run, backup)] };
  }
  return undefined;
}

/** Shows whether a server has tried to win the next epoch. */
function describeNextClaim(run: Run, { node }: MachineRecord): Evidence | Sentence {
  return lastCall(run, node, 'storage.testAndSet', epochOf(run) + 1);
}

/** Finds a server that won the latest epoch, but doesn't act as the primary or has no address. */
function incompleteTakeover(run: Run, live: MachineRecord): Finding | undefined {
  const { node } = live;
  const epoch = epochOf(run);
  const takeover = describeTakeover(run, live);
  const status = roleOf(run, node)?.seen;
  if (status?.role !== 'primary' || status.epoch !== epoch) {
    const claim = lastCall(run, node, 'storage.testAndSet', epoch);
    return {
      summary: say('won, not live', { node, epoch }),
      evidence: [takeover, claim, describeRole(run, node)],
    };
  }
  // The first server has the address until another one announces it.
  const addressHolder = observationsOf(run, 'announced').at(-1)?.seen.server ?? run.servers[0];
  if (addressHolder === node) return undefined;
  const announcement = lastCall(run, node, 'network.announce', epoch);
  return { summary: say('no address', { node, epoch }), evidence: [takeover, announcement] };
}

/** Explains the first of the guest's packets that hasn't gone out. */
function heldPacket(
  run: Run,
  live: MachineRecord,
  backup: MachineRecord | undefined,
  lagging: Finding | undefined,
): Finding | undefined {
  const sent = new Set(observationsOf(run, 'sent').map(({ seen }) => seen.number));
  const held = [...live.madeAtMs].find(([number]) => !sent.has(number));
  if (held === undefined) return undefined;
  const [number, madeMs] = held;
  if (madeMs > run.endMs - IN_PROGRESS_MS) return undefined;

  const { node } = live;
  const made = observationsOf(run, 'output-made').find(
    ({ atMs, seen }) => atMs === madeMs && seen.number === number,
  );
  const send = lastCall(run, node, 'network.send', number);
  const evidence = [made && describeOutput(made), send];

  // A packet that was already released, or that dates from before the takeover, isn't waiting for the backup.
  if (wasCalled(send) || madeMs < live.liveSinceMs) {
    const summary = say('never sent', { live: node, number });
    return { summary, evidence: [...evidence, ...describeCopy(run, live), describeTakeover(run, live)] };
  }
  if (backup === undefined) {
    // A primary that loses its backup must win the next epoch. One that took over is alone already.
    const hasLostBackup = lastingOutages(run).some(({ fromMs }) => fromMs > live.liveSinceMs);
    const claim = hasLostBackup ? describeNextClaim(run, live) : describeTakeover(run, live);
    return { summary: say('held without a backup', { node, number }), evidence: [...evidence, claim] };
  }
  const cause: Finding = lagging ?? { summary: say('held', { node, number, backup: backup.node }) };
  return { ...cause, evidence: [...evidence, ...(cause.evidence ?? []), ...callsSince(run, madeMs)] };
}

/** Summarizes the servers' calls as if the stall had begun at `sinceMs`. */
function callsSince(run: Run, sinceMs: number): NonNullable<Finding['evidence']> {
  const lead = { kind: 'stall', sinceMs };
  const findings = stalledCalls({ ...run, violation: { ...run.violation, lead } });
  return findings.flatMap(({ evidence }) => evidence ?? []);
}

/** Explains the first of the guest's disk requests whose completion was never injected. */
function pendingDiskRequest(run: Run, live: MachineRecord): Finding | undefined {
  const completed = new Set(live.inputs.map(({ input }) => (input.kind === 'disk' ? input.id : 0)));
  const pending = live.requests.values().find(({ request }) => !completed.has(request.id));
  if (pending === undefined) return undefined;
  const { request, madeAtMs = 0 } = pending;
  if (madeAtMs > run.endMs - IN_PROGRESS_MS) return undefined;

  const values = { node: live.node, operation: say(request.operation, {}), id: request.id };
  const made = observationsOf(run, 'request-made').find(
    ({ atMs, seen }) => atMs === madeAtMs && seen.request.id === request.id,
  );
  // A new primary must issue the requests that were pending at the takeover again (§3.4).
  const wasPendingAtTakeover = madeAtMs < live.liveSinceMs;
  const evidence = [
    made && row(made, say('requested', { ...values, node: made.node })),
    wasPendingAtTakeover && describeTakeover(run, live),
    lastCall(run, live.node, 'storage.execute', request.id),
  ];
  return { summary: say('disk pending', values), evidence };
}
