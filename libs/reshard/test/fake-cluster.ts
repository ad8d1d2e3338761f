import { OutcomeUnknown, RpcError, SHARDS } from '@lockstep/api';
import type { Client, Host, NodeId, ReshardDeps, ShardConfiguration } from '@lockstep/api';
import { Store } from '@lockstep/rsm';
import { GroupMachine } from '../src/machine.ts';
import type { Command } from '../src/machine.ts';

/** Returns a configuration that gives the listed shards to their groups, and all others to group 1. */
export function configuration(number: number, owners: Record<number, number> = {}): ShardConfiguration {
  const shards = Array.from({ length: SHARDS }, (_, shard) => owners[shard] ?? 1);
  return { number, shards, groups: { 1: ['n1'], 2: ['n2'], 3: ['n3'] } };
}

/** Runs before each of a client's calls, to the store or to a group. The call waits for it. */
export type BeforeCall = () => Promise<void> | undefined;

/** A store and three groups of one server each, which clients call directly. Group 1 starts with all shards. */
export class FakeCluster {
  /** Calls to these servers fail. */
  readonly down = new Set<NodeId>();
  /** If set, each write to the store is executed as usual, and then rejects. */
  losesOutcomes = false;
  readonly #store = new Store();
  readonly #groups = new Map([
    ['n1', new GroupMachine([...Array(SHARDS).keys()])],
    ['n2', new GroupMachine([])],
    ['n3', new GroupMachine([])],
  ]);
  #draws = 0;

  /** Returns the servers that would answer a read of this key. */
  serving(key: string): NodeId[] {
    return [...this.#groups].filter(([, group]) => group.get(key).kind === 'entry').map(([id]) => id);
  }

  /** Returns the state of the store and all groups. */
  state(): unknown {
    return [this.#store.save(), ...this.#groups.values().map((group) => group.snapshot())];
  }

  /** Returns the arguments for a new clerk or controller. Its pauses last until the event loop's next turn. */
  client(beforeCall: BeforeCall = () => undefined): [Host, ReshardDeps] {
    const host = {
      random: { integer: (lo: number, hi: number) => lo + (this.#draws++ % (hi - lo + 1)) },
      clock: { sleep: (_ms: number) => new Promise<void>((resolve) => setImmediate(resolve)) },
      peer: <Rpc extends object>(id: NodeId) => this.#peer(id, beforeCall) as Client<Rpc>,
    };
    const store: ReshardDeps['store'] = {
      get: async (key) => {
        await beforeCall();
        return this.#store.get(key);
      },
      putIf: async (key, value, version) => {
        await beforeCall();
        const result = this.#store.write({ op: 'put-if', key, value, version });
        if (this.losesOutcomes) throw new OutcomeUnknown('the reply was lost');
        return result;
      },
    };
    return [host as Host, { store }];
  }

  #peer(id: NodeId, beforeCall: BeforeCall): object {
    const reach = async (): Promise<GroupMachine> => {
      await beforeCall();
      const group = this.#groups.get(id);
      if (group === undefined || this.down.has(id)) throw new RpcError('unavailable', `${id} is down`);
      return group;
    };
    const submit = (kind: Command['kind']) => async (args: object) => {
      const group = await reach();
      return group.apply({ kind, ...args } as Command);
    };
    return {
      get: async ({ key }: { key: string }) => (await reach()).get(key),
      putIf: submit('put-if'),
      freeze: submit('freeze'),
      install: submit('install'),
      delete: submit('delete'),
    };
  }
}
