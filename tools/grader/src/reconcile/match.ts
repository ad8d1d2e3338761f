import { eitherOf, joinTexts, msg, type Text } from '@lockstep/sentences';
import { compactName, UNREADABLE_WORK, wordsOf } from '@lockstep/runs';
import { show } from '@lockstep/test-harness/load';
import { findInRoster, withList, type Roster } from '../read/lists/roster.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import type { Person, Submission } from '../formats/submission.ts';
import { aboutUploads, hold, type Hold } from '../formats/holds.ts';
import { plainKey } from '../formats/tables.ts';
import { matchClones } from './clones.ts';
import { Groups } from './groups.ts';
import { compareIds, compareRepository, doubtOnLine, type ComparedId } from './other-list.ts';
import { adviceOnOwner, adviceOnPart } from './owner-advice.ts';
import { evidenceInGradebook, evidenceInList, mentions } from './evidence.ts';
import { remarksOnIgnored } from '../read/download/ignored-files.ts';
import { hasName, mayBeSame, personFinder, type PersonFinder } from '../read/lists/find-people.ts';
import { isNamedIn, ownerOfWords, ownerOfName } from './typed-names.ts';
import { downloadOf } from '../platforms/platforms.ts';

/*
 * Matches submissions to the roster by platform id, by group name, or by the account at the end of a repository name.
 * A student and a group that happen to have the same id don't match.
 */

/** The students of a submission, and the names that lists may use for them. */
export interface Identity {
  readonly students: readonly Person[];
  /** Every id, name and email that a list may use, in lowercase. */
  readonly keys: ReadonlySet<string>;
  readonly entries: readonly RosterEntry[];
  /** Notes for the teacher about the match. */
  readonly notes: readonly Text[];
  /** Doubts about the match. They hold the grade. */
  readonly holds?: readonly Hold[];
  /** Set if both the download and a list have the platform's id of the submission. */
  readonly comparedId?: ComparedId;
}

/** A student who has no submission that can be graded. */
export interface AbsentStudent {
  readonly name: string;
  readonly identity: Identity;
  /** Evidence that the student did hand something in. */
  readonly evidence?: Hold;
}

/** All students of a class. */
export interface MatchedClass {
  readonly identities: ReadonlyMap<Submission, Identity>;
  readonly absent: readonly AbsentStudent[];
  /** Evidence that applies to all absent students, and suggests that they may have handed something in. */
  readonly doubt?: Text;
}

/** Finds the students of each submission, and those without one. */
export function matchClass(submissions: readonly Submission[], roster: Roster): MatchedClass {
  return matchStudents(submissions, withLinesOfSubmissions(submissions, roster));
}

/**
 * The results show a submission's name next to its students, so a teacher may type that name into a list of times.
 * Such a line is about those students, and adds no student to the class.
 */
function withLinesOfSubmissions(submissions: readonly Submission[], roster: Roster): Roster {
  const lines = new Map(
    submissions.flatMap((submission) => {
      const line = findInRoster(roster, [submission.name]);
      return line?.onlyIn === 'supplement' ? [[submission, line] as const] : [];
    }),
  );
  if (lines.size === 0) return roster;
  const all = new Set(lines.values());
  const { identities } = matchStudents(
    submissions,
    roster.filter((entry) => !all.has(entry)),
  );
  let merged = roster;
  for (const [submission, line] of lines) {
    const owners = identities.get(submission)?.entries ?? [];
    const names = [line.name, line.email].flatMap((name) => name ?? []);
    if (!owners.some(({ keys }) => names.every((name) => keys.has(plainKey(name))))) continue;
    merged = merged.flatMap((entry) => {
      if (entry === line) return [];
      return owners.includes(entry) ? withList([entry], [{ ...line, keys: entry.keys }], false) : entry;
    });
  }
  return merged;
}

