import { DYNAMO_CONTRACT, NotImplemented, sizeOf } from '@lockstep/api';
import type {
  Dynamo,
  DynamoData,
  DynamoFactory,
  DynamoOptions,
  DynamoUpdate,
  NodeId,
  Value,
} from '@lockstep/api';
import {
  anotherContract,
  ClientMachine,
  inspector,
  refused,
  TRACE,
  whenMade,
} from '@lockstep/test-harness/services';
import type { BootContext, Sentence } from '@lockstep/test-harness/suite';
import { showData } from './seen.ts';
import type { DynamoSeen, Updating, Writing } from './seen.ts';
import { say } from './words.ts';

/** The context that a client has been given of a key, and hands on to a later write. */
export interface Look {
  readonly values: readonly string[];
  readonly context: Value;
}

/** A write of a key, which replaces what its client had seen. */
export interface Write {
  readonly key: string;
  readonly id: string;
  readonly isRemoval: boolean;
  readonly look?: Look | undefined;
}

/** The settings of a test; see `Test.settings`. */
export interface DynamoSettings extends DynamoOptions {
  /** Values are at least so long. */
  readonly valueBytes?: number;
}

/** One boot of one server, as this lab holds it: clients' requests arrive here. */
export class Driver extends ClientMachine {
  readonly #context: BootContext<DynamoSeen>;
  readonly #store: Dynamo;
  #asked = 0;
  /** Shows the store's `inspect()` on the page of a run. */
  readonly sample: () => void;

  constructor(context: BootContext<DynamoSeen>, store: Dynamo) {
    super(context.host.clock);
    this.#context = context;
    this.#store = store;
    this.sample = inspector(store, context.show);
  }

  /** Gives the versions of a key; `settled` says that all servers have to hold the same. */
  read(key: string, settled?: number): Promise<Look> {
    return this.#ask(`get(${key})`, async () => {
      const given: unknown = await this.#store.get(key);
      const look = readVersions(this.#context.copy(given, 'what get() gave'));
      this.#context.observe({
        kind: 'read',
        text: TRACE.say('gives', { operation: `get(${key})`, answer: show(look.values) }),
        key,
        values: look.values,
        contextBytes: sizeOf(look.context),
        ...(settled === undefined ? {} : { settled }),
      });
      this.#context.show?.(`returned/${key}`, show(look.values));
      return look;
    });
  }

  /** Writes or removes a key in the place of what its client has seen. */
  write({ key, id, isRemoval, look }: Write): Promise<void> {
    const seen = look?.values ?? [];
    const operation = isRemoval ? `remove(${key})` : `put(${key}, ${String(show([id]))})`;
    const text = say('after', { operation, seen: show(seen) });
    const context = this.#context.copy(look?.context, 'a context');
    return this.#change({ kind: 'writing', text, id, key, seen, isRemoval }, () =>
      isRemoval
        ? this.#store.remove(key, context)
        : this.#store.put(key, id, ...(look === undefined ? [] : [context])),
    );
  }

  /** Says who the members are from now on. */
  setMembers(members: readonly NodeId[], change: number): Promise<void> {
    return this.#optional('setMembers')([...members], change);
  }

  /** Changes a key that merges by itself. */
  update(id: string, key: string, update: DynamoUpdate): Promise<void> {
    const [what] = Object.values(update).slice(1);
    const text = `${update.kind}(${key}, ${JSON.stringify(what)})`;
    const change = this.#optional('update');
    return this.#change({ kind: 'updating', text, id, key, update }, () => change(key, { ...update }));
  }

  /** Reads a key that merges by itself; `settled` as in {@link read}. */
  readData(key: string, settled?: number): Promise<DynamoData> {
    const read = this.#optional('read');
    return this.#ask(`read(${key})`, async () => {
      const given: unknown = await read(key);
      const data = readData(this.#context.copy(given, 'what read() gave'));
      const text = TRACE.say('gives', { operation: `read(${key})`, answer: showData(data) });
      this.#context.observe({ kind: 'data', text, key, data, ...(settled === undefined ? {} : { settled }) });
      this.#context.show?.(`returned/${key}`, showData(data));
      return data;
    });
  }

  #change(seen: Writing | Updating, change: () => Promise<void>): Promise<void> {
    this.#context.observe(seen);
    return this.#ask(seen.text, async () => {
      await change();
      this.#context.observe({
        kind: 'written',
        text: say('confirmed', { operation: seen.text }),
        id: seen.id,
      });
      this.#context.show?.(`confirmed/${seen.key}`, seen.text);
    });
  }

  /** Shows what is under way to people. A rejection stays unhandled on purpose: it is the server's crash. */
  async #ask<T>(text: string | Sentence, ask: () => Promise<T>): Promise<T> {
    const name = `operations/${this.#context.host.id}.${this.#context.boot}.${++this.#asked}`;
    this.#context.show?.(name, text);
    const answer = await ask();
    this.#context.show?.(name, undefined);
    return answer;
  }

  #optional<Name extends 'read' | 'setMembers' | 'update'>(name: Name): Required<Dynamo>[Name] {
    const method = this.#store[name];
    if (method === undefined) throw new NotImplemented(`Dynamo: ${name}()`);
    return method.bind(this.#store) as Required<Dynamo>[Name];
  }
}

