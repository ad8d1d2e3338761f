import type { Apply, CallOptions, Client, Host, NodeId, RaftFactory, RaftOptions } from '@lockstep/api';
import { DEFAULT_CALL_TIMEOUT_MS } from '@lockstep/api';
import type { PreVoteOptions } from './pre-vote.ts';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS, type LogClock } from './timing.ts';

/** Timers for a slow network or a large state. Give all servers the same values, because leases depend on that. */
export interface TimerOptions {
  /** The shortest election timeout; the longest is twice that. All other timeouts scale with it. Default: 300. */
  readonly electionTimeoutMs?: number;
  /** The interval between a leader's heartbeats. Default: a third of the election timeout. */
  readonly heartbeatMs?: number;
  /**
   * Returns how long other servers may currently be silent because they are busy, as with a large snapshot. For that
   * long, this server neither starts an election nor steps down. Default: 0.
   */
  readonly graceMs?: () => number;
}

/** A `RaftFactory` that also accepts timers and `preVote`. */
export type LogFactory = (
  host: Host,
  peers: readonly NodeId[],
  apply: Apply,
  options: RaftOptions & TimerOptions & PreVoteOptions,
) => ReturnType<RaftFactory>;

/**
 * Returns a host whose time passes more slowly or quickly. That way, the durations in `timing.ts` keep their ratios.
 *
 * @throws `RangeError` if the timers can't keep a leader.
 */
export function withTimers(host: Host, { electionTimeoutMs, heartbeatMs, graceMs }: TimerOptions): Host {
  if ((electionTimeoutMs ?? heartbeatMs ?? graceMs) === undefined) return host;
  const timeout = electionTimeoutMs ?? ELECTION_TIMEOUT_MIN_MS;
  const scale = timeout / ELECTION_TIMEOUT_MIN_MS;
  const interval = heartbeatMs ?? HEARTBEAT_MS * scale;
  if (!(interval > 0 && interval < timeout && Number.isFinite(timeout)))
    throw new RangeError(
      `heartbeatMs (${interval}) must be above 0 and below electionTimeoutMs (${timeout})`,
    );
  const clock: LogClock = {
    now: () => host.clock.now() / scale,
    sleep: (ms) => host.clock.sleep(ms * scale),
    after: (ms, run) => host.clock.after(ms * scale, run),
    heartbeatMs: interval / scale,
    graceMs: () => (graceMs?.() ?? 0) / scale,
  };
  return { ...host, clock, peer: (id) => (scale === 1 ? host.peer(id) : scaledClient(host.peer(id), scale)) };
}

function scaledClient<Rpc extends object>(client: Client<Rpc>, scale: number): Client<Rpc> {
  const methods = client as Record<string, (args: unknown, options: CallOptions) => unknown>;
  return new Proxy({} as Client<Rpc>, {
    get: (_, name: string) => (args: unknown, options?: CallOptions) =>
      methods[name]?.(args, {
        ...options,
        timeoutMs: (options?.timeoutMs ?? DEFAULT_CALL_TIMEOUT_MS) * scale,
      }),
  });
}
