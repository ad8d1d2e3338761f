/* What `Host` allows the world to do; see libs/api/src/host.ts and errors.ts. Every lab's list includes this one. */
import type { Behaviors, CountedRun } from '../src/suite.ts';

type Run = CountedRun<unknown>;

/** A message that takes this long outlasts a call's default timeout. */
const LATE_MS = 1000;

/** Reports whether a node crashed in a period, including its ends. */
export function crashedBetween({ of }: Run, node: string, fromMs: number, toMs: number): boolean {
  return of('crash').some((crash) => crash.node === node && crash.atMs >= fromMs && crash.atMs <= toMs);
}

/** Returns the boots that follow a crash. */
export function restarts({ of }: Run): ReturnType<typeof of<'boot'>> {
  return of('boot').filter((boot, index, all) => all.findIndex(({ node }) => node === boot.node) < index);
}

/** Returns the restarts at which a clock went back to its origin. */
export function clockResets(run: Run): ReturnType<typeof restarts> {
  return restarts(run).filter(({ clockOriginMs }) => clockOriginMs !== undefined);
}

/** Counts the crashes after which all of these nodes are down. */
export function allDown({ facts }: Run, nodes: readonly string[]): number {
  const down = new Set<string>();
  return facts.filter(({ kind, node }) => {
    if (kind === 'boot') down.delete(node);
    return kind === 'crash' && nodes.includes(node) && down.add(node).size === nodes.length;
  }).length;
}

/** Something that happened on a node. */
interface Moment {
  readonly node: string;
  readonly atMs: number;
}

/** Returns the observations of one kind, with their place and time. */
export function observed<Seen extends { readonly kind: string }, Kind extends Seen['kind']>(
  { of }: CountedRun<Seen>,
  kind: Kind,
): (Seen & { readonly kind: Kind } & Moment)[] {
  const isWanted = (seen: Seen): seen is Seen & { readonly kind: Kind } => seen.kind === kind;
  return of('seen').flatMap(({ seen, node, atMs }) => (isWanted(seen) ? [{ ...seen, node, atMs }] : []));
}

/** Gives each operation the time of the end with the same id. An operation that never ended lasts forever. */
export function lasting<Start extends Moment & { readonly id: string }>(
  starts: readonly Start[],
  ends: readonly (Moment & { readonly id: string })[],
): (Start & { readonly endMs: number })[] {
  const endMs = new Map(ends.map(({ id, atMs }) => [id, atMs]));
  return starts.map((start) => ({ ...start, endMs: endMs.get(start.id) ?? Infinity }));
}

/** Returns the moments that fall into one of these periods. */
export function during<T extends Moment>(
  periods: readonly { readonly atMs: number; readonly endMs: number }[],
  moments: readonly T[],
): T[] {
  return moments.filter(({ atMs }) => periods.some((period) => period.atMs <= atMs && atMs < period.endMs));
}

/** Returns the periods in which a node led. A crash ends one too. */
export function leaderships(
  run: Run,
  statuses: readonly (Moment & { readonly isLeader: boolean })[],
): (Moment & { readonly endMs: number; readonly hasCrashed: boolean })[] {
  const crashes = run.of('crash').map(({ node, atMs }) => ({ node, atMs, isLeader: undefined }));
  const since = new Map<string, number>();
  return [...statuses, ...crashes]
    .toSorted((a, b) => a.atMs - b.atMs)
    .flatMap(({ node, atMs: endMs, isLeader }) => {
      const atMs = since.get(node);
      if (isLeader === true) since.set(node, atMs ?? endMs);
      else since.delete(node);
      return isLeader === true || atMs === undefined
        ? []
        : { node, atMs, endMs, hasCrashed: isLeader === undefined };
    });
}

/** Returns the writes of snapshots by one of our replicated logs. */
export function snapshotWrites({ of }: Run): ReturnType<typeof of<'wrote'>> {
  return of('wrote').filter(({ entries }) =>
    entries.some(([key, value]) => value !== undefined && /(?:^|\/)snapshot$/.test(key)),
  );
}

