/* What the lists of behaviors share. They know the names in the example, because they count its runs. */
import type { Behaviors, CountedRun } from '@lockstep/test-harness/suite';
import { HOST_BEHAVIORS, restarts } from '../../../../test-harness/test/host-behaviors.ts';

/** The record of a run. */
export type Run = CountedRun<unknown>;
/** An RPC. */
export type Call = Run['facts'][number] & { readonly kind: 'sent' };

/** Picks from the list for `Host` what MIT's tester allows too. */
export function ofHost(...names: readonly string[]): Behaviors<unknown> {
  return Object.fromEntries(names.map((name) => [name, HOST_BEHAVIORS[name] ?? (() => 0)]));
}

/** What labrpc does to any RPC. */
export const LOSSES = ofHost(
  'A request is lost.',
  'A reply is lost.',
  'A request overtakes an earlier one.',
  'A reply overtakes an earlier one.',
  'A call fails, although its handler has run.',
);

/** What happens to any group of servers with a Raft. */
export const REPLICAS: Behaviors<unknown> = {
  ...LOSSES,
  'A server restarts from a snapshot.': (run) => snapshotRestarts(run),
  'A running server gets a snapshot, and then leads.': (run) =>
    calls(run, /Snapshot/).filter(({ received }) => {
      const later = run.facts.filter(({ node, atMs }) => node === received?.node && atMs > received.atMs);
      const next = later.find(
        (one) => one.kind === 'crash' || (one.kind === 'sent' && one.method.includes('Append')),
      );
      return next?.kind === 'sent';
    }),
};

/** Returns a field of a Go value, or `undefined`. */
export function field(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
}

/** Returns the RPCs whose method matches. */
export function calls({ of }: Run, method: RegExp): Call[] {
  return of('sent').filter((call) => method.test(call.method));
}

/** Like {@link calls}, but only the calls that got OK. The reply may have been lost. */
export function accepted(run: Run, method: RegExp): Call[] {
  return calls(run, method).filter(({ reply }) => field(reply?.value, 'Err') === 'OK');
}

/** Pairs each call with the latest earlier one that had the same sender, method and arguments. */
export function retries(all: readonly Call[]): [earlier: Call, retry: Call][] {
  const latest = new Map<string, Call>();
  return all.flatMap((call): [Call, Call][] => {
    const name = JSON.stringify([call.node, call.method, call.value]);
    const earlier = latest.get(name);
    latest.set(name, call);
    return earlier === undefined ? [] : [[earlier, call]];
  });
}

/** Lists the restarts of servers that had a snapshot, with the time at which they had saved it. */
export function snapshotRestarts(run: Run): { node: string; atMs: number; savedMs: number }[] {
  const saves = run.of('wrote').filter(({ entries }) => entries.some(([key]) => key.endsWith('(snapshot)')));
  return restarts(run).flatMap(({ node, atMs }) => {
    const saved = saves.findLast((one) => one.node === node && (one.durableMs ?? Infinity) <= atMs);
    return saved === undefined ? [] : { node, atMs, savedMs: saved.atMs };
  });
}

/** Reports whether a call's receiver has restarted since a moment, from a snapshot that it saved after that moment. */
export function hasRestartedSince(run: Run, { to, atMs }: Call, sinceMs: number): boolean {
  return snapshotRestarts(run).some((one) => one.node === to && one.savedMs > sinceMs && one.atMs < atMs);
}
