/* Goes back from a service that doesn't answer to the first thing that it's waiting for. */
import { factsOf, observationsOf, stalledCalls, type Finding } from '@lockstep/test-harness/explain';
import type { MachineRecord } from '../judges/record.ts';
import { isAbout } from '../src/words.ts';
import { lag } from './replay.ts';
import { copyOf, lastCall, machinesOf, row, victoryOf, type Run } from './service.ts';
import { say } from './words.ts';

/** Work that is younger than this at the end of a run may simply be in progress. */
const IN_PROGRESS_MS = 200;

/** Explains a service, a disk request or a backup that makes no progress. */
export function stall(run: Run): Finding[] {
  const { violation } = run;
  if (violation.kind !== 'liveness' || isAbout(violation, 'stability')) return [];
  const machines = machinesOf(run);
  const live = machines.find(({ part }) => part === 'live');
  if (live === undefined) return [];
  const others = run.servers.flatMap((server) =>
    server === live.node || outageOf(run, server)
      ? []
      : (machines.findLast(({ node }) => node === server) ?? []),
  );
  const backup = others.find(({ node }) => roleOf(run, node)?.seen.role === 'backup');
  const lagging = backup !== undefined && isBehind(run, backup, live) ? lag(run, backup) : undefined;
  if (isAbout(violation, 'replay') && lagging !== undefined) return [lagging];
  if (isAbout(violation, 'redundancy'))
    return [{ evidence: spares(run, others, live) }, ...stalledCalls(run)];
  const finding =
    takeover(run, live, others) ??
    heldPacket(run, live, backup, lagging) ??
    diskRequest(run, live) ??
    lagging;
  return finding === undefined ? [] : [finding];
}

function takeover(run: Run, live: MachineRecord, others: readonly MachineRecord[]): Finding | undefined {
  const { node } = live;
  const epoch = epochOf(run);
  const crash = factsOf(run, 'crash').find((one) => one.node === node && one.atMs >= live.liveSinceMs);
  const outage = crash ?? outageOf(run, node);
  if (outage !== undefined) {
    const claims = others.map((other) => lastCall(run, other.node, 'storage.testAndSet', epoch + 1));
    const what = say(outage.kind === 'crash' ? 'crashed' : 'paused', { node });
    return {
      summary: say('no takeover', { node, epoch: epoch + 1 }),
      evidence: [row(outage, what), ...others.map((other) => role(run, other.node)), ...claims],
    };
  }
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
    row(made, say('made', { node: made?.node ?? node, number, count: made?.seen.count ?? 0 })),
    send,
  ];
  if ('at' in send || atMs < live.liveSinceMs)
    return {
      summary: say('never sent', { live: node, number }),
      evidence: [...evidence, ...copyOf(run, live), victoryOf(run, live)],
    };
  if (backup === undefined) {
    const lost = run.servers.flatMap((server) => outageOf(run, server) ?? []).at(-1);
    const what = lost && row(lost, say(lost.kind === 'crash' ? 'crashed' : 'paused', { node: lost.node }));
    const claim =
      lost !== undefined && lost.atMs > live.liveSinceMs
        ? lastCall(run, node, 'storage.testAndSet', epochOf(run) + 1)
        : victoryOf(run, live);
    return { summary: say('held without a backup', { node, number }), evidence: [...evidence, what, claim] };
  }
  const calls = stalledCalls({
    ...run,
    violation: { ...run.violation, lead: { kind: 'stall', sinceMs: atMs } },
  });
  const {
    summary = say('held', { node, number, backup: backup.node }),
    evidence: more = [],
    rule,
  } = lagging ?? {};
  return { summary, rule, evidence: [...evidence, ...more, ...calls.flatMap((one) => one.evidence ?? [])] };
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

function spares(
  run: Run,
  others: readonly MachineRecord[],
  live: MachineRecord,
): NonNullable<Finding['evidence']> {
  const rows = others.slice(0, 2).flatMap((other) => {
    const { node, copy } = other;
    const restores = observationsOf(run, 'restored').filter(
      (one) => one.node === node && one.atMs > live.liveSinceMs,
    );
    const repeats = restores.length - new Set(restores.map(({ seen }) => seen.hash)).size;
    const count = say('restores', { node, count: restores.length, repeats });
    const { evidence = [] } = copy !== undefined && isBehind(run, other, live) ? lag(run, other) : {};
    return [role(run, node), restores.length !== 1 && count, ...copyOf(run, other), ...evidence];
  });
  return [victoryOf(run, live), ...rows];
}

function isBehind(run: Run, backup: MachineRecord, live: MachineRecord): boolean {
  const due = live.inputs[backup.inputs.length];
  return due === undefined ? backup.count < live.count : due.atMs < run.endMs - IN_PROGRESS_MS;
}

function epochOf(run: Run): number {
  return observationsOf(run, 'won').at(-1)?.seen.epoch ?? 1;
}

/** Returns the crash or pause that a server hasn't come back from. */
function outageOf({ facts }: Run, server: string): Run['facts'][number] | undefined {
  const last = facts.findLast(
    ({ node, kind }) => node === server && ['boot', 'crash', 'pause', 'resume'].includes(kind),
  );
  return last?.kind === 'crash' || last?.kind === 'pause' ? last : undefined;
}

function roleOf(run: Run, server: string) {
  return observationsOf(run, 'role').findLast(({ node }) => node === server);
}

function role(run: Run, node: string): ReturnType<typeof row> {
  const at = roleOf(run, node);
  return at && row({ atMs: at.atMs }, say('role', { node, role: at.seen.role, epoch: at.seen.epoch }));
}
