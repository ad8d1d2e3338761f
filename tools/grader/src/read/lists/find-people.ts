/* Finds the people of one list in another. Two students may share a name, so a name counts only if no id disagrees. */
import { findInRoster, type Roster } from './roster.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';
import type { Person } from '../../formats/submission.ts';
import { plainKey } from '../../formats/tables.ts';

/** A person, with any further ids from an earlier list. Those can confirm or rule out a match by name. */
export interface KnownPerson extends Person {
  readonly aliases?: readonly string[];
}

/** Finds a person's entry, if the roster has one. */
export type PersonFinder = (person: KnownPerson) => RosterEntry | undefined;

/**
 * Returns a function that finds a person by id or email, or else by name. A name doesn't count if its entry has
 * another id of the same kind, or if the entry fits another student too.
 *
 * @param people the whole class. Together they show whether the two lists' ids can be compared.
 */
export function personFinder(roster: Roster, people: readonly KnownPerson[]): PersonFinder {
  const isLoginAt = loginDomains(roster, people);
  const byId = (person: KnownPerson): RosterEntry | undefined =>
    findInRoster(roster, [person.id, person.email ?? person.id]) ?? findByAlias(roster, person, isLoginAt);
  const byName = ({ name }: Person): RosterEntry | undefined =>
    name === undefined ? undefined : findInRoster(roster, [name]);
  // If two lists share most names but no id, they number the class differently, as Moodle does for each assignment.
  const sharedNames = people.some(byId) ? 0 : people.filter(byName).length;
  const isRenumbered = sharedNames > 1 && sharedNames * 2 > Math.min(people.length, roster.length);
  const possibleEntry = (person: KnownPerson): RosterEntry | undefined => {
    const namesake = byName(person);
    if (namesake === undefined || hasOtherLogin(person, namesake, isLoginAt)) return undefined;
    return isRenumbered || !idsDisagree(person, namesake) ? namesake : undefined;
  };
  const claims = people.map((person) => ({ id: person.id, entry: byId(person) ?? possibleEntry(person) }));
  return (person) => {
    const own = byId(person);
    if (own !== undefined) return own;
    const entry = possibleEntry(person);
    const hasRival = claims.some((claim) => claim.entry === entry && claim.id !== person.id);
    return hasRival ? undefined : entry;
  };
}

/** Returns the person of an entry, with all of the entry's ids. */
export function knownPersonOf({ id, name, email, keys }: RosterEntry): KnownPerson {
  return {
    id,
    ...(name === undefined ? {} : { name }),
    ...(email === undefined ? {} : { email }),
    aliases: [...keys],
  };
}

/** True if two entries have the same name, and no id shows that they are different students. */
export function mayBeSame(one: RosterEntry, other: RosterEntry): boolean {
  return hasName(other, one) && !idsDisagree(knownPersonOf(one), other);
}

/** True if an entry has this person's name. */
export function hasName({ keys }: RosterEntry, { name }: Person): boolean {
  return name !== undefined && keys.has(plainKey(name));
}

/** An alias may equal a classmate's id of another kind, or belong to a teammate. So the name must agree too. */
function findByAlias(roster: Roster, person: KnownPerson, isLoginAt: LoginDomains): RosterEntry | undefined {
  const isConfirmed = (entry: RosterEntry): boolean =>
    comparableIds(person, entry).ours.some((id) => entry.keys.has(id)) ||
    compareLogins(person, entry).some(({ domain, agrees }) => agrees && isLoginAt(domain, person));
  const [only, ...others] = roster.filter((entry) => hasName(entry, person) && isConfirmed(entry));
  return others.length === 0 ? only : undefined;
}

/** Reports whether the addresses at a domain begin with the student's login, going by everyone but this person. */
type LoginDomains = (domain: string, person: KnownPerson) => boolean;

/** If no other student shows anything, we assume that they do, because leaving a student out does less harm. */
function loginDomains(roster: Roster, people: readonly KnownPerson[]): LoginDomains {
  const votes = people.flatMap((person) => {
    const entry = person.name === undefined ? undefined : findInRoster(roster, [person.name]);
    return entry === undefined
      ? []
      : compareLogins(person, entry).map((vote) => ({ ...vote, id: person.id }));
  });
  return (domain, person) => {
    const others = votes.filter(({ id }) => id !== person.id);
    const ofDomain = others.filter((vote) => vote.domain === domain);
    // A domain that no other student has is a private address.
    if (ofDomain.length === 0) return others.length === 0;
    return ofDomain.filter(({ agrees }) => agrees).length * 2 >= ofDomain.length;
  };
}

/** True if one side's address begins with another login than the other side has. */
function hasOtherLogin(person: KnownPerson, entry: RosterEntry, isLoginAt: LoginDomains): boolean {
  const compared = compareLogins(person, entry).filter(({ domain }) => isLoginAt(domain, person));
  return compared.length > 0 && compared.every(({ agrees }) => !agrees);
}

/** Compares each address of one side with the other side's logins, if it has any. */
function compareLogins(person: KnownPerson, entry: RosterEntry): { domain: string; agrees: boolean }[] {
  const { ours, theirs } = comparableIds(person, entry);
  const compare = (addresses: readonly string[], ids: readonly string[]): ReturnType<typeof compareLogins> =>
    addresses.flatMap((address) => {
      const [, login, domain] = /^(.+)(@[^@]+)$/.exec(address) ?? [];
      if (login === undefined || domain === undefined) return [];
      // An address may also begin with the student's number.
      const isComparable = ids.some((id) => kindOf(id) === kindOf(login));
      return isComparable ? { domain, agrees: ids.includes(login) } : [];
    });
  return [...compare([...new Set(ours)], theirs), ...compare(theirs, ours)];
}

/** True if the two share no id, although both have one of the same kind. */
function idsDisagree(person: KnownPerson, entry: RosterEntry): boolean {
  const { ours, theirs } = comparableIds(person, entry);
  const kinds = new Set(theirs.map(kindOf));
  return !ours.some((id) => theirs.includes(id)) && ours.some((id) => kinds.has(kindOf(id)));
}

/** The keys of a person and an entry, without their names. */
function comparableIds(
  { id, email = id, name = '', aliases = [] }: KnownPerson,
  entry: RosterEntry,
): { ours: string[]; theirs: string[] } {
  const isId = (key: string): boolean => key !== plainKey(name) && key !== plainKey(entry.name ?? '');
  return { ours: [id, email, ...aliases].map(plainKey).filter(isId), theirs: [...entry.keys].filter(isId) };
}

/** A student may have a number, a login, and an address at each of several domains. */
function kindOf(id: string): string {
  if (id.includes('@')) return id.slice(id.lastIndexOf('@'));
  return /^\d+$/.test(id) ? 'number' : 'login';
}
