import { NO_GROUP, shardOf, SHARDS, type NodeId, type ShardConfiguration } from '@lockstep/api';
import type { TransactionsInput } from '@lockstep/linearizability';
import {
  brief,
  findPart,
  summarizeMessage,
  hasString,
  isWrongResult,
  keysOf,
  replyTo,
} from '@lockstep/test-harness/explain';
import type {
  AppliedFact,
  Chip,
  Fact,
  RepliedFact,
  Scene,
  SentFact,
  Text,
} from '@lockstep/test-harness/explain';
import { RAFT_SCOPE } from '@lockstep/test-harness/services';
import { configurationsIn } from '../explain/configurations.ts';
import type { AdminRequest, ShardObservation } from '../src/seen.ts';
import { topologyOf, type Group, type Topology } from '../src/settings.ts';
import { Keys, labelOf, writesOf } from './keys.ts';
import { say } from './words.ts';

/** What the painter observes. `ObservedRaft` reports each accepted call of `start`. */
export type PictureObservation = ShardObservation | { readonly kind: 'started'; readonly index: number };

/** Where a shard's data is. */
export interface Shard {
  readonly shard: number;
  /** The last group that received it, and the configuration that assigned it to that group. */
  group: number;
  number: number;
  /** Set from the moment at which its group applies a configuration that assigns it to another. */
  move?:
    | { readonly to: number; readonly number: number; readonly sinceMs: number; isOffered: boolean }
    | undefined;
}

/** An operation that hasn't returned. */
export interface Operation {
  readonly client: NodeId;
  readonly input: TransactionsInput;
  /** When a transaction reached the log of each of its shards. */
  readonly locks: Map<number, number>;
  /** The index of the first entry that named its keys, in each group's log. */
  readonly indexes: Map<number, number>;
}

/** How long a challenge's shard must stay stranded or locked. */
const LONG_MS = 2_000;

/** Describes an operation in a few characters. */
export function nameOf(input: TransactionsInput): string {
  const keys = keysOf(input).slice(0, 2);
  return `${input.op}(${keys.map((key) => brief(key, 6)).join()})`;
}

/**
 * Follows configurations, shards and transactions through the groups' logs. Commands have any shape, so we rely on the
 * contract's configurations, on keys, and on fields that are named after shards.
 */
export class Shards {
  readonly topology: Topology;
  readonly all: readonly Shard[];
  /** The number of the controller's latest configuration, and its groups. */
  latest = 0;
  members = new Set<number>();
  /** The highest configuration in each group's log. */
  readonly numbers = new Map<number, number>();
  readonly leaders = new Set<NodeId>();
  readonly open = new Map<string, Operation>();
  readonly changes = new Map<string, AdminRequest>();
  /** Each client's two latest results. A wrong one stays. */
  readonly results = new Map<NodeId, readonly Chip[]>();
  readonly keys = new Keys();
  /** The client that has got a wrong result. */
  wronged: NodeId | undefined;
  writes = 0;
  readonly #configurations = new Map<number, ShardConfiguration>();
  readonly #applied = new Map<number, number>();
  /** The node from which each node got its latest message. */
  readonly #senders = new Map<NodeId, NodeId>();
  /** The entries that a group proposed for a client, as `GROUP INDEX`. */
  readonly #requests = new Set<string>();
  /** The shards of transactions that have returned, while their groups haven't logged the decision yet. */
  readonly #undecided = new Set<number>();
  readonly #told = new Set<string>();
  readonly #scene: Scene;

  constructor(scene: Scene, topology = topologyOf(scene.servers, scene.settings)) {
    this.#scene = scene;
    this.topology = topology;
    this.all = Array.from({ length: SHARDS }, (_, shard) => ({ shard, group: NO_GROUP, number: 0 }));
  }

  isLocked(shard: number): boolean {
    return this.#undecided.has(shard) || this.open.values().some(({ locks }) => locks.has(shard));
  }

  /** Labels a client's request with its operation, and the reply with what it answers. */
  label(message: SentFact | RepliedFact): Text {
    const call = message.kind === 'sent' ? message : message.call;
    const { input } =
      [...this.open.values()].find(
        (one) => one.client === call.node && keysOf(one.input).some((key) => hasString(call.value, key)),
      ) ?? {};
    if (input === undefined) return summarizeMessage(message, 'shard');
    if (message.kind === 'sent') return labelOf(input);
    return replyTo(input.op === 'transact' ? input.op : labelOf(input), message);
  }