function matchStudents(submissions: readonly Submission[], roster: Roster): MatchedClass {
  const clones = matchClones(submissions, roster);
  const groups = new Groups(submissions, roster);
  const peopleOf = (some: readonly Submission[]): Person[] => some.flatMap(({ students }) => students);
  const byName = nameFinder(roster, peopleOf(submissions.filter(hasUnlistedId)));
  const byId = personFinder(roster, peopleOf(submissions));
  const strays = [...new Set(submissions.map((one) => one.strays ?? NO_STRAYS))].flat();
  const owners = new Map(strays.map((file) => [file, ownerOfName(stemOf(file), roster)]));
  const work = strays.filter((file) => UNREADABLE_WORK.test(file));
  const claimed = new Set<string>();
  const identities = new Map(
    submissions.map((submission) => {
      const find = hasUnlistedId(submission) ? byName : byId;
      const found = identify(submission, roster, find, groups, clones.get(submission));
      const own = work.filter(
        (file) =>
          found.entries.some((entry) => entry === owners.get(file)) || startsWith(file, submission.name),
      );
      for (const file of own) claimed.add(file);
      const { notes, holds } = remarksOnIgnored(own);
      return [submission, { ...found, notes, holds: [...(found.holds ?? []), ...holds] }];
    }),
  );
  const present = new Set([...identities.values()].flatMap(({ entries }) => entries));
  const missing = roster.filter((entry) => !present.has(entry));
  const taken = new Set(submissions.map(({ name }) => name));
  const clues = cluesIn(identities, roster);
  const named = new Set<string>();
  const absent = missing.map((entry): AbsentStudent => {
    const isOwn = (file: string): boolean =>
      owners.get(file) === undefined
        ? !claimed.has(file) && mentions(stemOf(file), entry, UNREADABLE_WORK.test(file))
        : owners.get(file) === entry;
    const files = strays.filter(isOwn);
    for (const file of files) named.add(file);
    const evidence =
      files.length > 0
        ? unreadable(files)
        : (evidenceFor(entry, clues, missing) ??
          evidenceInGradebook(entry, submissions) ??
          sharedWork(entry, identities));
    return {
      name: taken.has(entry.id) ? `${entry.id} (${entry.name ?? 'absent'})` : entry.id,
      identity: { students: [personOf(entry)], keys: entry.keys, entries: [entry], notes: [] },
      ...(evidence === undefined ? {} : { evidence }),
    };
  });
  const unclaimed = work.filter((file) => !claimed.has(file) && !named.has(file));
  const doubt = roster.length === 0 ? undefined : doubtOf(identities, groups, missing);
  const ownerless = [
    ...withoutOwner(identities, missing),
    ...unclaimed.map((name) => ({
      name,
      adviceFor: ({ id }: RosterEntry) => adviceOnPart(stemOf(name), id),
    })),
  ];
  return {
    identities,
    absent: [...(doubt === undefined ? withOwnerless(absent, ownerless) : absent), ...rowsFor(unclaimed)],
    ...(doubt === undefined ? {} : { doubt }),
  };
}

function hasUnlistedId({ platform }: Submission): boolean {
  return downloadOf(platform).hasUnlistedIds === true;
}

const NO_STRAYS: readonly string[] = [];

function stemOf(file: string): string {
  return file.replace(/(\.(tar|ts))?\.\w+$/i, '');
}

function startsWith(file: string, name: string): boolean {
  return file.startsWith(name) && /^[-_. ]/.test(file.slice(name.length));
}

function unreadable(files: readonly string[]): Hold {
  const names = files.map((file) => show(file)).join(', ');
  const doubt = hold(
    'unreadable',
    msg`Only TypeScript files, Go files and zip or tar archives can be graded. This student handed in ${names}.`,
  );
  return aboutUploads(doubt, files);
}

/** An unreadable file from an unknown student gets its own row, so the teacher sees it. */
function rowsFor(files: readonly string[]): AbsentStudent[] {
  return [...new Set(files.map(stemOf))].map((name) => ({
    name,
    identity: { students: [], keys: new Set([plainKey(name)]), entries: [], notes: [] },
    evidence: unreadable(files.filter((file) => stemOf(file) === name)),
  }));
}

/** A submission that may belong to an apparently absent student. */
interface Clue {
  readonly submission: Submission;
  /** The student whose id is on the submission. It is set only if the submission wasn't matched to that student. */
  readonly sender: RosterEntry | undefined;
  readonly isUnmatched: boolean;
  /** The submission's students who are only in a further list. The first list may have them under another id. */
  readonly added: readonly RosterEntry[];
}

function cluesIn(identities: ReadonlyMap<Submission, Identity>, roster: Roster): Clue[] {
  return [...identities].flatMap(([submission, { entries }]) => {
    const isUnmatched = entries.length === 0;
    const ids = submission.students.map(({ id }) => id);
    // Moodle numbers groups and students separately, so don't look up a group's id as if it were a student's.
    const hasStudentId = isUnmatched || downloadOf(submission.platform).namesUploader;
    const sender = hasStudentId ? findInRoster(roster, ids) : undefined;
    const isOutsider = sender !== undefined && !entries.includes(sender);
    const added = entries.filter(({ onlyIn }) => onlyIn !== undefined);
    return isUnmatched || isOutsider || added.length > 0 ? [{ submission, sender, isUnmatched, added }] : [];
  });
}

