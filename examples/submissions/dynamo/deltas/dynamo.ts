import { RpcError } from '@lockstep/api';
import type { Dynamo, DynamoOptions, Host, NodeId, Value } from '@lockstep/api';

/*
 * An alternative design for part A and some of C. It uses rendezvous hashing, not a ring: a key belongs to the
 * servers whose names hash highest together with it. A write is a small delta of its key that merges like any other
 * copy, so the server that sends it doesn't have to hold the key. It never deletes a tombstone, so it fails the tests
 * of parts B and C that check the cleanup. Part D is missing.
 */

/** Each write is named `SERVER NUMBER`. */
interface Copy {
  readonly versions: Readonly<Record<string, string>>;
  /** For each server, the number up to which all its writes to this key are known. */
  readonly upTo: Readonly<Record<NodeId, number>>;
  /** The names of other known writes. */
  readonly also: readonly string[];
}
interface Members {
  readonly change: number;
  readonly ids: readonly NodeId[];
}
type Keys = readonly string[];
type Copies = Readonly<Record<string, Copy>>;
type Digests = Readonly<Record<string, number>>;
interface Holder {
  merge(copies: Copies): Promise<void>;
  read(keys: Keys): Promise<Copies>;
}
interface Rpc extends Holder {
  /** Returns the members, and a digest of the keys that both servers hold. */
  root(args: undefined, context: { from: NodeId }): { readonly members: Members; readonly digest: number };
  /** Returns the keys whose state differs on this server. */
  differing(digests: Digests): Promise<Keys>;
}

const NOTHING: Copy = { versions: {}, upTo: {}, also: [] };
const EVERY_MS = 100;
const CALL = { timeoutMs: 180 };

