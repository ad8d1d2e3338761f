/* Goes back from a service that doesn't answer to the first thing that it's waiting for. */
import { factsOf, leadOf, observationsOf, outagesOf, stalledCalls } from '@lockstep/test-harness/explain';
import type { Finding, Stall } from '@lockstep/test-harness/explain';
import type { MachineRecord } from '../judges/record.ts';
import { isAbout } from '../src/words.ts';
import { lag } from './replay.ts';
import { copyOf, epochOf, lastCall, machinesOf, roleOf, row, victoryOf, type Run } from './service.ts';
import { say } from './words.ts';

/** Work that is younger than this at the end of a run may simply be in progress. */
const IN_PROGRESS_MS = 200;

/** Explains a service, a disk request or a backup that makes no progress. */
export function stall(run: Run): Finding[] {
  const { violation } = run;
  if (violation.kind !== 'liveness' || isAbout(violation, 'stability', 'output rule')) return [];
  // Without a log, the backup isn't to blame for its lag.
  if (leadOf(run, 'no log') !== undefined) return [];
  const machines = machinesOf(run);
  const live = machines.find(({ part }) => part === 'live');
  if (live === undefined) return [];
  const others = run.servers
    .filter((server) => server !== live.node && !isOut(run, server))
    .flatMap((server) => machines.findLast(({ node }) => node === server) ?? []);
  const backup = others.find(({ node }) => roleOf(run, node)?.seen.role === 'backup');
  const lagging = backup !== undefined && isBehind(run, backup, live) ? lag(run, backup) : undefined;
  if (isAbout(violation, 'replay') && lagging !== undefined) return [lagging];
  if (isAbout(violation, 'redundancy')) {
    // If calls to a spare that has no copy keep timing out, the answered ones only distract.
    const isBlocked = factsOf(run, 'failed').some(
      ({ call, atMs }) =>
        atMs > run.endMs - 2 * IN_PROGRESS_MS && others.some(({ node, copy }) => node === call.to && !copy),
    );
    return [noBackup(run, others, live), ...(isBlocked ? [] : stalledCalls(run))];
  }
  const finding =
    takeover(run, live, others, backup) ??
    heldPacket(run, live, backup, lagging) ??
    diskRequest(run, live) ??
    lagging;
  return finding === undefined ? [] : [finding];
}

function takeover(
  run: Run,
  live: MachineRecord,
  others: MachineRecord[],
  backup?: MachineRecord,
): Finding | undefined {
  const { node } = live;
  const epoch = epochOf(run);
  const claimOf = (one: MachineRecord) => lastCall(run, one.node, 'storage.testAndSet', epoch + 1);
  const crash = factsOf(run, 'crash').find((one) => one.node === node && one.atMs >= live.liveSinceMs);
  if (crash !== undefined || isOut(run, node)) {
    const evidence = [
      row(crash, say('crashed', { node })),
      ...others.flatMap((one) => [role(run, one.node), claimOf(one)]),
    ];
    return { summary: say('no takeover', { node, epoch: epoch + 1 }), evidence };
  }
  // If the link between the pair is broken, either server may claim the next epoch.
  if (backup !== undefined && (isOut(run, node, backup.node) || isOut(run, backup.node, node)))
    return { evidence: [live, backup].map(claimOf) };
  const status = roleOf(run, node)?.seen;
  if (status?.role !== 'primary' || status.epoch !== epoch) {
    const evidence = [
      victoryOf(run, live),
      lastCall(run, node, 'storage.testAndSet', epoch),
      role(run, node),
    ];
    return { summary: say('won, not live', { node, epoch }), evidence };
  }
  if ((observationsOf(run, 'announced').at(-1)?.seen.server ?? run.servers[0]) === node) return undefined;
  const evidence = [victoryOf(run, live), lastCall(run, node, 'network.announce', epoch)];
  return { summary: say('no address', { node, epoch }), evidence };
}

function heldPacket(
  run: Run,
  live: MachineRecord,
  backup?: MachineRecord,
  lagging?: Finding,
): Finding | undefined {
  const sent = new Set(observationsOf(run, 'sent').map(({ seen }) => seen.number));
  const [number, atMs = 0] = [...live.madeAtMs].find(([one]) => !sent.has(one)) ?? [];
  if (number === undefined || atMs > run.endMs - IN_PROGRESS_MS) return undefined;
  const { node } = live;
  const made = observationsOf(run, 'output-made').find(
    (one) => one.atMs === atMs && one.seen.number === number,
  );
  const send = lastCall(run, node, 'network.send', number);
  const evidence = [
    made && row(made, say('made', { node: made.node, number, count: made.seen.count })),
    send,
  ];
  if ('at' in send || atMs < live.liveSinceMs) {
    const summary = say('never sent', { live: node, number });
    return { summary, evidence: [...evidence, ...copyOf(run, live), victoryOf(run, live)] };
  }
  if (backup === undefined) {
    const isNewLoss = outagesOf(run).some(
      ({ fromMs, toMs }) => fromMs > live.liveSinceMs && toMs === Infinity,
    );
    const claim = isNewLoss
      ? lastCall(run, node, 'storage.testAndSet', epochOf(run) + 1)
      : victoryOf(run, live);
    return { summary: say('held without a backup', { node, number }), evidence: [...evidence, claim] };
  }
  const calls = stalledCalls({
    ...run,
    violation: { ...run.violation, lead: { kind: 'stall', sinceMs: atMs } },
  });
  const cause = lagging ?? { summary: say('held', { node, number, backup: backup.node }) };
  return { ...cause, evidence: [...evidence, ...[cause, ...calls].flatMap((one) => one.evidence ?? [])] };
}