  /** Returns true if the state may have changed. */
  see(fact: Fact<PictureObservation>): boolean {
    if (this.#scene.isPlayed) this.#judge(fact.atMs);
    if (fact.kind === 'applied') return this.#apply(fact);
    if (fact.kind === 'seen' && fact.seen.kind === 'returned') {
      this.#return(fact.node, fact.seen, isWrongResult(this.#scene, fact));
      return true;
    }
    if (fact.kind === 'seen') return this.#observe(fact.node, fact.seen);
    if (fact.kind === 'crash') {
      this.leaders.delete(fact.node);
      if (this.#scene.isPlayed && this.topology.administrators.includes(fact.node)) this.changes.clear();
      for (const [id, { client }] of this.open) if (client === fact.node) this.open.delete(id);
    }
    if ((fact.kind === 'received' || fact.kind === 'returned') && fact.call.scope !== RAFT_SCOPE)
      this.#senders.set(fact.node, fact.kind === 'received' ? fact.call.node : fact.call.to);
    return false;
  }

  #groupOf(node: NodeId | undefined): Group | undefined {
    return this.topology.groups.find(({ servers }) => servers.includes(node ?? ''));
  }

  #observe(node: NodeId, observation: PictureObservation): boolean {
    if (observation.kind === 'status') this.leaders[observation.isLeader ? 'add' : 'delete'](node);
    else if (observation.kind === 'called') {
      this.open.set(observation.id, {
        client: node,
        input: observation.input,
        locks: new Map(),
        indexes: new Map(),
      });
      this.keys.call(observation.input);
      if (observation.input.op !== 'get') this.writes++;
    } else if (observation.kind === 'asked') this.changes.set(observation.id, observation.input);
    else if (observation.kind === 'told') this.#change(observation);
    else {
      if (observation.kind === 'started' && this.topology.clients.includes(this.#senders.get(node) ?? ''))
        this.#requests.add(`${this.#groupOf(node)?.id} ${observation.index}`);
      return false;
    }
    return true;
  }

  #change({ id, output, controller }: PictureObservation & { kind: 'told' }): void {
    const change = this.changes.get(id);
    this.changes.delete(id);
    if (typeof output !== 'number' || !this.topology.controllers.includes(controller)) return;
    if (change?.op === 'join')
      for (const group of Object.keys(change.groups)) this.members.add(Number(group));
    if (change?.op === 'leave') for (const group of change.groups) this.members.delete(group);
    this.#learn(output);
  }

  #learn(number: number): void {
    if (number > this.latest) this.#scene.tell(say('created', { number }));
    this.latest = Math.max(this.latest, number);
  }

