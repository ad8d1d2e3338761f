/**
 * `nx run bench:sharding` compares the two sharded stores: their lines of code, their calls while idle, and the time
 * and calls that it takes a second group to join.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { shardOf, SHARDS } from '@lockstep/api';
import type { Client, Host, NodeId, StartRaft, VersionedClerk } from '@lockstep/api';
import { simulate } from '@lockstep/simulate';
import kv from '../../../libs/kv/src/index.ts';
import { createRaft } from '../../../libs/raft/src/index.ts';
import reshard from '../../../libs/reshard/src/index.ts';
import shardkv from '../../../libs/shardkv/src/index.ts';
import { median, print } from './measure.ts';

const SEEDS = 20;
const IDLE_MS = 5000;
/** These servers hold the configurations. */
const STORE = ['n1', 'n2', 'n3'];
const GROUPS = { 1: ['n4', 'n5', 'n6'], 2: ['n7', 'n8', 'n9'] };
const ALL_SHARDS = [...Array(SHARDS).keys()];
const KEYS = Array.from({ length: 60 }, (_, i) => `k${i}`);
const ONE_KEY_PER_SHARD = [...new Map(KEYS.map((key) => [shardOf(key), key])).values()];

/** What the script needs from either store. */
interface Design {
  server(host: Host, group: 1 | 2 | undefined, peers: readonly NodeId[], raft: StartRaft): unknown;
  administrator(host: Host): Administrator;
  clerk(host: Host): VersionedClerk;
}

interface Administrator {
  /** Gives all shards to group 1. */
  start(): Promise<unknown>;
  /** Gives half of the shards to group 2. */
  join(): Promise<unknown>;
}

const DESIGNS: Record<string, Design> = {
  reshard: {
    server(host, group, peers, raft) {
      if (group === undefined) return kv.server(host, peers, { raft }, {});
      return reshard.server(host, { group, peers, firstShards: group === 1 ? ALL_SHARDS : [] }, { raft }, {});
    },
    administrator(host) {
      const controller = reshard.controller(host, { store: kv.clerk(host, STORE) });
      const halves = ALL_SHARDS.map((shard) => (shard < SHARDS / 2 ? 1 : 2));
      return {
        start: () =>
          controller.initialize({ number: 1, shards: halves.map(() => 1), groups: { 1: GROUPS[1] } }),
        join: () => controller.changeTo({ number: 2, shards: halves, groups: GROUPS }),
      };
    },
    clerk: (host) => reshard.clerk(host, { store: kv.clerk(host, STORE) }),
  },
  shardkv: {
    server(host, group, peers, raft) {
      if (group === undefined) return shardkv.controller(host, peers, { raft }, {});
      return shardkv.server(host, { group, peers, controllers: STORE }, { raft }, {});
    },
    administrator(host) {
      const administrator = shardkv.administrator(host, STORE);
      return {
        start: () => administrator.join({ 1: GROUPS[1] }),
        join: () => administrator.join({ 2: GROUPS[2] }),
      };
    },
    clerk: (host) => shardkv.clerk(host, STORE),
  },
};

/** Returns a host that reports each of its calls. Raft has its own scope, so its calls aren't reported. */
function watched(host: Host, onCall: () => void): Host {
  const peer = <Rpc extends object>(id: NodeId): Client<Rpc> =>
    new Proxy(host.peer<Rpc>(id), {
      get(client, method) {
        onCall();
        return Reflect.get(client, method);
      },
    });
  const { id, clock, random, disk, log } = host;
  return { id, clock, random, disk, log, peer, serve: host.serve.bind(host), scope: host.scope.bind(host) };
}

interface Figures {
  readonly idleCallsPerSecond: number;
  readonly joinMs: number;
  readonly joinCalls: number;
}

async function measure(design: Design): Promise<Figures[]> {
  const figures = new Map<number, Figures>();
  let calls = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    await simulate({
      seed,
      servers: 9,
      clients: 3,
      server(host) {
        const group = ([1, 2] as const).find((id) => GROUPS[id].includes(host.id));
        const peers = (group === undefined ? STORE : GROUPS[group]).filter((id) => id !== host.id);
        const raft: StartRaft = async (apply, options) =>
          createRaft(host.scope('raft'), peers, apply, options);
        const counted = watched(host, () => calls++);
        return design.server(counted, group, peers, raft);
      },
      client(host) {
        const clerk = design.clerk(host);
        return {
          ...design.administrator(watched(host, () => calls++)),
          write: (key: string) => clerk.putIf(key, 'v'.repeat(20), 0),
          read: (keys: readonly string[]) => Promise.all(keys.map((key) => clerk.get(key))),
        };
      },
      async script(cluster) {
        const administrator = cluster.client('c1');
        await administrator.start();
        for (const key of KEYS) await cluster.client('c2').write(key);
        // The pause's length is random, so that the join doesn't always start at the same point between two polls.
        await cluster.sleep(cluster.draw.integer(1000, 2000));

        const before = { ms: cluster.now, calls };
        await administrator.join();
        // A new clerk starts with the new configuration, so its reads wait until the shards have arrived.
        await cluster.client('c3').read(ONE_KEY_PER_SHARD);
        const joined = { joinMs: cluster.now - before.ms, joinCalls: calls - before.calls };

        await cluster.sleep(2000);
        calls = 0;
        await cluster.sleep(IDLE_MS);
        figures.set(seed, { ...joined, idleCallsPerSecond: calls / (IDLE_MS / 1000) });
      },
    });
  }
  return [...figures.values()];
}

/** Counts a library's lines without comments, empty lines and the folder `transactions`. */
function linesOfCode(library: string): number {
  const cwd = join(import.meta.dirname, '../../../libs', library, 'src');
  const files = globSync('**/*.ts', { cwd, exclude: ['transactions/**'] });
  const lines = files.flatMap((file) => readFileSync(join(cwd, file), 'utf8').split('\n'));
  return lines.filter((line) => !/^\s*(?:$|\/\/|\/\*|\*)/.test(line)).length;
}

// There are no options, so this refuses any argument.
parseArgs({});

for (const [name, design] of Object.entries(DESIGNS)) {
  const runs = await measure(design);
  const typical = (figure: keyof Figures): number => Math.round(median(runs.map((run) => run[figure])));
  print(
    `${name}: ${linesOfCode(name)} lines, ${typical('idleCallsPerSecond')} calls per second while idle, ` +
      `${typical('joinMs')} ms and ${typical('joinCalls')} calls for a join`,
  );
}
