/**
 * `nx run bench:upgrade OTHER [LOG...]` upgrades three nodes of another checkout, such as a release, to this one. It
 * replaces one node at a time while a client writes, and also restarts the leader after each, so that every mix of
 * versions has to hold an election. It fails if an acknowledged write is missing at the end.
 */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { Redis } from 'ioredis';
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { print } from '../measure.ts';
import { findFreePorts, untilItAnswers } from './programs.ts';

const NAMES = ['n1', 'n2', 'n3'];
const PAUSE_BETWEEN_WRITES_MS = 50;

/** One `lockstep run --node`, which keeps its folder and its ports across restarts. */
class ClusterNode {
  readonly name: string;
  readonly #port: number;
  readonly #args: readonly string[];
  #running: { readonly child: ChildProcess; readonly exited: Promise<unknown> } | undefined;
  /** The checkout whose command runs this node. */
  root: string;
  /** It's set while the node serves. */
  client: Redis | undefined;

  constructor(name: string, root: string, port: number, args: readonly string[]) {
    this.name = name;
    this.root = root;
    this.#port = port;
    this.#args = ['run', 'kv', '--node', name, '--port', String(port), ...args];
  }

  /** Resolves once a write through this node has succeeded. */
  async start(): Promise<void> {
    const command = join(this.root, 'node_modules/.bin/lockstep');
    const child = spawn(command, this.#args, { stdio: ['ignore', 'ignore', 'inherit'] });
    this.#running = { child, exited: once(child, 'exit') };
    await untilItAnswers(async () => {
      // The client must not retry, or it would hide a failed write.
      const client = new Redis({ host: '127.0.0.1', port: this.#port, retryStrategy: () => null });
      client.on('error', () => undefined);
      try {
        await client.set('started', this.name);
        this.client = client;
      } finally {
        if (this.client !== client) client.disconnect();
      }
    });
  }

  /** Stops the node as Ctrl-C does. */
  async stop(): Promise<void> {
    this.client?.disconnect();
    this.client = undefined;
    this.#running?.child.kill('SIGINT');
    await this.#running?.exited;
  }
}

/** A client that sets one new key after another, through the nodes that are up. */
class Writer {
  readonly acknowledged: string[] = [];
  failures = 0;
  longestPauseMs = 0;
  isStopped = false;

  async run(nodes: readonly ClusterNode[]): Promise<void> {
    let acknowledgedAt = performance.now();
    for (let i = 0; !this.isStopped; i++) {
      await sleep(PAUSE_BETWEEN_WRITES_MS);
      const client = nodes[i % nodes.length]?.client;
      if (client === undefined) continue;
      const key = `key-${i}`;
      try {
        await client.set(key, key);
      } catch {
        this.failures++;
        continue;
      }
      this.acknowledged.push(key);
      this.longestPauseMs = Math.max(this.longestPauseMs, performance.now() - acknowledgedAt);
      acknowledgedAt = performance.now();
    }
  }
}

async function leaderOf(nodes: readonly ClusterNode[]): Promise<ClusterNode> {
  const info = await nodes[0]?.client?.info();
  const name = /server_(\w+):role=leader/.exec(info ?? '')?.[1];
  const leader = nodes.find((node) => node.name === name);
  if (leader === undefined) throw new Error(`INFO names no leader:\n${info}`);
  return leader;
}

/** Restarts a node, but only after the other two have committed a write without it. */
async function restart(node: ClusterNode, nodes: readonly ClusterNode[]): Promise<void> {
  await node.stop();
  const survivor = nodes.find((other) => other !== node);
  await survivor?.client?.set('without', node.name);
  await node.start();
}

async function countMissing(node: ClusterNode, keys: readonly string[]): Promise<number> {
  const values = await Promise.all(keys.map(async (key) => node.client?.get(key)));
  return keys.filter((key, i) => values[i] !== key).length;
}

async function upgrade(oldRoot: string, log: string, folder: string): Promise<void> {
  const ports = await findFreePorts(2 * NAMES.length);
  const peers = NAMES.map((name) => `${name}=127.0.0.1:${ports.pop()}`).join(',');
  const below = log === 'raft' ? [] : ['--with', `raft=${log}`];
  const nodes = NAMES.map((name) => {
    const args = ['--peers', peers, '--data', join(folder, log, name), ...below];
    return new ClusterNode(name, oldRoot, ports.pop() ?? 0, args);
  });
  const writer = new Writer();
  try {
    await Promise.all(nodes.map((node) => node.start()));
    const writing = writer.run(nodes);
    for (const node of nodes) {
      node.root = REPO_ROOT;
      await restart(node, nodes);
      await restart(await leaderOf(nodes), nodes);
    }
    writer.isStopped = true;
    await writing;
    const { acknowledged, failures, longestPauseMs } = writer;
    const missing = Math.max(...(await Promise.all(nodes.map((node) => countMissing(node, acknowledged)))));
    print(
      `${log}: ${acknowledged.length} writes acknowledged, ${missing} of them missing, ${failures} failed; ` +
        `longest pause ${(longestPauseMs / 1000).toFixed(1)} s`,
    );
    if (missing > 0 || acknowledged.length === 0) process.exitCode = 1;
  } finally {
    writer.isStopped = true;
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

const [other, ...asked] = process.argv.slice(2);
if (other === undefined) throw new Error('Name another checkout, with its dependencies installed.');
using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-bench-'));
for (const log of asked.length > 0 ? asked : ['raft', 'paxos', 'zab'])
  await upgrade(resolve(other), log, folder.path);