/** A hold names at most this many submissions that may be the student's. */
const MAX_CLUES = 3;

function evidenceFor(entry: RosterEntry, clues: readonly Clue[], missing: Roster): Hold | undefined {
  const own = clues.filter(
    ({ submission, sender, isUnmatched, added }) =>
      sender === entry ||
      (isUnmatched && mayBeOf(submission, entry)) ||
      added.some((other) => mayBeSame(other, entry)),
  );
  // Namesakes are offered each other's work too, so that the teacher can tell them apart in one step.
  const texts = own.slice(0, MAX_CLUES).map((clue) => adviceOn(clue, entry));
  if (texts.length > 0)
    return aboutUploads(
      hold('unclear-owner', joinTexts(texts, ' ')),
      own.map(({ submission }) => submission.name),
    );
  const mates = entry.group === undefined ? [] : missing.filter(({ group }) => group === entry.group);
  return [entry, ...mates].map(evidenceInList).find((evidence) => evidence !== undefined);
}

/** Says how the teacher can settle whether a submission is this student's. */
function adviceOn({ submission, sender, isUnmatched, added }: Clue, entry: RosterEntry): Text {
  const name = show(submission.exportName ?? submission.name);
  if (sender === entry && !isUnmatched)
    return msg`${name} has this student's id, but the class list puts them in another group. Check the groups.`;
  // If the platform gave the id, renaming the submission changes nothing.
  const hasOtherId = sender !== entry && !hasUnlistedId(submission);
  const namesake = hasOtherId ? submission.students.find((person) => hasName(entry, person)) : undefined;
  if (namesake === undefined) {
    const advice = adviceOnOwner(submission, added, entry);
    return msg`${name} may be this student's work, but the class list doesn't confirm it. ${advice}`;
  }
  return msg`${name} may be this student's work, but it came from ${show(namesake.email ?? namesake.id)}. If it's
        theirs, put that id or email on their line of the class list.`;
}

function mayBeOf({ platform, students, handin }: Submission, entry: RosterEntry): boolean {
  const names = students.length === 0 ? [handin.name] : students.flatMap(namesOf);
  return mentions(names.join(' '), entry, platform === undefined);
}

/** Two students may hand in one file with both of their ids in its name. */
function sharedWork(entry: RosterEntry, identities: ReadonlyMap<Submission, Identity>): Hold | undefined {
  const [shared] =
    [...identities].find(
      ([{ students, handin }, { entries }]) =>
        students.length === 0 &&
        isNamedIn(handin.name, entry) &&
        entries.every(({ name }) => name === undefined || name !== entry.name),
    ) ?? [];
  if (shared === undefined) return undefined;
  return hold(
    'unclear-owner',
    msg`${show(shared.name)} names this student too. If it's group work, add the group to the class list.`,
  );
}

/** A submission or a file whose student is unknown. */
interface Ownerless {
  readonly name: string;
  /** The step that gives it to this student. */
  readonly adviceFor: (entry: RosterEntry) => Text;
}

/** Lists the submissions whose student neither a platform nor their name identifies. */
function withoutOwner(identities: ReadonlyMap<Submission, Identity>, missing: Roster): Ownerless[] {
  const hasUnlinked = missing.some(({ github }) => github === undefined);
  return [...identities].flatMap(([submission, { entries }]) => {
    // GitHub Classroom's list of grades has a line for each account, even if no student has claimed the account.
    const isAccount = ({ onlyIn, id, github }: RosterEntry): boolean =>
      hasUnlinked && onlyIn !== undefined && id.toLowerCase() === github;
    const isAnonymous = submission.students.length === 0 || hasUnlistedId(submission);
    const isOpen =
      isAnonymous && entries.every(isAccount) && !missing.some((entry) => mayBeOf(submission, entry));
    const adviceFor = (entry: RosterEntry): Text => adviceOnOwner(submission, entries, entry);
    return isOpen ? [{ name: submission.exportName ?? submission.name, adviceFor }] : [];
  });
}

/**
 * Holds back the students who may own these submissions. If enough students have no GitHub account in a list that has
 * accounts, the submissions are taken to be theirs.
 */
