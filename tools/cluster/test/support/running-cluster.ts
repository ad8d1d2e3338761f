import { runCluster } from '../../src/index.ts';
import type { ClusterOutcome, Code, Leader, RunClusterOptions, ShardMove, Size } from '../../src/index.ts';

/** How large a cluster is, and where it runs. */
export type ClusterSize = Size & Pick<RunClusterOptions, 'machines' | 'isEmbedded' | 'maxBytes'>;

/** A running cluster and the events that it has reported. */
export class RunningCluster {
  readonly #controller = new AbortController();
  /** Settles when the cluster stops. */
  readonly outcome: Promise<ClusterOutcome>;
  readonly pids = new Map<string, number>();
  readonly deaths: string[] = [];
  readonly lostDisks: string[] = [];
  /** The steps of all recoveries, as in `n1 rejoined`. */
  readonly steps: string[] = [];
  readonly up = new Set<string>();
  readonly moves: ShardMove[] = [];
  port = 0;
  /** The port of each process that accepts clients. */
  readonly ports = new Map<string, number>();
  leader: Leader | undefined;
  /** The groups that have had a leader. */
  readonly groups = new Set<string>();
  #changed: (news?: undefined) => void = () => undefined;

  constructor(
    data: string,
    code: Readonly<Record<string, Code>>,
    port = 0,
    size: ClusterSize = { system: 'kv', servers: 3 },
  ) {
    const changing =
      <T extends unknown[]>(change: (...args: T) => void) =>
      (...args: T): void => {
        change(...args);
        this.#changed();
      };
    this.outcome = runCluster({
      ...size,
      code,
      data,
      listenAt: { host: '127.0.0.1', port },
      signal: this.#controller.signal,
      events: {
        started: changing((id, pid) => void this.pids.set(id, pid)),
        listening: changing((at, id) => {
          this.port = at;
          this.ports.set(id, at);
        }),
        leader: changing((group, leader) => {
          this.leader = leader;
          if (leader !== undefined) this.groups.add(group);
        }),
        shard: changing((move) => void this.moves.push(move)),
        died: changing((id) => void this.deaths.push(id)),
        up: changing((id) => void this.up.add(id)),
        recovery: changing((id, { step }) => void this.steps.push(`${id} ${step}`)),
        diskLost: changing((id) => void this.lostDisks.push(id)),
      },
    });
    this.outcome.catch(() => this.#changed());
  }

  /** Resolves once `poll` returns a value. Rejects if the cluster stops first. */
  async until<T>(poll: () => T | undefined): Promise<T> {
    for (;;) {
      const found = poll();
      if (found !== undefined) return found;
      const change = new Promise<undefined>((resolve) => (this.#changed = resolve));
      const { end } = (await Promise.race([change, this.outcome])) ?? {};
      if (end !== undefined) throw new Error(`the cluster has ${end}`);
    }
  }

  /** Waits for a step of a recovery. */
  reaches(step: string): Promise<unknown> {
    return this.until(() => this.steps.includes(step) || undefined);
  }

  /** Waits for a leader and an open port, and returns both. */
  ready(): Promise<Leader & { readonly port: number }> {
    const poll = (): Leader | undefined => (this.port === 0 ? undefined : this.leader);
    return this.until(poll).then((leader) => ({ ...leader, port: this.port }));
  }

  stop(): Promise<ClusterOutcome> {
    this.#controller.abort();
    return this.outcome;
  }
}
