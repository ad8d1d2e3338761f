import type { NodeId } from '@lockstep/api';
import type { StoreInput, StoreOutput, VersionedValue } from '@lockstep/linearizability';
import {
  brief,
  contains,
  endOf,
  findPart,
  summarizeMessage,
  isWrongResult,
  kindOf,
  replyTo,
  whereTheyDiffer,
} from '@lockstep/test-harness/explain';
import type {
  Fact,
  ObservationFact,
  RepliedFact,
  Scene,
  SentFact,
  Text,
} from '@lockstep/test-harness/explain';
import { RAFT_SCOPE } from '@lockstep/test-harness/services';
import type { KvObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** What the painter observes. `ObservedRaft` reports each accepted call of `start`. */
export type PictureObservation = KvObservation | { readonly kind: 'started'; readonly index: number };

/** A client's operation. */
export interface Operation {
  readonly client: NodeId;
  readonly input: StoreInput;
  output?: StoreOutput;
  /** The number of requests that the client has sent for it. */
  tries: number;
  isLogged: boolean;
  /** True if the client sent it again after it was committed. */
  isRetried?: boolean;
  isWrong?: boolean;
  /** For a read with a wrong result. */
  wrongResult?: WrongResult;
  /** The server whose reply came last. */
  server?: NodeId;
}

/** How a wrong result compares with the log, at the moment when the client gets it. */
export interface WrongResult {
  /** What the answering server's log gives. */
  readonly implied: VersionedValue;
  /** True if the result is what that log gives, but the server is behind. */
  readonly isStale: boolean;
  /** Shortens a value of this key to the place where the result is wrong. */
  readonly shorten: (value: string) => string;
}

/** A committed entry. */
export interface Entry {
  readonly writes: readonly Operation[];
  readonly isRepeated: boolean;
  /** What the command calls itself. */
  readonly kind: string | undefined;
}

/** A server's state. */
export interface Server {
  term: number;
  isLeader: boolean;
  applied: number;
  /** The highest index that it has ever applied. A crash leaves these entries on its disk. */
  stored: number;
  /** The entries that it has proposed in this term, with the write that it had just received. */
  readonly proposed: Map<number, Operation | undefined>;
  received?: Operation | undefined;
}

/** A key's state from an index on. */
interface Version {
  readonly index: number;
  readonly write: Exclude<StoreInput, { readonly op: 'get' }>;
  /** The end of the value. Keeping each whole value would take quadratic space. */
  readonly end: string;
  readonly version: number;
}

/** How many finished writes we still look for in new entries. A late duplicate is never far behind. */
const RECENT = 40;

/** Describes an operation in a few characters. */
export function nameOf(input: StoreInput): string {
  return `${input.op}(${brief(input.key, 8)}${input.op === 'get' ? '' : `, ${brief(input.value)}`})`;
}

/** Describes an operation for a message or a log entry, which have no room for both a key and a value. */
export function labelOf(input: StoreInput): string {
  return `${input.op} ${brief(input.op === 'get' ? input.key : input.value)}`;
}

/** Follows the clients' operations through the log. It finds a write in a command by its key and its value. */
export class Store {
  readonly servers: ReadonlyMap<NodeId, Server>;
  readonly operations: Operation[] = [];
  readonly open = new Map<string, Operation>();
  readonly log = new Map<number, Entry>();
  readonly #versions = new Map<string, Version[]>();
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
    const start = { term: 0, isLeader: false, applied: 0, stored: 0 };
    this.servers = new Map(scene.servers.map((node) => [node, { ...start, proposed: new Map() }]));
  }

  /** Returns the end of a key's value after the entries up to an index, if each write takes effect once. */
  endAt(key: string, index: number): string {
    return this.#versions.get(key)?.findLast((one) => one.index <= index)?.end ?? '';
  }

  /** The same for the whole value, with its version. */
  entryAt(key: string, index: number): VersionedValue {
    const versions = this.#versions.get(key)?.filter((one) => one.index <= index) ?? [];
    const lastPut = versions.findLastIndex(({ write }) => write.op !== 'append');
    const pieces = versions.slice(Math.max(0, lastPut)).map(({ write }) => write.value);
    return { value: pieces.join(''), version: versions.length };
  }

  /** Returns true if the state may have changed. */
  see(fact: Fact<PictureObservation>): boolean {
    const server = this.servers.get(fact.node);
    if (fact.kind === 'seen') this.#observe(fact, server);
    else if (fact.kind === 'crash') this.#crash(fact.node, server);
    else if (fact.kind === 'boot' && server !== undefined) this.#boot(server);
    else if (fact.kind === 'sent' && server === undefined) this.#send(fact);
    else if (fact.kind === 'returned' && server === undefined) {
      const operation = this.#operationIn(fact.call);
      if (operation !== undefined) operation.server = fact.call.to;
      return false;
    } else if (fact.kind === 'applied' && server !== undefined) this.#apply(server, fact.index, fact.command);
    else if (fact.kind === 'received' && fact.call.scope !== RAFT_SCOPE && server !== undefined) {
      [server.received] = this.#writesIn(fact.call.value);
      // Without Raft, the order of arrival is the log.
      if (this.#scene.settings['isAlone'] !== true) return false;
      this.#apply(server, this.log.size + 1, fact.call.value);
    } else return false;
    return true;
  }

  /** Labels a message with the operations in it. A reply gets its request's operation, and what it answers. */
  label(message: SentFact | RepliedFact): Text | undefined {
    const call = message.kind === 'sent' ? message : message.call;
    if (call.scope === RAFT_SCOPE)
      return this.#writesIn(message.value)
        .map(({ input }) => labelOf(input))
        .join(', ');
    const input = this.#operationIn(call)?.input;
    if (message.kind === 'sent') return input && labelOf(input);
    return replyTo(input ? labelOf(input) : summarizeMessage(call), message);
  }

  #operationIn({ node, value }: SentFact): Operation | undefined {
    const own = [...this.open.values()].filter(({ client }) => client === node);
    return (
      this.#writesIn(value)[0] ?? own.find(({ input }) => input.op === 'get' && contains(value, input.key))
    );
  }

  #observe(fact: ObservationFact<PictureObservation>, server: Server | undefined): void {
    const { node, seen } = fact;
    if (seen.kind === 'called') {
      const operation = { client: node, input: seen.input, tries: 0, isLogged: false };
      this.operations.push(operation);
      this.open.set(seen.id, operation);
    } else if (seen.kind === 'returned' || seen.kind === 'abandoned') {
      const operation = this.open.get(seen.id);
      this.open.delete(seen.id);
      if (operation === undefined || seen.kind === 'abandoned') return;
      const { output } = seen;
      operation.output = output;
      operation.isWrong = isWrongResult(this.#scene, fact);
      if (operation.isWrong && typeof output === 'object')
        operation.wrongResult = this.#compare(operation, output);
      if (operation.isRetried === true) this.#scene.reach('lost-reply');
      if (typeof output === 'object')
        this.#scene.tell(say('returns a value', { node, value: endOf(output.value) }), 'good');
      else this.#scene.tell(say('returns', { node, operation: nameOf(operation.input) }), 'good');
    } else if (seen.kind === 'started') server?.proposed.set(seen.index, server.received);
    else if (seen.kind === 'status' && server !== undefined) {
      if (seen.isLeader && !server.isLeader)
        this.#scene.tell(say('elected', { node, term: seen.term }), 'good');
      if (!seen.isLeader && server.isLeader) this.#scene.tell(say('steps down', { node }));
      if (seen.term !== server.term) server.proposed.clear();
      server.term = seen.term;
      server.isLeader = seen.isLeader;
    }
  }

  #compare({ input, server = '' }: Operation, { value }: VersionedValue): WrongResult {
    const implied = this.entryAt(input.key, this.servers.get(server)?.applied ?? Infinity);
    const newest = this.entryAt(input.key, Infinity);
    const isImplied = value === implied.value;
    const shorten = whereTheyDiffer(value, isImplied ? newest.value : implied.value);
    return { implied, isStale: isImplied && implied.version < newest.version, shorten };
  }

  #crash(node: NodeId, server: Server | undefined): void {
    for (const [id, { client }] of this.open) if (client === node) this.open.delete(id);
    if (server !== undefined) server.isLeader = false;
  }

  /** A replica starts with an empty store, and applies its log again. */
  #boot(server: Server): void {
    if (this.#scene.settings['isAlone'] !== true) server.applied = 0;
  }

  #send(sent: SentFact): void {
    const { node, to } = sent;
    const operation = this.#operationIn(sent);
    if (operation?.isLogged === true) operation.isRetried = true;
    if (operation !== undefined && ++operation.tries > 1)
      this.#scene.tell(say('retries', { node, to, operation: nameOf(operation.input) }));
  }

  #apply(server: Server, index: number, command: unknown): void {
    server.applied = index;
    server.stored = Math.max(server.stored, index);
    if (this.log.has(index) || command === undefined) return;
    const writes = this.#writesIn(command);
    const isRepeated = writes.some(({ isLogged }) => isLogged);
    this.log.set(index, { writes, isRepeated, kind: kindOf(command) });
    for (const write of writes) {
      const values = { operation: nameOf(write.input), index };
      this.#scene.tell(
        say(write.isLogged ? 'logged again' : 'logged', values),
        write.isLogged ? 'warn' : 'plain',
      );
      if (!write.isLogged) this.#execute(write.input, index);
      write.isLogged = true;
    }
  }

  #execute(input: StoreInput, index: number): void {
    const versions = this.#versions.get(input.key) ?? [];
    const { end = '', version = 0 } = versions.at(-1) ?? {};
    if (input.op === 'get' || (input.op === 'put-if' && input.version !== version)) return;
    const next = input.op === 'append' ? end + input.value : input.value;
    versions.push({ index, write: input, end: next.slice(-400), version: version + 1 });
    this.#versions.set(input.key, versions);
  }

  /** Of several equal writes, a command stands for the first one that isn't in the log yet. */
  #writesIn(data: unknown): Operation[] {
    const texts = new Set<unknown>();
    const bytes: Uint8Array[] = [];
    findPart(data, (part) => (part instanceof Uint8Array ? bytes.push(part) : texts.add(part)) === 0);
    const has = (text: string): boolean => texts.has(text) || bytes.some((one) => contains(one, text));
    const found = new Map<string, Operation>();
    const consider = (operation: Operation): void => {
      const { input } = operation;
      if (input.op === 'get' || !has(input.value) || !has(input.key)) return;
      const known = found.get(input.value);
      if (known === undefined || (known.isLogged && !operation.isLogged)) found.set(input.value, operation);
    };
    // An operation may be in both lists, which does no harm. Merging them for each message of a flood is slow.
    this.open.forEach(consider);
    this.operations.slice(-RECENT).forEach(consider);
    return [...found.values()];
  }
}