function withOwnerless(
  absent: readonly AbsentStudent[],
  all: readonly Ownerless[],
): readonly AbsentStudent[] {
  const [first] = all;
  if (first === undefined) return absent;
  const names = all.map(({ name }) => name);
  const unlinked = absent.filter(({ identity }) => identity.entries[0]?.github === undefined);
  const candidates = new Set(unlinked.length >= names.length ? unlinked : absent);
  const some = `${names
    .slice(0, 3)
    .map((name) => show(name))
    .join(', ')}${names.length > 3 ? ' …' : ''}`;
  return absent.map((one) => {
    const [entry] = one.identity.entries;
    if (entry === undefined || !candidates.has(one)) return one;
    const evidence = hold(
      'unclear-owner',
      msg`No student was found for ${some}, so this student may have handed in after all. Look at
          ${show(first.name)}. ${first.adviceFor(entry)} If it's nobody's, move it out of the class's folder.`,
    );
    return { evidence: aboutUploads(evidence, [first.name]), ...one };
  });
}

/** Returns the reason why the matching is too unreliable to give absent students 0 points, if it is. */
function doubtOf(
  identities: ReadonlyMap<Submission, Identity>,
  known: Groups,
  missing: Roster,
): Text | undefined {
  const all = [...identities];
  const namesOfSome = (some: typeof all): string =>
    `${some
      .slice(0, 3)
      .map(([{ exportName, name }]) => show(exportName ?? name))
      .join(', ')}${some.length > 3 ? ' …' : ''}`;
  const unknown = all.filter(([, { entries }]) => entries.length === 0);
  if (unknown.length * 2 > all.length)
    return msg`${unknown.length} of ${all.length} submissions match nobody on the roster
          (${namesOfSome(unknown)}). Check that it's the roster of this class. Canvas hides names while an
          assignment is anonymous.`;
  const isGroupWork = all.some(([submission]) => known.membersOf(submission).length > 0);
  const groups = all.filter(
    ([submission, { entries }]) =>
      known.membersOf(submission).length === 0 && isOfUnknownGroup(submission, entries),
  );
  // A submission that is named after a student isn't group work. That student is flagged for review separately.
  const isOfStudent = (submission: Submission): boolean => {
    const title = sortedWords(submission.students[0]?.name ?? submission.name);
    return missing.some(({ name }) => name !== undefined && sortedWords(name) === title);
  };
  const unlisted = [
    ...(isGroupWork ? unknown.filter(([submission]) => !isOfStudent(submission)) : []),
    ...groups.filter(([, { entries }]) => entries[0]?.group !== undefined),
  ];
  if (unlisted.length > 0)
    return msg`The class list has no group for ${namesOfSome(unlisted)}. A group may have been renamed, or its
          members may have moved. Correct the groups in the class list.`;
  if (groups.length === 0) return undefined;
  return msg`Some Canvas submissions come from groups (${namesOfSome(groups)}), but no list names their members.
        Export the group set from Canvas and add it to grading.yaml as \`groups\` under \`roster\`.`;
}

function sortedWords(name: string): string {
  return wordsOf(name).sort().join(' ');
}

/** True if the work has one student's id, but another name, which is then a group's. */
function isOfUnknownGroup(
  { platform, students: [person] }: Submission,
  entries: readonly RosterEntry[],
): boolean {
  const [only, ...others] = entries;
  if (!downloadOf(platform).namesUploader || only?.name === undefined || others.length > 0) return false;
  if (person?.name === undefined) return false;
  const title = compactName(person.name);
  return !wordsOf(only.name).some((word) => title.includes(word));
}

/** Lists the other submissions of the same students. */
export function othersOf(identity: Identity, all: ReadonlyMap<Submission, Identity>): string[] {
  return [...all].flatMap(([{ name }, other]) =>
    other !== identity && other.entries.some((entry) => identity.entries.includes(entry)) ? [name] : [],
  );
}

