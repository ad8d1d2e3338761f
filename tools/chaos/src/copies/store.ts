import { cpSync, lstatSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '@lockstep/api';
import { runCluster, topologyOf, type ClientAddress, type ClusterEvents } from '@lockstep/cluster';
import { messageOf } from '@lockstep/files';
import { describeProcessExit } from '@lockstep/host';
import { Redis } from 'ioredis';
import type { ChaosCluster } from '../staged-cluster.ts';

/** A store has broken a promise. */
export class Violation extends Error {
  override readonly name: string = 'Violation';
}

/** A store has stopped, and has given this reason. Only some scenes allow that. */
export class Refusal extends Violation {
  override readonly name = 'Refusal';
}

/** What all stores of a run share. */
export interface StoreOptions {
  readonly target: ChaosCluster;
  /** Ends every wait. */
  readonly signal: AbortSignal;
  readonly note: (what: string) => void;
}

/** How long a store may take to start, to recover or to converge, even on a busy machine. */
export const PATIENCE_MS = 90_000;

const HOST = '127.0.0.1';
const POLL_MS = 100;

/** Replaces a folder with a copy of another, as `cp -a` would. Sockets can't be copied. */
export function copyFolder(from: string, to: string): void {
  rmSync(to, { recursive: true, force: true });
  // oxlint-disable-next-line house/whole-writes -- a user's plain copy, and the next run deletes it
  cpSync(from, to, { recursive: true, filter: (path) => !lstatSync(path).isSocket() });
}

/** One run of a cluster, as `lockstep run` would start it. Its disks are real, and so are their checks. */
export class Store implements AsyncDisposable {
  readonly data: string;
  readonly servers: readonly NodeId[];
  readonly #options: StoreOptions;
  readonly #stop = new AbortController();
  readonly #ended: Promise<unknown>;
  readonly #pids = new Map<NodeId, number>();
  readonly #ports = new Map<NodeId, number>();
  readonly #up = new Set<NodeId>();
  readonly #failed = new Set<NodeId>();
  #refusal: string | undefined;

  /** @param isEmbedded saves the start of processes, if no server will be killed. */
  constructor(data: string, options: StoreOptions, isEmbedded = false) {
    this.data = data;
    this.#options = options;
    this.servers = topologyOf(options.target).groups.flatMap((group) => group.servers);
    const run = runCluster({
      ...options.target,
      data,
      isEmbedded,
      listenAt: { host: HOST, port: 0 },
      signal: this.#stop.signal,
      events: this.#events(),
    });
    this.#ended = run.then(
      (outcome) => {
        if (outcome.end === 'failed')
          this.#refusal = `${outcome.id} keeps crashing: ${describeProcessExit(outcome.ending)}`;
      },
      (error: unknown) => (this.#refusal = messageOf(error)),
    );
  }

  /** True if each server has its own port, and the replicas converge later. */
  get isLeaderless(): boolean {
    return this.#options.target.system === 'dynamo';
  }

  /** The ports for clients. */
  get addresses(): ClientAddress[] {
    return [...this.#ports.values()].map((port) => ({ host: HOST, port }));
  }

  /** Returns the address through which a client best reaches a server. */
  addressOf(id?: NodeId): ClientAddress {
    const [first = 0] = this.#ports.values();
    return { host: HOST, port: this.#ports.get(id ?? '') ?? first };
  }

  /** Resolves once all servers run, and clients can connect. */
  whole(): Promise<void> {
    return this.until(() => {
      const down = this.servers.filter((id) => !this.#up.has(id));
      if (down.length > 0) return `${down.join(', ')} didn't come up`;
      return this.#ports.size === 0 ? 'no port is open' : undefined;
    });
  }

  /** Resolves once each server runs, has paused or has failed to start, and clients can connect. */
  settled(): Promise<void> {
    return this.until(() => {
      const isSettled = this.servers.every((id) => this.#up.has(id) || this.#failed.has(id));
      return isSettled && this.#ports.size > 0 ? undefined : "the servers didn't come up";
    });
  }

  /**
   * Waits until `problem` finds nothing.
   *
   * @throws {@link Violation} with the last problem, or {@link Refusal} if the store stops.
   */
  async until(problem: () => Promise<string | undefined> | string | undefined): Promise<void> {
    const giveUpAt = performance.now() + PATIENCE_MS;
    for (; ; await sleep(POLL_MS)) {
      this.#options.signal.throwIfAborted();
      if (this.#refusal !== undefined) throw new Refusal(this.#refusal);
      const found = await problem();
      if (found === undefined) return;
      if (performance.now() > giveUpAt) throw new Violation(`after ${PATIENCE_MS / 1000} s, ${found}`);
    }
  }

  /** Sends each command once. A command whose outcome is unknown has an `Error` as its reply. */
  async send(at: ClientAddress, commands: readonly (readonly string[])[]): Promise<unknown[]> {
    const redis = new Redis({
      ...at,
      enableReadyCheck: false,
      retryStrategy: () => null,
      commandTimeout: PATIENCE_MS,
    });
    // The commands reject too.
    redis.on('error', () => undefined);
    const replies = commands.map(([name = '', ...args]) =>
      redis.call(name, ...args).catch((error: unknown) => error),
    );
    return Promise.all(replies).finally(() => redis.disconnect());
  }

  /** Kills a server, and changes its folder before it restarts. */
  async whileDown(id: NodeId, change: (folder: string) => void): Promise<void> {
    const pid = this.#pids.get(id);
    if (pid !== undefined) process.kill(pid, 'SIGKILL');
    await this.until(() =>
      pid !== undefined && this.#pids.get(id) === pid ? `${id} is still running` : undefined,
    );
    change(join(this.data, id));
  }

  /** Stops all processes. */
  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#ended;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #events(): ClusterEvents {
    const { note } = this.#options;
    return {
      started: (id, pid) => this.#pids.set(id, pid),
      up: (id) => this.#up.add(id),
      listening: (port, id) => {
        this.#ports.set(id, port);
        this.#up.add(id);
      },
      died: (id, exit) => {
        if (exit.signal !== 'SIGKILL') note(`${id} stopped: ${describeProcessExit(exit)}`);
        this.#failed.add(id);
        for (const each of [this.#pids, this.#ports, this.#up]) each.delete(id);
      },
      recovery: (id, recovery) => {
        if (recovery.step === 'forked') note(`${id} treats ${recovery.servers.join(', ')} as down`);
        if (recovery.step === 'paused') this.#failed.add(id);
        if (recovery.step === 'rejoined') note(`${id} has rejoined`);
      },
    };
  }
}
