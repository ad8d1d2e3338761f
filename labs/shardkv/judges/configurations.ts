import { NO_GROUP } from '@lockstep/api';
import type { NodeId, ShardConfiguration } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Judge, Moment, Violation } from '@lockstep/test-harness/suite';
import type { AdminRequest, ControllerCalled, ShardObservation, ControllerReturned } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';
import { describeInvalidChange } from './assignment.ts';

type Change = Exclude<AdminRequest, { op: 'query' }>;

interface Pending {
  readonly input: AdminRequest;
  /** The highest number that any operation had returned when this one was called. */
  readonly floor: number;
}

/**
 * Checks that the controller is linearizable and that its configurations follow the contract. Each change returns the
 * number of the configuration that it created, so the order is known without a search.
 */
export function configurations(): Judge<ShardObservation> {
  const histories = new Map<NodeId, History>();
  const historyOf = (controller: NodeId): History =>
    histories.getOrInsertComputed(controller, () => new History());
  return {
    property: 'configurations' satisfies Property,
    observe(seen, moment) {
      if (seen.kind === 'asked') historyOf(seen.controller).asked(seen);
      return seen.kind === 'told' ? historyOf(seen.controller).told(seen, moment) : undefined;
    },
    finish() {
      for (const history of histories.values()) {
        const violation = history.finish();
        if (violation !== undefined) return violation;
      }
      return undefined;
    },
  };
}

/** The known configurations of one controller. */
class History {
  readonly #pending = new Map<string, Pending>();
  readonly #known = new Map<number, ShardConfiguration>();
  /** Where and when a query first returned each configuration. */
  readonly #returned = new Map<number, Moment>();
  readonly #made = new Map<number, { readonly change: Change; readonly returned: Moment }>();
  /** The number of changes requested so far, which limits the number of configurations. */
  #changes = 0;
  /** The highest configuration number returned so far. */
  #highest = 0;

  asked({ id, input }: ControllerCalled): void {
    if (input.op !== 'query') this.#changes++;
    this.#pending.set(id, { input, floor: this.#highest });
  }

  told({ id, output }: ControllerReturned, moment: Moment): Violation | undefined {
    const pending = this.#pending.get(id);
    if (pending === undefined) return undefined;
    this.#pending.delete(id);
    const { input, floor } = pending;
    const number = typeof output === 'number' ? output : output.number;
    if (number > this.#changes) {
      return broken('configurations/too many', { number, changes: this.#changes });
    }
    this.#highest = Math.max(this.#highest, number);
    if (typeof output === 'number') return this.#changed(input, output, floor, moment);
    return this.#queried(input.op === 'query' ? input.number : undefined, output, floor, moment);
  }

  #changed(input: AdminRequest, number: number, floor: number, returned: Moment): Violation | undefined {
    if (input.op === 'query') return undefined;
    if (number <= floor) {
      return broken('configurations/known before', { operation: input.op, number, before: floor });
    }
    if (this.#made.has(number)) return broken('configurations/made twice', { number });
    this.#made.set(number, { change: input, returned });
    return this.#check(number);
  }

  #queried(
    asked: number | undefined,
    found: ShardConfiguration,
    floor: number,
    moment: Moment,
  ): Violation | undefined {
    const { number } = found;
    if (asked !== undefined && number > asked)
      return broken('configurations/later than asked', { asked, number });
    const isLatest = asked === undefined || number < asked;
    if (isLatest && number < floor) {
      return broken('configurations/not the latest', { asked: asked ?? '', number, before: floor });
    }
    const known = this.#known.get(number);
    this.#known.set(number, known ?? found);
    if (known === undefined) this.#returned.set(number, moment);
    if (known !== undefined && !isSame(known, found)) return this.#disagreement(known, found, moment);
    if (number === 0 && !isSame(found, EMPTY))
      return broken('configurations/not empty', { content: show(found) });
    return this.#check(number) ?? this.#check(number + 1);
  }

  /** Describes how two answers differ. If the second includes a group that joined only later, it says so. */
  #disagreement(known: ShardConfiguration, found: ShardConfiguration, moment: Moment): Violation {
    const { number } = found;
    const describe = String(known.shards) === String(found.shards) ? describeGroups : describeOwners;
    const [leak] = [...this.#made].flatMap(([joined, { change, returned }]) =>
      (change.op === 'join' && joined > number ? Object.keys(change.groups) : [])
        .filter((group) => Object.hasOwn(found.groups, group) && !Object.hasOwn(known.groups, group))
        .map((group) => ({ group, joined, returned })),
    );
    const later = leak === undefined ? '' : say('later groups', { group: leak.group, joined: leak.joined });
    const events = [this.#returned.get(number), leak?.returned, moment].filter((one) => one !== undefined);
    const values = { number, one: describe(known), other: describe(found), later };
    return broken('configurations/two contents', values, { events });
  }

  /**
   * Compares a configuration with its predecessor. This waits until both configurations and the operation between
   * them are known.
   */
  #check(number: number): Violation | undefined {
    const [before, after, made] = [
      this.#known.get(number - 1),
      this.#known.get(number),
      this.#made.get(number),
    ];
    if (before === undefined || after === undefined || made === undefined) return undefined;
    const complaint = describeInvalidChange(before, after, made.change);
    if (complaint === undefined) return undefined;
    const owners = { before: describeOwners(before), after: describeOwners(after) };
    const values = { number, complaint, operation: nameOf(made.change), ...owners };
    const events = [made.returned, this.#returned.get(number - 1), this.#returned.get(number)].filter(
      (one) => one !== undefined,
    );
    return broken('configurations/wrong', values, { events });
  }

