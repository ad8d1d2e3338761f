import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll } from 'vitest';
import { referenceCode } from '../../src/index.ts';
import { RunningCluster, type ClusterSize } from './running-cluster.ts';

/** A cluster, a client, and the client's address. */
export interface Started {
  readonly cluster: RunningCluster;
  readonly redis: Redis;
  readonly at: { readonly host: string; readonly port: number };
  stop(): Promise<unknown>;
}

/** The clusters of one test file, in a temporary folder. Everything is closed after the last test. */
export class Clusters {
  readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-clusters-'));
  readonly #open: (() => unknown)[] = [];

  constructor() {
    afterAll(async () => {
      await Promise.allSettled(this.#open.reverse().map((close) => close()));
      rmSync(this.folder, { recursive: true, force: true });
    });
  }

  in(path: string): string {
    return join(this.folder, path);
  }

  /** Registers a cleanup function. */
  opened(close: () => unknown): void {
    this.#open.push(close);
  }

  /** Starts an embedded cluster of the reference implementations. */
  async begin(data: string, size: ClusterSize): Promise<RunningCluster> {
    const code = await referenceCode(
      ...new Set([size.system, ...(size.system === 'dynamo' ? [] : ['raft'])]),
    );
    const cluster = new RunningCluster(this.in(data), code, 0, { isEmbedded: true, ...size });
    this.opened(() => cluster.stop());
    return cluster;
  }

  /** Starts a cluster, and waits until clients can connect. */
  async start(data: string, size: ClusterSize = { system: 'kv', servers: 1 }): Promise<Started> {
    const cluster = await this.begin(data, size);
    const at = { host: '127.0.0.1', port: (await cluster.ready()).port };
    const redis = this.connect(at.port);
    const stop = (): Promise<unknown> => {
      redis.disconnect();
      return cluster.stop();
    };
    return { cluster, redis, at, stop };
  }

  connect(port: number): Redis {
    const redis = new Redis({ port, host: '127.0.0.1', maxRetriesPerRequest: 1 });
    this.opened(() => redis.disconnect());
    return redis;
  }
}