function hash(text: string): number {
  let sum = 7;
  for (const char of text) sum = Math.imul(sum ^ char.charCodeAt(0), 0x5bd1e995) ^ (sum >>> 15);
  return (Math.imul(sum ^ (sum >>> 13), 0x5bd1e995) ^ (sum >>> 11)) >>> 0;
}
const sorted = <T>(record: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
const digestsOfCopies = new WeakMap<Copy, number>();
function digestOf(key: string, copy: Copy): number {
  if (copy === NOTHING) return 0;
  const { versions, upTo, also } = copy;
  const digest = digestsOfCopies.get(copy) ?? hash(JSON.stringify([key, Object.keys(versions), upTo, also]));
  digestsOfCopies.set(copy, digest);
  return digest;
}

function knows({ upTo, also }: Copy, write: string): boolean {
  const [by = '', number] = write.split(' ');
  return Number(number) <= (upTo[by] ?? 0) || also.includes(write);
}

function merge(a: Copy, b: Copy): Copy {
  const upTo: Record<string, number> = { ...a.upTo };
  for (const [by, number] of Object.entries(b.upTo)) upTo[by] = Math.max(number, upTo[by] ?? 0);
  const also = new Set([...a.also, ...b.also]);
  for (const by of new Set([...also].map((write) => write.split(' ')[0] ?? ''))) {
    while (also.has(`${by} ${(upTo[by] ?? 0) + 1}`)) upTo[by] = (upTo[by] ?? 0) + 1;
  }
  const left = (one: Copy, other: Copy) =>
    Object.entries(one.versions).filter(([write]) => write in other.versions || !knows(other, write));
  return {
    versions: sorted(Object.fromEntries([...left(a, b), ...left(b, a)])),
    upTo: sorted(upTo),
    also: [...also].filter((write) => !knows({ ...NOTHING, upTo }, write)).sort(),
  };
}

export default async function (
  host: Host,
  peers: readonly NodeId[],
  options: DynamoOptions,
): Promise<Dynamo> {
  const { copies = Infinity, quorum = 1 } = options;
  const held = new Map((await host.disk.entries<Copy>('key/')).map(([name, copy]) => [name.slice(4), copy]));
  const numbers = new Map(await host.disk.entries<number>('number/'));
  let members = (await host.disk.read<Members>('members')) ?? {
    change: 0,
    ids: options.members ?? [host.id, ...peers].sort(),
  };
  /** For each key that we hold as a stand-in, the home servers that have received it. */
  const given = new Map<string, Set<NodeId>>();
  let written: Promise<unknown> = Promise.resolve();
  const write = (batch: Record<string, unknown>): Promise<unknown> =>
    (written = Promise.all([written, host.disk.write(batch)]));

  const ranks = new Map<string, readonly NodeId[]>();
  function rank(key: string): readonly NodeId[] {
    const known = ranks.get(key);
    if (known !== undefined) return known;
    const places = members.ids.map((id) => [hash(`${key} ${id}`), id] as const);
    const order = places.sort(([a], [b]) => b - a).map(([, id]) => id);
    ranks.set(key, order);
    return order;
  }
  const homes = (key: string): NodeId[] => rank(key).slice(0, copies);

  const service: Rpc = {
    async merge(news) {
      for (const [key, copy] of Object.entries(news)) {
        const before = held.get(key) ?? NOTHING;
        const after = merge(before, copy);
        if (digestOf(key, after) === digestOf(key, before)) continue;
        held.set(key, after);
        given.delete(key);
        void write({ [`key/${key}`]: after });
      }
      await written;
    },
    async read(keys) {
      const known = Object.fromEntries(keys.map((key) => [key, held.get(key) ?? NOTHING]));
      await written;
      return known;
    },
    root: (_, { from }) => ({ members, digest: rootOf(from) }),
    async differing(digests) {
      const keys = Object.keys(digests).filter((key) => digestOf(key, held.get(key) ?? NOTHING) !== digests[key]);
      await written;
      return keys;
    },
  };
  const digests = (keys: readonly string[]): Digests =>
    Object.fromEntries(keys.map((key) => [key, digestOf(key, held.get(key) ?? NOTHING)]));
  const shared = (peer: NodeId): string[] =>
    [...held.keys()].filter((key) => homes(key).includes(host.id) && homes(key).includes(peer));
  const rootOf = (peer: NodeId): number =>
    Object.values(digests(shared(peer))).reduce((sum, one) => sum ^ one, 0);
  host.serve(service);

  async function join(news: Members): Promise<void> {
    if (news.change <= members.change) return;
    members = news;
    ranks.clear();
    given.clear();
    await write({ members });
  }

  const at = (id: NodeId): Holder => {
    const peer = host.peer<Rpc>(id);
    const other = { merge: (news: Copies) => peer.merge(news, CALL), read: (keys: Keys) => peer.read(keys, CALL) };
    return id === host.id ? service : other;
  };

  /** Calls a key's servers, falls back to all the others if necessary, and returns the first replies. */
  function ask<T>(key: string, call: (server: Holder) => Promise<T>): Promise<T[]> {
    const answers: T[] = [];
    const answered = new Set<NodeId>();
    return new Promise((resolve) => {
      const one = async (id: NodeId): Promise<void> => {
        try {
          answers.push(await call(at(id)));
          answered.add(id);
          if (answers.length === quorum) resolve(answers);
        } catch (error) {
          if (!(error instanceof RpcError)) throw error;
        }
      };
      void Promise.all(homes(key).map(one)).then(async () => {
        const others = [host.id, ...rank(key)].filter(
          (id, i, all) => !homes(key).includes(id) && all.indexOf(id) === i,
        );
        for (let ids = others; answers.length < quorum; ids = [...homes(key), ...others]) {
          await Promise.all(ids.filter((id) => !answered.has(id)).map(one));
          await host.clock.sleep(10);
        }
      });
    });
  }

  async function compare(peer: NodeId): Promise<void> {
    const other = host.peer<Rpc>(peer);
    const { members: theirs, digest } = await other.root(undefined, CALL);
    await join(theirs);
    const strays = [...held.keys()].filter(
      (key) =>
        !homes(key).includes(host.id) && homes(key).includes(peer) && given.get(key)?.has(peer) !== true,
    );
    const keys = [...strays, ...(digest === rootOf(peer) ? [] : shared(peer))];
    if (keys.length === 0) return;
    const ours = digests(keys);
    const differing = await other.differing(ours, CALL);
    if (differing.length > 0) {
      await other.merge(await service.read(differing), CALL);
      const news = await other.differing(digests(differing), CALL);
      await service.merge(await other.read(news, CALL));
    }
    for (const key of strays) {
      if (differing.includes(key) || ours[key] !== digests([key])[key]) continue;
      const having = (given.get(key) ?? new Set()).add(peer);
      given.set(key, having);
      if (!homes(key).every((home) => having.has(home))) continue;
      held.delete(key);
      given.delete(key);
      void write({ [`key/${key}`]: undefined });
    }
  }
  void (async () => {
    for (let turn = host.random.integer(0, peers.length); peers.length > 0; turn++) {
      await host.clock.sleep(EVERY_MS);
      await compare(peers[turn % peers.length] ?? '').catch((error: unknown) => {
        if (!(error instanceof RpcError)) throw error;
      });
    }
  })();

  return {
    async get(key) {
      const known = await ask(key, async (server) => (await server.read([key]))[key] ?? NOTHING);
      const { versions, upTo, also } = known.reduce(merge);
      return { values: Object.values(versions), context: { upTo, also } };
    },
    async put(key, value, context: Value = { upTo: {}, also: [] }) {
      const name = `number/${key}`;
      const number = (numbers.get(name) ?? 0) + 1;
      numbers.set(name, number);
      await write({ [name]: number });
      const { upTo, also } = context as unknown as Copy;
      const event = `${host.id} ${number}`;
      const delta = merge(
        { versions: {}, upTo, also },
        { versions: { [event]: value }, upTo: {}, also: [event] },
      );
      await ask(key, (server) => server.merge({ [key]: delta }));
    },
    async remove(key, context) {
      const { upTo, also } = context as unknown as Copy;
      await ask(key, (server) => server.merge({ [key]: { versions: {}, upTo, also } }));
    },
    setMembers: (ids, change) => join({ ids, change }),
  };
}
