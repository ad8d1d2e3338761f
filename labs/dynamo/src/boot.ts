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
  withFactoryResult,
} from '@lockstep/test-harness/services';
import { shownKey } from '@lockstep/test-harness/suite';
import type { BootContext, Sentence } from '@lockstep/test-harness/suite';
import { showData } from './seen.ts';
import type { DynamoObservation, Updating, Writing } from './seen.ts';
import { idOf, shortKey, valueOf } from './values.ts';
import { say } from './words.ts';

/** The result of a client's read. The client passes its context to a later write. */
export interface ClientRead {
  readonly values: readonly string[];
  readonly context: Value;
}

/** A write that replaces the versions which its client had read. */
export interface Write {
  readonly key: string;
  readonly id: string;
  readonly isRemoval: boolean;
  readonly read?: ClientRead | undefined;
}

/** The settings of a test; see `Test.settings`. */
export interface DynamoSettings extends DynamoOptions {
  /** The minimum length of values. */
  readonly valueBytes?: number;
  /** Turns on the judges of quorums and of unseen inserts, which track what each server could know. */
  readonly tracesCausality?: boolean;
}

/** The lab's handle on one boot of a server. Clients' requests arrive here. */
export class Driver extends ClientMachine {
  readonly #context: BootContext<DynamoObservation>;
  readonly #store: Dynamo;
  #asked = 0;
  /** Shows the store's `inspect()` on the page of a run. */
  readonly sample: () => void;

  constructor(context: BootContext<DynamoObservation>, store: Dynamo) {
    super(context.host.clock);
    this.#context = context;
    this.#store = store;
    this.sample = inspector(store, context.show);
  }

  /** Reads a key's versions. `settled` is set if the replicas must have converged by now. */
  read(key: string, settled?: number): Promise<ClientRead> {
    return this.#ask(String(call('get', key)), async () => {
      const request = this.#reading(key);
      const given: unknown = await this.#store.get(key);
      const { values, context } = readVersions(this.#context.copy(given, 'what get() gave'));
      const look = { values: values.map(idOf), context };
      this.#context.observe({
        kind: 'read',
        text: TRACE.say('gives', { operation: call('get', key), answer: show(look.values) }),
        key,
        values: look.values,
        contextBytes: sizeOf(look.context),
        ...request,
        ...(settled === undefined ? {} : { settled }),
      });
      this.#context.show?.(`returned/${shortKey(key)}`, show(look.values));
      return look;
    });
  }

  /** Writes or removes a key, replacing the versions that the client had read. */
  write({ key, id, isRemoval, read }: Write): Promise<void> {
    const seen = read?.values ?? [];
    const operation = isRemoval ? call('remove', key) : call('put', key, String(show([id])));
    const text = say('after', { operation, seen: show(seen) });
    const context = this.#context.copy(read?.context, 'a context');
    return this.#change({ kind: 'writing', text, id, key, seen, isRemoval }, () =>
      isRemoval
        ? this.#store.remove(key, context)
        : this.#store.put(key, valueOf(id), ...(read === undefined ? [] : [context])),
    );
  }

  /**
   * Reads a key whose values aren't unique. The read isn't reported to the judges, because they can't tell the
   * versions apart.
   */
  async readText(key: string): Promise<ClientRead> {
    const given: unknown = await this.#ask(call('get', key), () => this.#store.get(key));
    return readVersions(this.#context.copy(given, 'what get() gave'));
  }

  /** Writes a value that isn't unique, or removes the key if `text` is undefined. See {@link readText}. */
  writeText(key: string, text: string | undefined, read?: ClientRead): Promise<void> {
    const context = this.#context.copy(read?.context, 'a context');
    if (text === undefined) return this.#ask(call('remove', key), () => this.#store.remove(key, context));
    return this.#ask(call('put', key, JSON.stringify(text)), () => this.#store.put(key, text, context));
  }

  /** True if the store implements membership changes. */
  get hasSetMembers(): boolean {
    return this.#store.setMembers !== undefined;
  }

  /** Sets the members of the cluster. */
  setMembers(members: readonly NodeId[], change: number): Promise<void> {
    return this.#optional('setMembers')([...members], change);
  }

  /** Updates a key that merges automatically. */
  update(id: string, key: string, update: DynamoUpdate): Promise<void> {
    const [what] = Object.values(update).slice(1);
    const text = call(update.kind, key, `${JSON.stringify(what)}`);
    const change = this.#optional('update');
    const seen = { kind: 'updating', text, id, key, update, ...this.#quorumOfData() } as const;
    return this.#change(seen, () => change(key, { ...update }));
  }

  /** Reads a key that merges automatically. See {@link read} for `settled`. */
  readData(key: string, settled?: number): Promise<DynamoData> {
    const read = this.#optional('read');
    return this.#ask(String(call('read', key)), async () => {
      const request = this.#quorumOfData().quorum === 1 ? {} : this.#reading(key);
      const given: unknown = await read(key);
      const data = readData(this.#context.copy(given, 'what read() gave'));
      const text = TRACE.say('gives', { operation: call('read', key), answer: showData(data) });
      this.#context.observe({
        kind: 'data',
        text,
        key,
        data,
        ...request,
        ...(settled === undefined ? {} : { settled }),
      });
      this.#context.show?.(`returned/${shortKey(key)}`, showData(data));
      return data;
    });
  }

  /**
   * Returns the quorum that applies to mergeable keys. Part D doesn't depend on part C, so a store without part C may
   * use a quorum of 1.
   */
  #quorumOfData(): { readonly quorum?: 1 } {
    const { tracesCausality = false }: DynamoSettings = this.#context.settings;
    return tracesCausality && !this.hasSetMembers ? { quorum: 1 } : {};
  }

  /** Reports the start of a read, if a judge counts the servers that respond to it. */
  #reading(key: string): { readonly request?: string } {
    const { tracesCausality = false, quorum = 1 }: DynamoSettings = this.#context.settings;
    if (!tracesCausality || quorum === 1) return {};
    const request = `${this.#context.host.id}.${this.#context.boot}.${this.#asked}`;
    this.#context.observe({ kind: 'reading', key, request });
    return { request };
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
      this.#context.show?.(`confirmed/${shortKey(seen.key)}`, seen.text);
    });
  }

  /**
   * Shows a pending request on the page. A rejection is left unhandled on purpose, so that it counts as the server's
   * crash.
   */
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

