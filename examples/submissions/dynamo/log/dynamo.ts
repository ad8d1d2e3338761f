import { RpcError } from '@lockstep/api';
import type { Dynamo, DynamoUpdate, DynamoVersions, Host, NodeId, Value } from '@lockstep/api';

/*
 * An alternative design that passes parts A, B and D without per-key clocks or Merkle trees. Each server numbers all
 * its writes in one log, and the others fetch what they are missing. A context records how much of each log the
 * server had at the time of the read. Part C is missing, so every server holds every key.
 */

/** How much of each server's log is known. */
type Numbers = Readonly<Record<NodeId, number>>;
interface Write {
  readonly by: NodeId;
  readonly number: number;
  readonly key: string;
  readonly value: string | null;
  /** This write replaces all writes to the key up to these numbers. */
  readonly replaces: Numbers;
}
interface Key {
  readonly versions: readonly Write[];
  /** The replaced writes, including any that haven't arrived yet. */
  readonly replaced: Numbers;
  /** A counter's total. */
  readonly sum?: number;
}
interface Rpc {
  /** Returns the writes that the caller is missing. */
  fetch(known: Numbers): Promise<readonly Write[]>;
}

const last = (numbers: Numbers, id: NodeId): number => numbers[id] ?? 0;
const has = (numbers: Numbers, { by, number }: Write): boolean => number <= last(numbers, by);
const join = (a: Numbers, b: Numbers): Numbers =>
  Object.fromEntries(Object.keys({ ...a, ...b }).map((id) => [id, Math.max(last(a, id), last(b, id))]));

export default async function (host: Host, peers: readonly NodeId[]): Promise<Dynamo> {
  let known = (await host.disk.read<Numbers>('known')) ?? {};
  const log = new Map(await host.disk.entries<Write>('log/'));
  const keys = new Map(await host.disk.entries<Key>('key/'));
  const acknowledged = new Map<NodeId, Numbers>();
  let saved: Promise<void> = Promise.resolve();
  const save = (batch: Record<string, unknown>): Promise<void> =>
    (saved = saved.then(() => host.disk.write(batch)));
  const read = (key: string): Key => keys.get(`key/${key}`) ?? { versions: [], replaced: {} };

  function apply(writes: readonly Write[]): Promise<void> {
    const batch: Record<string, unknown> = {};
    for (const write of writes) {
      if (write.number !== last(known, write.by) + 1) continue;
      known = { ...known, [write.by]: write.number };
      const before = read(write.key);
      const isCounter = write.key.startsWith('+');
      const replaced = join(before.replaced, write.replaces);
      const versions = [...before.versions, ...(write.value === null || isCounter ? [] : [write])];
      const entry = `log/${write.by} ${String(write.number).padStart(9, '0')}`;
      keys.set(`key/${write.key}`, { versions: versions.filter((one) => !has(replaced, one)), replaced, ...(isCounter ? { sum: (before.sum ?? 0) + Number(write.value) } : {}) });
      log.set(entry, write);
      batch[`key/${write.key}`] = keys.get(`key/${write.key}`);
      batch[entry] = write;
    }
    return writes.length === 0 ? saved : save({ ...batch, known });
  }

  /** Discards writes that all servers have, and empty keys for which no more writes can arrive. */
  function forget(): void {
    const batch: Record<string, unknown> = {};
    for (const [name, write] of log) {
      if (!peers.every((peer) => has(acknowledged.get(peer) ?? {}, write))) continue;
      log.delete(name);
      batch[name] = undefined;
    }
    for (const [name, { versions, replaced, sum }] of keys) {
      const isOver = Object.entries(replaced).every(([id, number]) => number <= last(known, id));
      if (versions.length > 0 || !isOver || sum !== undefined) continue;
      keys.delete(name);
      batch[name] = undefined;
    }
    if (Object.keys(batch).length > 0) void save(batch);
  }

  host.serve({
    async fetch(theirs: Numbers, { from }: { readonly from: NodeId }) {
      acknowledged.set(from, theirs);
      forget();
      const missing = [...log.values()].filter((write) => !has(theirs, write));
      await saved;
      return missing.toSorted((a, b) => a.number - b.number);
    },
  });

  async function follow(peer: NodeId): Promise<void> {
    for (;;) {
      await host.clock.sleep(100);
      const mine = known;
      await saved;
      try {
        await apply(await host.peer<Rpc>(peer).fetch(mine, { timeoutMs: 500 }));
      } catch (error) {
        if (!(error instanceof RpcError)) throw error;
      }
    }
  }
  for (const peer of peers) void follow(peer);
  /** Without peers, no call to `fetch` triggers the cleanup. */
  async function forgetAlone(): Promise<void> {
    for (;;) {
      await host.clock.sleep(1000);
      forget();
    }
  }
  if (peers.length === 0) void forgetAlone();

  const write = (key: string, value: string | null, context: Value): Promise<void> =>
    apply([{ by: host.id, number: last(known, host.id) + 1, key, value, replaces: context as Numbers }]);
  const contextOf = (key: string): Numbers => join(known, read(key).replaced);

  /** Each counter, register and set member is stored under its own key. */
  function update(key: string, change: DynamoUpdate): Promise<void> {
    if (change.kind === 'add') return write(`+${key}`, String(change.amount), {});
    if (change.kind === 'assign') {
      const ages = read(`=${key}`).versions.map(({ value }) => Number(value?.split(' ')[0]));
      return write(`=${key}`, `${Math.max(0, ...ages) + 1} ${change.value}`, contextOf(`=${key}`));
    }
    const name = `${key}/${change.member}`;
    return write(name, change.kind === 'insert' ? change.member : null, contextOf(name));
  }

  return {
    async get(key): Promise<DynamoVersions> {
      const { versions } = read(key);
      const context = contextOf(key);
      await saved;
      return { values: versions.map(({ value }) => value ?? ''), context };
    },
    put: (key, value, context = {}) => write(key, value, context),
    remove: (key, context) => write(key, null, context),
    update,
    async read(key) {
      const inSet = [...keys].filter(([name, { versions }]) => name.startsWith(`key/${key}/`) && versions.length > 0);
      const values = read(`=${key}`).versions.map(({ by, value }) => [...(value ?? '').split(/ (.*)/s, 2), by]);
      const [latest] = values.toSorted(
        ([a, , one = ''], [b, , other = '']) => Number(b) - Number(a) || (one < other ? -1 : 1),
      );
      const data = {
        count: read(`+${key}`).sum ?? 0,
        members: inSet.map(([name]) => name.slice(`key/${key}/`.length)),
        value: latest?.[1],
      };
      await saved;
      return data;
    },
  };
}
