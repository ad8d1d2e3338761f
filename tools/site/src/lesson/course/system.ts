import type { DynamoFactory, Host, KvClerk, NodeId } from '@lockstep/api';
import type { NetworkModel } from '@lockstep/simulator/faults';
import { cut } from '@lockstep/simulator/services';
import type { BootContext, ScriptWorld } from '@lockstep/simulator/suite';
import { boot as bootStore } from '../../../../../labs/kv/src/boot.ts';
import type { Client } from '../../../../../labs/kv/src/client.ts';

/*
 * The system of the course's lesson. Six clients use the counters x and y, each as fast as it gets answers. A shard is
 * one cluster of our key/value store or of our Dynamo.
 */

/** The first client of each counter writes it, and the other two read it. */
export const CLIENTS: readonly NodeId[] = ['c1', 'c2', 'c3', 'c4', 'c5', 'c6'];
/** In ms: a server's work for one request, the way to a client, and the way to another replica. */
const WORK_MS = 10;
const NEAR_MS = 4;
const FAR_MS = 24;
/** A client of Dynamo tries the next replica after this long. */
const PATIENCE_MS = 100;

/** What a client reports after each operation. */
export interface AnsweredObservation {
  readonly kind: 'answered';
  readonly tookMs: number;
  readonly value: number;
}

interface Front {
  get(key: string): Promise<{ readonly value: string }>;
  put(write: { readonly key: string; readonly value: string }): Promise<void>;
}

/** Returns a client's counter. */
export function keyOf(client: NodeId): string {
  return CLIENTS.indexOf(client) < 3 ? 'x' : 'y';
}

/** True for a client that writes. */
export function isWriter(client: NodeId): boolean {
  return CLIENTS.indexOf(client) % 3 === 0;
}

/** Returns the servers of each shard. A single server has both counters. */
export function shardsOf(servers: readonly NodeId[]): (readonly NodeId[])[] {
  const half = servers.length / 2;
  return servers.length === 1 ? [servers] : [servers.slice(0, half), servers.slice(half)];
}

/** Starts a server or a client. The setting `isDynamo` says which store the code is. */
export async function boot(context: BootContext<never>): Promise<object> {
  const { host, role, settings } = context;
  const shards = shardsOf(context.servers);
  const own =
    role === 'client'
      ? shards.at(keyOf(host.id) === 'x' ? 0 : -1)
      : shards.find((one) => one.includes(host.id));
  const servers = own ?? [];
  const isDynamo = settings['isDynamo'] === true;
  const store = { ...context, servers, settings: { isAlone: servers.length === 1 } } as unknown as Parameters<
    typeof bootStore
  >[0];
  if (role !== 'client') return isDynamo ? serveDynamo(context, servers) : bootStore(store);
  const clerk = isDynamo ? dynamoClerk(host, servers) : (bootStore(store) as Client).makeClerk();
  void work(context, clerk);
  return clerk;
}

async function work({ host, observe }: BootContext<never>, clerk: Clerk): Promise<never> {
  const key = keyOf(host.id);
  for (let count = 1; ; count++) {
    // Clients that march in step would make every read stale, or none.
    await host.clock.sleep(host.random.integer(0, 2));
    const beganMs = host.clock.now();
    if (isWriter(host.id)) await clerk.put(key, String(count));
    const value = isWriter(host.id) ? count : Number((await clerk.get(key)).value);
    observe({
      kind: 'answered',
      tookMs: host.clock.now() - beganMs,
      value,
    } satisfies AnsweredObservation as never);
  }
}

interface Clerk extends Pick<Front, 'get'> {
  put(...write: Parameters<KvClerk['put']>): Promise<unknown>;
}

/** Dynamo's clients run on its servers, so ours need a way in. */
async function serveDynamo(
  { host, exports }: BootContext<never>,
  servers: readonly NodeId[],
): Promise<object> {
  const peers = servers.filter((id) => id !== host.id);
  const store = await (exports['default'] as DynamoFactory)(host, peers, {});
  host.scope('front').serve({
    get: async (key) => ({ value: String(Math.max(0, ...(await store.get(key)).values.map(Number))) }),
    put: async ({ key, value }) => store.put(key, value, (await store.get(key)).context),
  } satisfies Front);
  return store;
}

function dynamoClerk(host: Host, servers: readonly NodeId[]): Clerk {
  let place = CLIENTS.indexOf(host.id);
  const options = { timeoutMs: PATIENCE_MS };
  const front = (): ReturnType<typeof host.peer<Front>> =>
    host.scope('front').peer<Front>(servers[place % servers.length] ?? '');
  const ask = <T>(call: () => Promise<T>): Promise<T> => call().catch(() => (place++, ask(call)));
  return {
    get: (key) => ask(() => front().get(key, options)),
    put: (key, value) => ask(() => front().put({ key, value }, options)),
  };
}

/** Returns what a scene can call. It also sets up the network, in which requests queue in front of each server. */
export function script(world: ScriptWorld<object>): object {
  const freeAtMs = new Map<NodeId, number>();
  const travel: NetworkModel['reply'] = (fate, { from, to }) => {
    fate.delayUs += 1000 * (CLIENTS.includes(from) || CLIENTS.includes(to) ? NEAR_MS : FAR_MS);
  };
  const request: NetworkModel['request'] = (fate, draw) => {
    if (!CLIENTS.includes(draw.from)) return travel(fate, draw);
    const doneMs = Math.max(world.now + NEAR_MS, freeAtMs.get(draw.to) ?? 0) + WORK_MS;
    freeAtMs.set(draw.to, doneMs);
    fate.delayUs += Math.round(1000 * (doneMs - world.now));
  };
  world.network.use({ name: 'queues', request, reply: travel, unreachable: () => undefined });
  return {
    world,
    sleepUntil: (atMs: number) => world.sleep(atMs - world.now),
    crash: (node: NodeId) => world.crash(node),
    isolate: (...nodes: NodeId[]) =>
      cut(
        world.network,
        nodes,
        world.nodes.filter((one) => !nodes.includes(one)),
      ),
  };
}