/** Starts the implementation on one server. The server counts as booting until the factory's promise resolves. */
export function boot(context: BootContext<DynamoObservation>): Driver | Promise<Driver> {
  const { host, servers } = context;
  const peers = servers.filter((id) => id !== host.id);
  const made = readFactory(context.exports)(host, Object.freeze(peers), optionsOf(context.settings));
  return withFactoryResult(made, (store) => new Driver(context, readStore(store)));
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
  if (typeof factory !== 'function') throw refused("the default export of dynamo.ts isn't a function");
  return factory as DynamoFactory;
}

function readStore(made: unknown): Dynamo {
  const store = membersOf<Dynamo>(made);
  const missing = (['get', 'put', 'remove'] as const).find((name) => typeof store[name] !== 'function');
  if (missing !== undefined) throw refused(say('lacks', { method: missing }));
  return store as Dynamo;
}

function call(operation: string, key: string, ...rest: readonly string[]): string {
  return `${operation}(${[shownKey(shortKey(key)), ...rest].join(', ')})`;
}

/** Formats values without their padding. */
function show(values: readonly string[]): string | Sentence {
  return values.map((value) => value.replace(/\.+$/, '')).join(' | ') || say('nothing', {});
}

function readVersions(given: unknown): ClientRead {
  const { values, context } = membersOf<ClientRead>(given);
  if (Array.isArray(values) && values.every((value) => typeof value === 'string')) return { values, context };
  throw refused('get() must return an object whose `values` is an array of strings');
}

function readData(given: unknown): DynamoData {
  const { count, members, value } = membersOf<DynamoData>(given);
  const isValue = value === undefined || typeof value === 'string';
  if (typeof count === 'number' && Array.isArray(members) && isValue)
    return { count, members: members.map(String), value };
  throw refused(
    'read() must return an object with a number `count`, an array `members`, and optionally a string `value`',
  );
}

/** Returns an answer's members, or none if it isn't an object. */
function membersOf<T>(given: unknown): Partial<T> {
  return typeof given === 'object' && given !== null ? given : {};
}