  #return(node: NodeId, { id, output }: PictureObservation & { kind: 'returned' }, isWrong: boolean): void {
    const open = this.open.get(id);
    this.open.delete(id);
    if (open === undefined) return;
    const { input } = open;
    const isAborted = typeof output === 'object' && 'hasCommitted' in output && !output.hasCommitted;
    this.keys.return(input, output);
    if (!isAborted) this.#keepLocks(open);
    const [key = ''] = keysOf(input);
    const read = typeof output === 'object' && 'value' in output ? output.value : undefined;
    if (isWrong && read !== undefined) this.keys.misread(key, read);
    const value = read && this.keys.shorten(key, read);
    const text = value === undefined ? labelOf(input) : `${brief(keysOf(input).join(), 6)} → "${value}"`;
    const result: Chip = isWrong
      ? { text, tone: 'bad', look: 'solid' }
      : { text, tone: isAborted ? 'plain' : 'good' };
    if (this.wronged !== node) this.results.set(node, [...(this.results.get(node) ?? []).slice(-1), result]);
    if (isWrong) this.wronged = node;
    const operation = nameOf(input);
    this.#scene.tell(
      value === undefined ? say('returns', { node, operation }) : say('returns a value', { node, value }),
      'good',
    );
    // An answer proves that the shard has arrived, even if we missed the entry.
    const shard = input.op === 'transact' ? undefined : this.all[shardOf(input.key)];
    if (shard?.move !== undefined && this.#groupOf(this.#senders.get(node))?.id === shard.move.to)
      this.#arrive(shard);
  }

  /** A client may get its reply before the other groups learn the decision. That takes one more entry in their logs. */
  #keepLocks({ client, input, indexes }: Operation): void {
    const replier = this.#groupOf(this.#senders.get(client))?.id;
    for (const { key } of writesOf(input)) {
      const { shard, group = NO_GROUP } = this.all[shardOf(key)] ?? {};
      const isLast = indexes.has(group) && indexes.get(group) === this.#applied.get(group);
      if (shard !== undefined && group !== replier && isLast) this.#undecided.add(shard);
    }
  }

  #apply({ node, index, command, atMs }: AppliedFact): boolean {
    const id = this.#groupOf(node)?.id;
    if (id === undefined || index <= (this.#applied.get(id) ?? 0)) return false;
    this.#applied.set(id, index);
    for (const { shard, group } of this.all) if (group === id) this.#undecided.delete(shard);
    const configurations = configurationsIn(command);
    for (const configuration of configurations) this.#adopt(id, configuration);
    const isTransaction = this.#lock(id, command, atMs);
    this.#reportWrite(id, command);
    if (configurations.length === 0 && !isTransaction && !this.#requests.has(`${id} ${index}`))
      for (const shard of this.all) this.#follow(shard, id, command);
    const resting = this.all.filter(({ move }) => move === undefined);
    for (const shard of resting) this.#depart(shard, atMs);
    const leaving = resting.filter(({ move }) => move !== undefined);
    const shards = leaving.map(({ shard }) => shard);
    if (leaving[0] !== undefined)
      this.#scene.tell(say('departs', { from: leaving[0].group, shards }), 'warn');
    return true;
  }

  /** A player who wants to lose a write's reply needs an event to stop at. */
  #reportWrite(id: number, command: unknown): void {
    if (!this.#scene.isPlayed) return;
    for (const { input } of this.open.values())
      if (input.op === 'append' && hasString(command, input.value))
        this.#scene.tell(say('committed', { id, operation: nameOf(input) }));
  }

  #adopt(id: number, configuration: ShardConfiguration): void {
    const { number } = configuration;
    this.#configurations.set(number, configuration);
    // The administrator may have crashed before it got its reply.
    if (number > this.latest) this.members = new Set(Object.keys(configuration.groups ?? {}).map(Number));
    this.#learn(number);
    if (number <= (this.numbers.get(id) ?? 0)) return;
    this.numbers.set(id, number);
    this.#scene.tell(say('adopts', { id, number }));
  }

  #depart(shard: Shard, sinceMs: number): void {
    for (
      let number = shard.number + 1;
      shard.move === undefined && this.#configurations.has(number);
      number++
    ) {
      const to = this.#configurations.get(number)?.shards[shard.shard] ?? NO_GROUP;
      const from = shard.group;
      if (to === NO_GROUP || to === from) continue;
      if ((this.numbers.get(from === NO_GROUP ? to : from) ?? 0) < number) return;
      if (from === NO_GROUP) Object.assign(shard, { group: to, number });
      else shard.move = { to, number, sinceMs, isOffered: false };
    }
  }

  /** A group may log a shard before it's ready for it. The old owner's next entry about it then settles the matter. */
  #follow(shard: Shard, id: number, command: unknown): void {
    const { move } = shard;
    const isIt = (part: unknown, name: string): boolean =>
      /shard/i.test(name) && (part === shard.shard || (Array.isArray(part) && part.includes(shard.shard)));
    if (move === undefined || findPart(command, isIt) === undefined) return;
    if (id === move.to) move.isOffered = true;
    if (id === move.to ? (this.numbers.get(id) ?? 0) >= move.number : id === shard.group && move.isOffered)
      this.#arrive(shard);
  }

  #arrive(shard: Shard): void {
    const { to = shard.group, number = shard.number } = shard.move ?? {};
    Object.assign(shard, { group: to, number, move: undefined });
    this.#scene.tell(say('arrives', { shard: shard.shard, to }), 'good');
  }

  /** Returns true if the command belongs to an open transaction. */
  #lock(id: number, command: unknown, atMs: number): boolean {
    let isTransaction = false;
    for (const { input, locks, indexes } of this.open.values()) {
      if (input.op !== 'transact') continue;
      const keys = keysOf(input).filter((key) => hasString(command, key));
      for (const shard of keys
        .map(shardOf)
        .filter((one) => this.all[one]?.group === id && !this.all[one].move)) {
        indexes.getOrInsert(id, this.#applied.get(id) ?? 0);
        if (!locks.has(shard)) this.#scene.tell(say('locks', { id, shard }), 'warn');
        locks.set(shard, locks.get(shard) ?? atMs);
        isTransaction = true;
      }
    }
    return isTransaction;
  }

  #judge(nowMs: number): void {
    const reach = (goal: string, id: 'stranded' | 'still locked', shard: number, sinceMs: number): void => {
      if (nowMs - sinceMs < LONG_MS || this.#told.has(goal)) return;
      this.#told.add(goal);
      this.#scene.tell(say(id, { shard }), 'bad');
      this.#scene.reach(goal);
    };
    for (const { shard, move } of this.all)
      reach('stranded-shard', 'stranded', shard, move?.sinceMs ?? nowMs);
    for (const { locks } of this.open.values())
      for (const [shard, sinceMs] of locks) reach('long-lock', 'still locked', shard, sinceMs);
  }
}
