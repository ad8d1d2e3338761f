import { encode, FORGET_MS, RpcError } from '@lockstep/api';
import type { Client, Host, NodeId } from '@lockstep/api';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { AntiEntropy } from '../src/anti-entropy.ts';
import { Receivers } from '../src/receivers.ts';
import { Server } from '../src/server.ts';
import { Store } from '../src/store.ts';

const IDS = ['n1', 'n2', 'n3'];

type Disk = ReadonlyMap<string, unknown>;

/** One boot of a server. */
interface Boot {
  readonly host: Host;
  readonly store: Store;
  readonly server: Server;
  readonly disk: Disk;
}

/** Three servers that can reach each other only during `compare`. */
class Servers {
  readonly #boots = new Map<NodeId, Boot>();
  #isConnected = false;
  #draws = 0;
  writtenBytes = 0;
  /** Runs before each call between servers. */
  beforeCall: (method: string) => unknown = () => undefined;

  static async start(survivesRollbacks = true): Promise<Servers> {
    const servers = new Servers();
    for (const id of IDS) await servers.boot(id, new Map(), survivesRollbacks);
    return servers;
  }

  at(id: NodeId): Boot {
    return this.#boots.get(id) as Boot;
  }

  copyOf(id: NodeId): Disk {
    return new Map(this.at(id).disk);
  }

  async boot(id: NodeId, from = this.copyOf(id), survivesRollbacks = true): Promise<void> {
    const disk = new Map(from);
    const host = this.#hostOf(id, disk);
    const peers = IDS.filter((other) => other !== id);
    const store = await Store.open(host, peers, { survivesRollbacks });
    this.#boots.set(id, { host, store, disk, server: new Server(host, store, 1) });
  }

  /** Each of the two compares itself with the other. */
  async compare(a: NodeId, b: NodeId): Promise<void> {
    this.#isConnected = true;
    await new AntiEntropy(this.at(a).host, this.at(a).store).compareWithAll([b]);
    await new AntiEntropy(this.at(b).host, this.at(b).store).compareWithAll([a]);
    this.#isConnected = false;
  }

  /** Lets all servers converge, and delete the tombstones that they may. */
  async settle(): Promise<void> {
    for (const id of ['n2', 'n3', 'n2']) await this.compare('n1', id);
    for (const id of IDS) this.forget(id);
  }

  forget(id: NodeId): void {
    this.at(id).store.ageTombstones(FORGET_MS);
    this.at(id).store.ageTombstones(FORGET_MS);
  }

  membersOnAll(key: string): Promise<string[][]> {
    return Promise.all(IDS.map(async (id) => (await this.at(id).server.read(key)).members.toSorted()));
  }