function identify(
  submission: Submission,
  roster: Roster,
  find: PersonFinder,
  groups: Groups,
  clone: readonly RosterEntry[] = [],
): Identity {
  const people = submission.students.length > 0 ? submission.students : [{ id: submission.handin.name }];
  const group = clone.length > 0 ? clone : groups.membersOf(submission);
  if (group.length > 0) {
    const { namesUploader } = downloadOf(submission.platform);
    const sender = namesUploader ? findInRoster(roster, [people[0]?.id ?? '']) : undefined;
    if (sender === undefined || group.includes(sender)) {
      const identity = identityOf(submission, people, group.map(personOf), group, []);
      const compared = sender ? compareIds(submission, group) : compareRepository(submission, clone);
      return withComparedId(identity, compared);
    }
    const who = sender.name ?? sender.id;
    const doubt = hold(
      'unclear-owner',
      msg`${who} handed this in, but the class list has them outside the group.`,
    );
    // Leave out the uploader's id, so that --student and overrides don't select this row by it.
    const keys = new Set(group.flatMap((entry) => [...entry.keys]));
    return { students: group.map(personOf), entries: group, notes: [], holds: [doubt], keys };
  }
  const holds: Hold[] = [];
  const found = people.map((person) => {
    const entry = submission.students.length === 0 ? ownerOfName(person.id, roster) : find(person);
    if (entry === undefined || !isContradicted(submission, person, entry)) return [person, entry] as const;
    holds.push(
      hold(
        'unclear-owner',
        msg`${person.name ?? ''} has the same id as ${entry.name ?? entry.id}. If this is a group, add a
            "Group" column to the roster.`,
      ),
    );
    return [person, undefined] as const;
  });
  const entries = found.flatMap(([, entry]) => entry ?? []);
  const students =
    submission.students.length > 0 || entries.length > 0
      ? found.map(([person, entry]) => (entry === undefined ? person : personOf(entry)))
      : [];
  const identity = identityOf(submission, people, students, entries, holds);
  // A group on Moodle has a number of its own, so the ids can be compared only here.
  return withComparedId(identity, compareIds(submission, entries));
}

function withComparedId(identity: Identity, comparedId: ComparedId | undefined): Identity {
  if (comparedId === undefined) return identity;
  return { ...identity, comparedId, holds: [...(identity.holds ?? []), ...doubtOnLine(comparedId)] };
}

/** Finds people whose ids aren't in any list. The ids still show that two submissions come from different students. */
function nameFinder(roster: Roster, people: readonly Person[]): PersonFinder {
  const ownerOf = ({ name = '' }: Person): RosterEntry | undefined => ownerOfWords(name, roster);
  const owners = people.map((one) => [one.id, ownerOf(one)] as const);
  return (person) => {
    const entry = ownerOf(person);
    const hasOnlyName = sortedWords(person.name ?? '') === sortedWords(entry?.name ?? '');
    const hasRival = owners.some(([id, owner]) => owner === entry && id !== person.id);
    return hasOnlyName && hasRival ? undefined : entry;
  };
}

function identityOf(
  { name }: Submission,
  people: readonly Person[],
  students: readonly Person[],
  entries: readonly RosterEntry[],
  holds: readonly Hold[],
): Identity {
  const keys = [name, ...people.flatMap(namesOf)].map((key) => plainKey(key));
  return {
    students,
    entries,
    notes: [],
    holds,
    keys: new Set([...keys, ...entries.flatMap((entry) => [...entry.keys])]),
  };
}

/** A platform may give groups ids too, so the name has to match as well as the id. */
function isContradicted({ platform }: Submission, person: Person, entry: RosterEntry): boolean {
  if (!downloadOf(platform).numbersGroups || person.name === undefined || entry.name === undefined)
    return false;
  const own = new Set([...wordsOf(entry.name), ...wordsOf(entry.id)]);
  return !wordsOf(person.name).some((word) => own.has(word));
}

/** Suggests students whose name or id shares a word with an unknown name. */
export function suggestStudents(typed: string, identities: Iterable<Pick<Identity, 'students'>>): Text {
  const words = new Set(wordsOf(typed).filter((word) => word.length > 1));
  const people = [...identities].flatMap(({ students }) => students);
  const alike = people
    .filter(({ id, name = '', email = '' }) =>
      wordsOf(`${id} ${name} ${email.replace(/@.*/, '')}`).some((word) => words.has(word)),
    )
    .map(({ id, name }) => (name === undefined ? id : `${name} (${id})`));
  if (alike.length === 0) return '';
  return msg` Did you mean ${eitherOf(alike.slice(0, 3))}?`;
}

function namesOf({ id, name, email }: Person): string[] {
  return [id, email, name].flatMap((text) => (text === undefined || text === '' ? [] : [text]));
}

/** Strips a roster entry down to id, name and email. */
export function personOf({ id, name, email }: RosterEntry): Person {
  return { id, ...(name === undefined ? {} : { name }), ...(email === undefined ? {} : { email }) };
}
