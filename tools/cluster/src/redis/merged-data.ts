import { randomUUID } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Dynamo, DynamoOptions, Host, NodeId } from '@lockstep/api';
import type { RunningHost } from '@lockstep/host';
import { KeyQueues } from './key-queues.ts';
import { GarbageCollector, isSweepable } from './merged-garbage.ts';
import { MergedKey, type MergingServer } from './merged-key.ts';
import { OK, RedisError, Status } from './reply.ts';
import type { Reply } from './reply.ts';
import type { Request } from './request-reader.ts';
import { inSteps } from './steps.ts';
import { toError } from './store.ts';
import type { SentCommand, Store, StoreCommand } from './store.ts';
import { readInteger } from './string-commands.ts';

/** A command on a mergeable key. A command with several keys runs once per key, and the replies are added up. */
interface MergedCommand extends StoreCommand {
  /** The type that the key must have if it exists. */
  readonly on?: 'string' | 'set';
  readonly run: (key: MergedKey, args: Request) => Reply | Promise<Reply>;
}

/** All servers own all keys. Only our Dynamo knows `survivesRollbacks`, which isn't part of the lab's contract. */
export const DYNAMO_OPTIONS: DynamoOptions & { readonly survivesRollbacks: true } = {
  survivesRollbacks: true,
};

/** A command works on this many keys at once, so that their writes share the disk's syncs. */
const KEYS_PER_TURN = 64;

const write = { keyStep: 0, isWrite: true } as const;
const read = { keyStep: 0, isWrite: false } as const;
const count = { ...write, on: 'string' } as const;

const COMMANDS: Readonly<Record<string, MergedCommand>> = {
  del: { arity: -2, ...write, keyStep: 1, run: remove },
  unlink: { arity: -2, ...write, keyStep: 1, run: remove },
  exists: { arity: -2, ...read, keyStep: 1, run: ({ type }) => Number(type !== 'none') },
  type: { arity: 2, ...read, run: ({ type }) => new Status(type) },
  get: { arity: 2, ...read, on: 'string', run: ({ text }) => text ?? null },
  set: { arity: -3, ...write, run: set },
  incr: { arity: 2, ...count, run: (key) => key.add(1n) },
  decr: { arity: 2, ...count, run: (key) => key.add(-1n) },
  incrby: { arity: 3, ...count, run: (key, [amount = '']) => key.add(readInteger(amount)) },
  decrby: { arity: 3, ...count, run: (key, [amount = '']) => key.add(-readInteger(amount)) },
  sadd: { arity: -3, ...write, on: 'set', run: (key, members) => change(key, 'insert', members) },
  srem: { arity: -3, ...write, on: 'set', run: (key, members) => change(key, 'erase', members) },
  smembers: { arity: 2, ...read, on: 'set', run: ({ members }) => new Set(members) },
  scard: { arity: 2, ...read, on: 'set', run: ({ members }) => members.length },
  sismember: {
    arity: 3,
    ...read,
    on: 'set',
    run: ({ members }, [member = '']) => Number(members.includes(member)),
  },
};

/** Redis commands on strings, counters and sets. Every server accepts writes, and the replicas merge them later. */
export class MergedData implements Store<MergedCommand> {
  readonly commands = COMMANDS;
  readonly #server: MergingServer | undefined;
  /** A command takes several steps, so this server runs only one command per key at a time. */
  readonly #queues = new KeyQueues();

  /** With our Dynamo, this also starts collecting garbage. The lab's contract has no way to remove a mergeable key. */
  constructor(store: Dynamo, host: Host, peers: readonly NodeId[]) {
    const collector = isSweepable(store) ? new GarbageCollector(host, store, this.#queues) : undefined;
    void collector?.run(peers);
    this.#server = store.read &&
      store.update && {
        tallyPrefix: `${host.id}/${randomUUID().slice(-12)}.`,
        store: { read: store.read.bind(store), update: store.update.bind(store) },
        updateMembers: memberUpdater(store),
        reclaim: async (name, head) => collector?.reclaim(name, head),
      };
  }

  run(commands: readonly SentCommand<MergedCommand>[]): Promise<Reply>[] {
    const steps = commands.map((sent) => ({ commands: [sent] }));
    return inSteps(steps, (step) => step.commands.map((sent) => this.#answer(sent)));
  }

  async #answer({ command, args }: SentCommand<MergedCommand>): Promise<Reply> {
    try {
      if (command.keyStep === 0) return await this.#runOn(args[0] ?? '', command, args.slice(1));
      let sum = 0;
      for (let start = 0; start < args.length; start += KEYS_PER_TURN) {
        // A read never waits for anything, so a long command has to let the other clients in.
        if (start > 0) await nextTurn();
        const names = args.slice(start, start + KEYS_PER_TURN);
        const replies = await Promise.all(names.map((name) => this.#runOn(name, command, [])));
        for (const reply of replies) sum += Number(reply);
      }
      return sum;
    } catch (error) {
      return toError(error, command.isWrite);
    }
  }

  #runOn(name: string, { on, run }: MergedCommand, args: Request): Promise<Reply> {
    return this.#queues.run(name, async () => {
      if (this.#server === undefined)
        throw new RedisError('ERR this store has no read() and update() yet (part D)');
      const key = await MergedKey.read(this.#server, name);
      if (on !== undefined && key.type !== 'none' && key.type !== on)
        throw new RedisError('WRONGTYPE Operation against a key holding the wrong kind of value');
      return run(key, args);
    });
  }
}

/** Our Dynamo changes many members in one write. The lab's contract takes one at a time. */
function memberUpdater(
  store: Dynamo & Partial<Pick<MergingServer, 'updateMembers'>>,
): MergingServer['updateMembers'] {
  return async (key, kind, members) => {
    if (members.length === 0) return;
    if (store.updateMembers !== undefined) return store.updateMembers(key, kind, members);
    for (const member of members) await store.update?.(key, { kind, member });
  };
}

async function set(key: MergedKey, [value = '', ...options]: Request): Promise<Reply> {
  if (options.length > 0) throw new RedisError('ERR options of SET are not supported by this store');
  await key.set(value);
  return OK;
}

async function remove(key: MergedKey): Promise<Reply> {
  if (key.type === 'none') return 0;
  await key.delete();
  return 1;
}

/** Returns how many members were added or removed. */
async function change(key: MergedKey, kind: 'insert' | 'erase', given: Request): Promise<Reply> {
  const members = [...new Set(given)];
  await key.change(kind, members);
  const before = new Set(key.members);
  return members.filter((member) => before.has(member) === (kind === 'erase')).length;
}

/** `LOCKSTEP CUT n2 n3` partitions this server from the named ones, and `LOCKSTEP HEAL` reconnects it. */
export function cutCommand(
  running: Pick<RunningHost, 'cutOff'>,
  peers: readonly NodeId[],
): (args: Request) => Promise<Reply> {
  return async ([word = '', ...servers]) => {
    if (word.toLowerCase() === 'backup') throw new RedisError('ERR dynamo has no backups or standby');
    const isCut = word.toLowerCase() === 'cut' && servers.length > 0;
    if (!isCut && (word.toLowerCase() !== 'heal' || servers.length > 0))
      throw new RedisError('ERR syntax error: use LOCKSTEP CUT server ... or LOCKSTEP HEAL');
    const unknown = servers.find((server) => !peers.includes(server));
    if (unknown !== undefined)
      throw new RedisError(`ERR ${unknown} is not one of the other servers: ${peers.join(', ')}`);
    running.cutOff(new Set(servers));
    return OK;
  };
}