/** Starts the implementation on one server. While the factory's promise is pending, it is booting. */
export function boot(context: BootContext<DynamoSeen>): Driver | Promise<Driver> {
  const { host, servers } = context;
  const peers = servers.filter((id) => id !== host.id);
  const made = readFactory(context.exports)(host, Object.freeze(peers), optionsOf(context.settings));
  return whenMade(made, (store) => new Driver(context, readStore(store)));
}

function optionsOf({ members, copies, quorum }: DynamoSettings): DynamoOptions {
  return Object.freeze({
    ...(members === undefined ? {} : { members: Object.freeze([...members]) }),
    ...(copies === undefined ? {} : { copies }),
    ...(quorum === undefined ? {} : { quorum }),
  });
}

function readFactory(exports: Readonly<Record<string, unknown>>): DynamoFactory {
  const { default: factory, contract = DYNAMO_CONTRACT } = exports;
  if (contract !== DYNAMO_CONTRACT) {
    throw anotherContract('dynamo.ts', DYNAMO_CONTRACT);
  }
  if (typeof factory !== 'function') throw refused('the default export of dynamo.ts is no function');
  return factory as DynamoFactory;
}

function readStore(made: unknown): Dynamo {
  const store = membersOf<Dynamo>(made);
  const missing = (['get', 'put', 'remove'] as const).find((name) => typeof store[name] !== 'function');
  if (missing !== undefined) throw refused(say('lacks', { method: missing }));
  return store as Dynamo;
}

/** Values without what makes them longer. */
function show(values: readonly string[]): string | Sentence {
  return values.map((value) => value.replace(/\.+$/, '')).join(' | ') || say('nothing', {});
}

function readVersions(given: unknown): Look {
  const { values, context } = membersOf<Look>(given);
  if (Array.isArray(values) && values.every((value) => typeof value === 'string')) return { values, context };
  throw refused('what get() gave has no array of strings called values');
}

function readData(given: unknown): DynamoData {
  const { count, members, value } = membersOf<DynamoData>(given);
  const isValue = value === undefined || typeof value === 'string';
  if (typeof count === 'number' && Array.isArray(members) && isValue)
    return { count, members: members.map(String), value };
  throw refused(
    'what read() gave lacks a number called count, an array called members, or has a value that is no string',
  );
}

/** The valid part of an answer. */
function membersOf<T>(given: unknown): Partial<T> {
  return typeof given === 'object' && given !== null ? given : {};
}
