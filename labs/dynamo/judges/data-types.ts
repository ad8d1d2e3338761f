import type { Judge, Moment, Sentence, Violation } from '@lockstep/test-harness/suite';
import type { DynamoObservation, ReadData, Updating } from '../src/seen.ts';
import { broken, say, withHints, type Property } from '../src/words.ts';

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

/** The largest 32-bit signed integer. */
const MAX_INT32 = 0x7fffffff;

function against(changes: readonly Change[]): Pick<Violation, 'events'> {
  return { events: changes.slice(-SUSPECTS) };
}

/** Creates the judges for keys that merge automatically (CRDTs; Shapiro et al., 2011). */
export function dataTypes(isUp: (node: string) => boolean): readonly Judge<DynamoObservation>[] {
  return [
    onData('counter', (seen, changes, place) => counted(seen, changes, place, isUp)),
    onData('set', (seen, changes, place) => present(seen, changes, place) ?? absent(seen, changes, place)),
    onData('register', assigned),
  ];
}

/** A counter includes each confirmed increment once, and may include any of the unconfirmed ones. */
function counted(
  { data }: ReadData,
  changes: readonly Change[],
  place: Place,
  isUp: (node: string) => boolean,
): Violation | undefined {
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
  const violation = broken('counter/wrong', { ...place, count: data.count, expected }, against(adds));
  return withHints(violation, explainCount(adds, least === most ? least - data.count : undefined, isUp));
}

/** Names the likely causes of a wrong sum. `missing` is the expected sum minus the actual sum, if that is known. */
function explainCount(
  adds: readonly Change[],
  missing: number | undefined,
  isUp: (node: string) => boolean,
): Sentence[] {
  const amounts = adds.flatMap(({ node = '', update }) =>
    update.kind === 'add' ? [{ node, amount: update.amount }] : [],
  );
  const servers = [...new Set(amounts.map(({ node }) => node))].sort();
  const subtotalOf = (nodes: readonly string[]): number =>
    amounts.reduce((sum, { node, amount }) => (nodes.includes(node) ? sum + amount : sum), 0);
  const isLarge = amounts.some(({ amount }) => Math.abs(amount) > MAX_INT32);
  if (isLarge && missing !== undefined && missing % 0x1_0000_0000 === 0) return [say('off by 32 bits', {})];
  const nodes = [servers.filter((node) => !isUp(node)), ...servers.map((node) => [node])].find(
    (group) => subtotalOf(group) === missing,
  );
  if (nodes !== undefined) return [say('subtotals missing', { nodes })];
  return isLarge ? [say('large amounts', {})] : [];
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
    if (!erases.every((erase) => erase.ended < began)) continue;
    const hasOtherErases = erases.length === 0 && changes.some((other) => other.update.kind === 'erase');
    return withHints(
      broken('set/lacking', { ...place, member: update.member }, against(changes)),
      hasOtherErases ? [say('other erases', {})] : [],
    );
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
  for (const [member, own] of byMember) {
    const inserts = own.filter(({ update }) => update.kind === 'insert');
    const erase = own.find(
      (change) =>
        isErase(change, member) &&
        change.ended < Infinity &&
        inserts.every((insert) => isKnownTo(insert, change)),
    );
    if (inserts.length > 0 && erase === undefined) continue;
    return withHints(broken('set/foreign', { ...place, member }, against(changes)), [
      inserts.length === 0
        ? say('never inserted', {})
        : say('erased after all inserts', { node: erase?.node ?? '' }),
    ]);
  }
  return undefined;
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
  const later = confirmed.find((one) => isKnownTo(source, one));
  if (later?.update.kind !== 'assign') return undefined;
  const servers = { first: source.node ?? '', second: later.node ?? '' };
  return withHints(broken('register/replaced', values, facts), [
    say('assigned later', { ...servers, value: later.update.value }),
  ]);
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
  property: Property,
  check: (read: ReadData, changes: readonly Change[], place: Place) => Violation | undefined,
): Judge<DynamoObservation> {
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
