import { plainHeader } from '../../formats/tables.ts';

/*
 * Column headers used by Canvas, Moodle, Blackboard, Brightspace, Gradescope, Classroom 50 and
 * teachers' own lists. Moodle translates its worksheet, so we read that by position.
 * If a file has several headers from one list, the first in the list is used. Case and punctuation
 * don't matter: `Handed in`, `handedIn` and `handed_in` are the same.
 */

/** Splits a comma-separated list of headers. */
function headers(text: string): readonly string[] {
  return text.split(',').map((header) => header.trim());
}

/** The headers of columns that identify a student. */
export const ID = headers(`
  id, student id, org defined id, identifier, id number, sid, sis user id, sis login id, sis id,
  username, usernames, canvas user id,
  user id, login id, roster identifier, github username, github id, integration id, student number,
  student no, roll number, roll no, registration number, matriculation number, matrikelnummer, login, net id,
  github, github account, github handle, 学号
`);
export const EMAIL = headers('email, email address, e-mail, mail, e-mail-adresse, 邮箱');
export const NAME = headers('name, student, full name, student name, 姓名');
export const FIRST = headers('first name, given name, given names, vorname');
export const LAST = headers('last name, surname, family name, nachname');
export const HANDED_IN = headers(`
  handed in, handed in at, submitted at, submitted on, submission time, submission timestamp,
  submission date, last modified (submission), last modified, datetime
`);
/** These columns hold a number of days or the student's own due date. */
export const EXTRA_DAYS = headers(`
  extra days, extension, extension days, late days granted, extended due date
`);
/** A list may have a column for days and another for dates. */
export const EXTENDED_TO = headers('extended due date, extended to, extended until, new due date');
/** Moodle writes each student's own due date here, if the assignment has user or group overrides. */
export const DUE_DATE = headers('due date, deadline, fälligkeitsdatum, date limite, 截止日期, 到期日期');
/** The extra days that a student has for every assignment. */
export const STANDING = headers('standing days, standing extra days, standing extension');
export const SECTION = headers('section, sections, section name');
export const GROUP = headers(`
  group, group name, team, team name, groups, gruppe, grupo, groupe, grup, gruppo, groep, grupp
`);
/** In Gradescope's scores, this column shows how late a submission is. */
export const LATENESS = headers('lateness (h:m:s)');
/** Gradescope's download names each folder after this number. */
export const SUBMISSION_ID = headers('submission id');
/** Classroom 50's "Download scores" has one line for a group, with all its members in this column. */
export const MEMBERS = headers('usernames');
export const ROLE = headers('role');
/** Moodle also puts the end of an extension in this column. */
export const STATUS = headers('status, submission status, submitted, estado, statut, estat, stato, 状态');
/** Repository names end with this account. */
export const GITHUB = headers('github username, github, github account, github handle, username, usernames');
export const REPOSITORY = headers('student repository name, student repository url, review, review url');
/** In Classroom 50, teammates have the same tag. */
export const SUBMISSION_TAG = headers('submission tag, release');

/** All known roster headers. We use them to distinguish the header line from a title above it. */
export const ROSTER_HEADERS = [
  ID,
  EMAIL,
  NAME,
  FIRST,
  LAST,
  HANDED_IN,
  EXTRA_DAYS,
  EXTENDED_TO,
  DUE_DATE,
  STANDING,
  SECTION,
  GROUP,
  ROLE,
  STATUS,
  REPOSITORY,
  SUBMISSION_TAG,
].flat();

/** Returns the file's spelling of the first of these headers that it has. */
export function headerFor(own: readonly string[], usual: readonly string[]): string | undefined {
  const plain = own.map(plainHeader);
  const at = usual.map((name) => plain.indexOf(plainHeader(name))).find((i) => i !== -1);
  return at === undefined ? undefined : own[at];
}