/** For each restart from a snapshot, returns when the node had written that snapshot. */
export function restoredSnapshots(run: Run): Moment[] {
  const written = snapshotWrites(run);
  return restarts(run).flatMap(
    (boot) =>
      written.findLast(({ node, durableMs = Infinity }) => node === boot.node && durableMs <= boot.atMs) ??
      [],
  );
}

/** Counts the arrivals that a later message on the same link has overtaken. */
function overtaken(arrivals: readonly (readonly [link: string, sentMs: number])[]): number {
  const latest = new Map<string, number>();
  return arrivals.filter(([link, sentMs]) => {
    latest.set(link, Math.max(sentMs, latest.get(link) ?? 0));
    return sentMs < (latest.get(link) ?? 0);
  }).length;
}

/** Counts the states of the network in which `holds` is true. It gets a function that says whether a link is up. */
function cuts({ of }: Run, holds: (isUp: (from: string, to: string) => boolean) => boolean): number {
  const unreachable = new Map<string, readonly string[]>();
  return of('cut').filter((cut, index, all) => {
    unreachable.set(cut.node, cut.unreachable);
    // One change of the network has a fact for each node.
    return all[index + 1]?.atMs !== cut.atMs && holds((from, to) => !unreachable.get(from)?.includes(to));
  }).length;
}

const SERVING = new WeakMap<Run, readonly string[]>();

/** Returns the nodes that get requests. A lab may have more of them than `servers`. */
function serving(run: Run): readonly string[] {
  return SERVING.getOrInsertComputed(run, () => [
    ...new Set([...run.servers, ...run.of('sent').map(({ to }) => to)]),
  ]);
}

function failures({ of }: Run): Map<unknown, number> {
  return new Map(of('failed').map(({ call, atMs }) => [call, atMs]));
}

const duplicates = ({ of }: Run): ReturnType<typeof of<'received'>> =>
  of('received').filter((fact) => fact.call.received !== fact);

const NETWORK: Behaviors<unknown> = {
  'A request is lost.': ({ faults }) => faults['requests lost'],
  'A reply is lost.': ({ faults }) => faults['replies lost'],
  'A request overtakes an earlier one.': ({ of }) =>
    overtaken(
      of('sent')
        .flatMap(({ received }) => received ?? [])
        .toSorted((a, b) => a.atMs - b.atMs)
        .map(({ call }) => [`${call.node} ${call.to}`, call.atMs]),
    ),
  'A reply overtakes an earlier one.': ({ of }) =>
    overtaken(
      of('returned')
        .filter(({ isInTime }) => isInTime)
        .map(({ node, reply }) => [`${reply.node} ${node}`, reply.atMs]),
    ),
  'A request arrives twice.': duplicates,
  'A duplicate arrives over a second late.': (run) =>
    duplicates(run).filter(({ atMs, call }) => atMs - call.atMs > LATE_MS),
  'A duplicate arrives after its receiver has restarted.': (run) =>
    duplicates(run).filter(({ node, atMs, call }) =>
      crashedBetween(run, node, call.received?.atMs ?? 0, atMs),
    ),
  'A request arrives after its sender has crashed.': (run) =>
    run.of('received').filter(({ atMs, call }) => crashedBetween(run, call.node, call.atMs, atMs)),
  'A reply arrives after its sender has crashed.': (run) =>
    run
      .of('returned')
      .filter(({ atMs, reply, isInTime }) => isInTime && crashedBetween(run, reply.node, reply.atMs, atMs)),
  'A call fails, although its handler has run.': ({ of }) =>
    of('failed').filter(({ atMs, call }) => call.received !== undefined && call.received.atMs < atMs),
  'A call fails, and its handler runs later.': (run) => {
    const failedAt = failures(run);
    return run.of('received').filter(({ atMs, call }) => atMs > (failedAt.get(call) ?? Infinity));
  },
  'A call fails long before its timeout.': ({ of }) =>
    of('failed').filter(({ atMs, call }) => atMs - call.atMs < (call.deadlineMs - call.atMs) / 2),
  'A lost message goes unnoticed until the timeout.': ({ of }) =>
    of('failed').filter(({ atMs, call }) => call.received === undefined && atMs >= call.deadlineMs),
  'A request reaches a node that is still booting.': ({ of }) =>
    of('replied').filter(({ error }) => error === 'unavailable'),
  'Two servers are cut off from each other.': (run) =>
    cuts(run, (isUp) => serving(run).some((a) => serving(run).some((b) => !isUp(a, b) && !isUp(b, a)))),
  'A link works in one direction only.': (run) => {
    const nodes = [...new Set(run.of('boot').map(({ node }) => node))];
    return cuts(run, (isUp) => nodes.some((a) => nodes.some((b) => isUp(a, b) && !isUp(b, a))));
  },
  'Two servers reach a third, but not each other.': (run) =>
    cuts(run, (isUp) => {
      const servers = serving(run);
      const meet = (a: string, b: string): boolean => isUp(a, b) && isUp(b, a);
      return servers.some((a) =>
        servers.some((b) => !meet(a, b) && servers.some((c) => meet(a, c) && meet(b, c))),
      );
    }),
};