  #hostOf(id: NodeId, disk: Map<string, unknown>): Host {
    const ignore = (): void => undefined;
    const call = async (to: NodeId, method: string, argument: unknown): Promise<unknown> => {
      if (!this.#isConnected) throw new RpcError('unavailable', `${to} is cut off`);
      await this.beforeCall(method);
      const receivers = new Receivers(this.at(to).store);
      return Reflect.apply(Reflect.get(receivers, method), receivers, [argument, { from: id }]);
    };
    const host: Host = {
      id,
      clock: { now: () => 0, sleep: async () => undefined, after: () => ({ cancel: ignore }) },
      random: { uniform: () => 0, integer: () => this.#draws++ },
      disk: {
        write: async (batch) => {
          this.writtenBytes += encode(batch).length;
          for (const [name, value] of Object.entries(batch)) {
            if (value === undefined) disk.delete(name);
            else disk.set(name, value);
          }
        },
        read: async () => undefined,
        entries: async <T>(prefix = '') =>
          [...disk].filter(([name]) => name.startsWith(prefix)) as [string, T][],
        usedBytes: 0,
      },
      log: { debug: ignore, info: ignore, warn: ignore },
      serve: ignore,
      peer: <S extends object>(to: NodeId) =>
        new Proxy({} as Client<S>, {
          get: (_, method: string) => (argument: unknown) => call(to, method, argument),
        }),
      scope: () => host,
    };
    return host;
  }
}

test('an old copy that writes while it is cut off loses nothing, and erases nothing', async () => {
  const servers = await Servers.start();
  const add = (amount: number): Promise<void> => servers.at('n1').server.update('n', { kind: 'add', amount });
  await add(5);
  const old = servers.copyOf('n1');
  await add(10);
  await add(10);
  await servers.settle();

  await servers.boot('n1', old);
  await add(100);
  await servers.settle();
  for (const id of IDS) expect(await servers.at(id).server.read('n')).toMatchObject({ count: 125 });
});

test('two old copies bring back no key whose tombstone all servers have deleted', async () => {
  const servers = await Servers.start();
  await servers.at('n1').server.updateMembers('set', 'insert', ['a']);
  await servers.settle();
  const [first, second] = [servers.copyOf('n1'), servers.copyOf('n2')];
  await servers.at('n2').server.updateMembers('set', 'erase', ['a']);
  await servers.settle();
  expect(IDS.flatMap((id) => servers.at(id).store.keys)).toEqual([]);

  await servers.boot('n1', first);
  await servers.boot('n2', second);
  await servers.settle();
  expect(await servers.membersOnAll('set')).toEqual([[], [], []]);
});

test('a key that was written without a horizon stays deleted too, even after its witnesses are replaced', async () => {
  const servers = await Servers.start(false);
  await servers.at('n1').server.updateMembers('set', 'insert', ['a']);
  await servers.settle();
  const old = servers.copyOf('n1');
  for (const id of IDS) await servers.boot(id);
  await servers.at('n2').server.updateMembers('set', 'erase', ['a']);
  await servers.settle();
  for (const id of ['n2', 'n3']) {
    await servers.boot(id, new Map());
    await servers.settle();
  }

  await servers.boot('n1', old);
  await servers.settle();
  expect(await servers.membersOnAll('set')).toEqual([[], [], []]);
});

test('a peer that loses its disk during a comparison makes no server erase a write', async () => {
  const servers = await Servers.start();
  await servers.at('n1').server.updateMembers('set', 'insert', ['a']);
  await servers.compare('n1', 'n3');
  servers.beforeCall = (method) => method === 'digests' && servers.boot('n1', new Map());
  await servers.compare('n2', 'n1');
  servers.beforeCall = () => undefined;
  await servers.settle();
  expect(await servers.membersOnAll('set')).toEqual([['a'], ['a'], ['a']]);
});

test("a key's clock doesn't grow with the boots that write it", async () => {
  const servers = await Servers.start();
  for (let boot = 0; boot < 30; boot++) {
    await servers.boot('n1');
    await servers.at('n1').server.update('other', { kind: 'add', amount: 1 });
    await servers.at('n1').server.update('name', { kind: 'assign', value: `name ${boot}` });
    await servers.settle();
  }
  for (const id of IDS) {
    const { clock } = await servers.at(id).store.read('name');
    expect(Object.values(clock).flat().length).toBeLessThanOrEqual(2);
  }
});

test.each([true, false])('many members cost one write (survivesRollbacks: %s)', async (survivesRollbacks) => {
  const servers = await Servers.start(survivesRollbacks);
  const members = Array.from({ length: 1_000 }, (_, n) => `member-${n}`);
  const { server } = servers.at('n1');
  await server.updateMembers('set', 'insert', members);
  await server.update('set', { kind: 'insert', member: 'last' });
  await server.updateMembers('set', 'erase', members);
  expect(servers.writtenBytes).toBeLessThan(2 * 60 * members.length);
  await servers.settle();
  expect(await servers.membersOnAll('set')).toEqual([['last'], ['last'], ['last']]);
});

/** What a disk should know, if it forgot nothing. Each insert and each increment has its own number. */
interface Known {
  readonly inserted: ReadonlySet<number>;
  readonly erased: ReadonlySet<number>;
  readonly added: ReadonlySet<number>;
}

const NOTHING_KNOWN: Known = { inserted: new Set(), erased: new Set(), added: new Set() };
const SETS = ['even', 'odd'];

const step = fc.record({
  kind: fc.constantFrom(
    'insert',
    'erase',
    'add',
    'compare',
    'settle',
    'forget',
    'copy',
    'restore',
    'restart',
  ),
  id: fc.constantFrom(...IDS),
  choice: fc.nat(),
});

function unionOf(all: readonly Known[]): Known {
  const union = (part: keyof Known): Set<number> => new Set(all.flatMap((known) => [...known[part]]));
  return { inserted: union('inserted'), erased: union('erased'), added: union('added') };
}

function liveIn(set: string, { inserted, erased }: Known): number[] {
  return [...inserted.difference(erased)].filter((n) => SETS[n % SETS.length] === set);
}

test('after any rollbacks, each server shows what it would if no write were ever forgotten', async () => {
  const property = fc.asyncProperty(fc.array(step, { minLength: 40, maxLength: 80 }), async (steps) => {
    const servers = await Servers.start();
    const known = new Map<NodeId, Known>();
    const knownTo = (id: NodeId): Known => known.get(id) ?? NOTHING_KNOWN;
    const copies = new Map(IDS.map((id) => [id, [{ disk: servers.copyOf(id), known: NOTHING_KNOWN }]]));
    const share = (ids: readonly NodeId[], news: Partial<Known> = {}): void => {
      const union = unionOf([...ids.map(knownTo), { ...NOTHING_KNOWN, ...news }]);
      for (const id of ids) known.set(id, union);
    };

    for (const [n, { kind, id, choice }] of steps.entries()) {
      const { server } = servers.at(id);
      const set = SETS[n % SETS.length] ?? '';
      const own = copies.get(id) ?? [];
      if (kind === 'insert') {
        await server.updateMembers(set, 'insert', [String(n)]);
        share([id], { inserted: new Set([n]) });
      } else if (kind === 'erase') {
        const erased = liveIn(set, knownTo(id)).slice(choice % 2);
        await server.updateMembers(set, 'erase', erased.map(String));
        share([id], { erased: new Set(erased) });
      } else if (kind === 'add') {
        await server.update('count', { kind: 'add', amount: 1 });
        share([id], { added: new Set([n]) });
      } else if (kind === 'compare') {
        const peer = IDS.filter((other) => other !== id)[choice % 2] ?? '';
        await servers.compare(id, peer);
        share([id, peer]);
      } else if (kind === 'settle') {
        await servers.settle();
        share(IDS);
      } else if (kind === 'forget') servers.forget(id);
      else if (kind === 'copy') own.push({ disk: servers.copyOf(id), known: knownTo(id) });
      else if (kind === 'restart') await servers.boot(id);
      else {
        const copy = own[choice % own.length];
        await servers.boot(id, copy?.disk);
        known.set(id, copy?.known ?? NOTHING_KNOWN);
      }

      for (const key of SETS) {
        const expected = IDS.map((each) => liveIn(key, knownTo(each)).map(String).toSorted());
        expect(await servers.membersOnAll(key)).toEqual(expected);
      }
      expect((await servers.at(id).server.read('count')).count).toBe(knownTo(id).added.size);
    }
  });
  await fc.assert(property, { numRuns: 60 });
});