function diskRequest(run: Run, live: MachineRecord): Finding | undefined {
  const done = new Set(live.inputs.map(({ input }) => (input.kind === 'disk' ? input.id : 0)));
  const { request, madeAtMs: atMs = 0 } =
    [...live.requests.values()].find((one) => !done.has(one.request.id)) ?? {};
  if (request === undefined || atMs > run.endMs - IN_PROGRESS_MS) return undefined;
  const values = { node: live.node, operation: say(request.operation, {}), id: request.id };
  const made = observationsOf(run, 'request-made').find(
    (one) => one.atMs === atMs && one.seen.request.id === request.id,
  );
  const takeoverRow = atMs < live.liveSinceMs && victoryOf(run, live);
  const call = lastCall(run, live.node, 'storage.execute', request.id);
  const evidence = [row(made, say('requested', { ...values, node: made?.node ?? '' })), takeoverRow, call];
  return { summary: say('disk pending', values), evidence };
}

/** Says how far the latest copy got. The other spares add nothing to that. */
function noBackup(run: Run, others: readonly MachineRecord[], live: MachineRecord): Finding {
  const victory = victoryOf(run, live);
  const sinceMs = Math.min(victory?.at?.atMs ?? 0, leadOf<Stall>(run, 'stall')?.sinceMs ?? Infinity);
  const copies = observationsOf(run, 'saved').filter(
    (one) => one.node === live.node && one.atMs >= live.liveSinceMs,
  );
  const taken =
    copies.length > 1
      ? row(copies.at(-1), say('copies', { node: live.node, count: copies.length }))
      : undefined;
  const restores = observationsOf(run, 'restored').filter(
    ({ node, atMs }) => atMs > live.liveSinceMs && others.some((one) => one.node === node),
  );
  const latest = restores.findLast(({ atMs }) => atMs >= sinceMs);
  const spare = others.find(({ node }) => node === latest?.node);
  if (spare === undefined) {
    const isBegun = copies.some(({ atMs }) => atMs >= sinceMs);
    const summary = say(isBegun ? 'not restored' : 'not saved', { node: live.node });
    return {
      summary,
      evidence: [victory, isBegun && taken, ...others.slice(0, 2).map(({ node }) => role(run, node))],
    };
  }
  const { node } = spare;
  const hashes = restores.filter((one) => one.node === node).map(({ seen }) => seen.hash);
  const count = say('restores', {
    node,
    count: hashes.length,
    repeats: hashes.length - new Set(hashes).size,
  });
  const claim = roleOf(run, node);
  const own =
    claim?.seen.role === 'backup' ? row(claim, say('calls itself backup', { node })) : role(run, node);
  const isRepeated = restores.some((one) => one !== latest && one.node === node && one.atMs >= sinceMs);
  if (isRepeated) return { summary: count, evidence: [victory, taken, own] };
  const { summary, evidence = [] } =
    spare.copy !== undefined && isBehind(run, spare, live) ? lag(run, spare) : {};
  return { summary, evidence: [own, ...copyOf(run, spare), ...evidence] };
}

function isBehind(run: Run, backup: MachineRecord, live: MachineRecord): boolean {
  const due = live.inputs[backup.inputs.length];
  if (due !== undefined) return due.atMs < run.endMs - IN_PROGRESS_MS;
  // A backup needn't run beyond its last input until the test asks for that, or the primary has to wait for it.
  return live.count - backup.count > (isAbout(run.violation, 'replay') ? 0 : live.maxLag / 2);
}

/** True if a server is down or paused at the end. Given a peer, true if the server can't send to that peer. */
function isOut(run: Run, server: string, to?: string): boolean {
  return outagesOf(run).some(({ node, peer, toMs }) => node === server && peer === to && toMs === Infinity);
}

function role(run: Run, node: string): ReturnType<typeof row> {
  const at = roleOf(run, node);
  return at && row({ atMs: at.atMs }, say('role', { node, role: at.seen.role, epoch: at.seen.epoch }));
}
