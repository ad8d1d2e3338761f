import type { Judge, Moment, Violation } from '@lockstep/test-harness/suite';
import type { DynamoSeen, ReadData, Updating } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';

/** An update that a client has requested. `began` and `ended` count observations. */
interface Change extends Pick<Updating, 'key' | 'update'>, Pick<Moment, 'node' | 'atMs'> {
  readonly began: number;
  /** How many times the replicas had converged before this update began. */
  readonly settled: number;
  ended: number;
}

/** The server and key of a read. */
interface Place {
  readonly node: string;
  readonly key: string;
}

/** How many of the latest updates a violation refers to. */
const SUSPECTS = 12;

function against(changes: readonly Change[]): Pick<Violation, 'events'> {
  return { events: changes.slice(-SUSPECTS) };
}

/** Creates the judges for keys that merge automatically (CRDTs; Shapiro et al., 2011). */
export function dataTypes(): readonly Judge<DynamoSeen>[] {
  return [
    onData('counter', counted),
    onData('set', (seen, changes, place) => present(seen, changes, place) ?? absent(seen, changes, place)),
    onData('register', assigned),
  ];
}

/** A counter includes each confirmed increment once, and may include any of the unconfirmed ones. */
function counted({ data }: ReadData, changes: readonly Change[], place: Place): Violation | undefined {
  const adds = changes.filter(({ update }) => update.kind === 'add');
  let [least, most] = [0, 0];
  for (const { update, ended } of adds) {
    if (update.kind !== 'add') continue;
    const isSure = ended < Infinity;
    least += isSure ? update.amount : Math.min(0, update.amount);
    most += isSure ? update.amount : Math.max(0, update.amount);
  }
  if (data.count >= least && data.count <= most) return undefined;
  const expected = least === most ? least : say('range', { least, most });
  return broken('counter/wrong', { ...place, count: data.count, expected }, against(adds));
}

/** A member must be present if it was inserted after every erase of it had finished. */
function present(
  { data: { members } }: ReadData,
  changes: readonly Change[],
  place: Place,
): Violation | undefined {
  for (const { update, began, ended } of changes) {
    if (update.kind !== 'insert' || ended === Infinity || members.includes(update.member)) continue;
    const erases = changes.filter((other) => isErase(other, update.member));
    if (erases.every((erase) => erase.ended < began))
      return broken('set/lacking', { ...place, member: update.member }, against(changes));
  }
  return undefined;
}

/** Checks that a member is absent if it was erased by a server that had seen all of its inserts. */
function absent(
  { data: { members } }: ReadData,
  changes: readonly Change[],
  place: Place,
): Violation | undefined {
  const byMember = new Map<string, Change[]>(members.map((member) => [member, []]));
  for (const change of changes)
    if ('member' in change.update) byMember.get(change.update.member)?.push(change);
  const foreign = members.find((member) => {
    const own = byMember.get(member) ?? [];
    const inserts = own.filter(({ update }) => update.kind === 'insert');
    const erases = own.filter((change) => isErase(change, member) && change.ended < Infinity);
    return (
      inserts.length === 0 || erases.some((erase) => inserts.every((insert) => isKnownTo(insert, erase)))
    );
  });
  return foreign === undefined
    ? undefined
    : broken('set/foreign', { ...place, member: foreign }, against(changes));
}

/** A register must hold an assigned value. The value must not be one that a server has seen and then overwritten. */
function assigned({ data }: ReadData, changes: readonly Change[], place: Place): Violation | undefined {
  const assigns = changes.filter(({ update }) => update.kind === 'assign');
  const confirmed = assigns.filter(({ ended }) => ended < Infinity);
  const facts = against(assigns);
  if (data.value === undefined)
    return confirmed.length > 0 ? broken('register/empty', place, facts) : undefined;
  const source = assigns.find(({ update }) => update.kind === 'assign' && update.value === data.value);
  const values = { ...place, value: data.value };
  if (source === undefined) return broken('register/foreign', values, facts);
  return confirmed.some((later) => isKnownTo(source, later))
    ? broken('register/replaced', values, facts)
    : undefined;
}

function isErase({ update }: Change, member: string): boolean {
  return update.kind === 'erase' && update.member === member;
}

/**
 * True if the earlier update must have been visible to the server that made the later one. That is the case if the
 * same server made both updates, or if the replicas converged between them.
 */
function isKnownTo(earlier: Change, later: Change): boolean {
  return earlier.ended < later.began && (earlier.node === later.node || earlier.settled < later.settled);
}

function onData(
  property: string,
  check: (read: ReadData, changes: readonly Change[], place: Place) => Violation | undefined,
): Judge<DynamoSeen> {
  const changes = new Map<string, Change>();
  let settled = 0;
  let moment = 0;
  return {
    property,
    observe(seen, { node, atMs }) {
      moment++;
      if (seen.kind === 'updating') {
        const { id, key, update } = seen;
        changes.set(id, { key, update, node, atMs, settled, began: moment, ended: Infinity });
      }
      const change = seen.kind === 'written' ? changes.get(seen.id) : undefined;
      if (change !== undefined) change.ended = moment;
      if (seen.kind !== 'data' || seen.settled === undefined) return undefined;
      settled = seen.settled;
      const own = [...changes.values()].filter(({ key }) => key === seen.key);
      return check(seen, own, { node: node ?? '', key: seen.key });
    },
  };
}