  /** Checks at the end of the run that every configuration was created by an operation, either finished or pending. */
  finish(): Violation | undefined {
    const unfinished = [...this.#pending.values()].flatMap(({ input }) =>
      input.op === 'query' ? [] : [input],
    );
    for (const [number, after] of this.#known) {
      const before = this.#known.get(number - 1);
      if (number === 0 || before === undefined || this.#made.has(number)) continue;
      const maker = unfinished.findIndex((made) => describeInvalidChange(before, after, made) === undefined);
      if (maker < 0)
        return broken('configurations/made by none', { number, after: show(after), before: show(before) });
      unfinished.splice(maker, 1);
    }
    return undefined;
  }
}

const EMPTY: Omit<ShardConfiguration, 'number'> = { shards: [NO_GROUP], groups: {} };

type Contents = Pick<ShardConfiguration, 'shards' | 'groups'>;

function isSame(one: Contents, other: Contents): boolean {
  return show(one) === show(other);
}

function nameOf(change: Change): string {
  if (change.op === 'move') return `move(${change.shard}, ${change.group})`;
  return `${change.op}(${(change.op === 'join' ? Object.keys(change.groups) : change.groups).join(' ')})`;
}

/** Lists each group's shards. */
function describeOwners({ shards, groups }: Contents): Sentence {
  const owners = [...new Set(shards)].filter((group) => group !== NO_GROUP).sort((a, b) => a - b);
  if (owners.length === 0) return say('no owners', {});
  const parts = owners.map((group) => {
    const own = [...shards.keys()].filter((shard) => shards[shard] === group);
    return say(own.length === 1 ? 'group with a shard' : 'group with shards', { group, shards: own });
  });
  const count = Object.keys(groups).filter((group) => !owners.includes(Number(group))).length;
  return say('owners', { parts: count === 0 ? parts : [...parts, say('groups without shards', { count })] });
}

function describeGroups({ groups }: Contents): Sentence {
  const parts = Object.entries(groups).map(([group, servers]) => say('member', { group, servers }));
  return parts.length === 0 ? say('no groups', {}) : say('members', { parts });
}

function show({ shards, groups }: Contents): string {
  const [first] = shards;
  const sole = first === NO_GROUP ? 'no shard assigned' : `all shards in group ${first}`;
  const owners = shards.every((owner) => owner === first) ? sole : `shard owners ${shards.join(' ')}`;
  const listed = Object.entries(groups).map(([id, servers]) => `${id}: ${servers.join(' ')}`);
  return `(${owners}; ${listed.join(', ') || 'no groups'})`;
}