const NODES: Behaviors<unknown> = {
  'A server restarts.': (run) => restarts(run).filter(({ node }) => run.servers.includes(node)),
  'A node other than a server restarts.': (run) =>
    restarts(run).filter(({ node }) => !run.servers.includes(node)),
  'All servers are down at once.': (run) => allDown(run, run.servers),
  'A node crashes right after it has sent a message.': (run) => {
    const crashes = new Set(run.of('crash').map(({ node, atMs }) => `${node} ${atMs}`));
    return [...run.of('sent'), ...run.of('replied')].filter(({ node, atMs }) =>
      crashes.has(`${node} ${atMs}`),
    );
  },
  'A node crashes within 100 ms of a restart.': (run) =>
    restarts(run).filter(({ node, atMs }) => crashedBetween(run, node, atMs + 0.001, atMs + 100)),
  'A node is paused for over a second.': (run) =>
    run.of('pause').filter(({ node, atMs }) => {
      const end = run.of('resume').find((resume) => resume.node === node && resume.atMs >= atMs);
      return end !== undefined && end.atMs - atMs > LATE_MS && !crashedBetween(run, node, atMs, end.atMs);
    }),
};

const CLOCKS: Behaviors<unknown> = {
  'A clock is skewed.': ({ of }) =>
    of('clock').some(({ skewMs }) => skewMs !== 0) ||
    of('boot').some(({ clockOriginMs = 0 }) => clockOriginMs > 0),
  'A clock runs fast.': ({ of }) => of('clock').filter(({ rate = 1 }) => rate > 1),
  'A clock runs slow.': ({ of }) => of('clock').filter(({ rate = 1 }) => rate < 1),
  'A clock shows an earlier time after a restart.': clockResets,
};

const DISKS: Behaviors<unknown> = {
  'A write takes over 10 ms.': ({ of }) =>
    of('wrote').filter(({ atMs, durableMs = 0 }) => durableMs - atMs > 10),
  'A crash loses a pending write.': ({ of }) => of('wrote').filter(({ lostMs }) => lostMs !== undefined),
  'A pending write survives a crash.': ({ of }) =>
    of('wrote').filter(({ interrupted, lostMs }) => interrupted !== undefined && lostMs === undefined),
  // Correct code may well write one batch at a time, so this doesn't ask for a second batch.
  'A crash interrupts a disk that may keep later writes and lose earlier ones.': ({ of }) =>
    of('wrote').filter(({ interrupted }) => interrupted === 'reordered'),
  'The disk rejects a write.': ({ of }) => of('wrote').filter(({ rejectedMs }) => rejectedMs !== undefined),
};

/** The list for `Host`. */
export const HOST_BEHAVIORS: Behaviors<unknown> = { ...NETWORK, ...NODES, ...CLOCKS, ...DISKS };
