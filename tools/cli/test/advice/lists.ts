/* The stops for mistakes in the class list, the times, the extensions and the overrides. */
import { truncateSync } from 'node:fs';
import { canvasJson, onMoodle, worksheet } from './platforms.ts';
import {
  add,
  asTeam,
  bytes,
  CLASS,
  DUE,
  edit,
  flags,
  move,
  namesakes,
  own,
  PUNCTUAL,
  remove,
  set,
  slip,
  withoutAssignments,
  withTwoLabs,
  zipOf,
  type Step,
  type Stop,
} from './steps.ts';

const ROSTER = { 'roster.csv': CLASS['roster.csv'] ?? '' };
const IN_GBK = bytes('roster.csv', Buffer.from('id,name\nann,\xc0\xee\xe6\xc3\nbob,Bo Berg\n', 'latin1'));
const ON_CANVAS = [remove('a.csv'), own('roster: { file: a.json }')];
const WITH_SECTIONS = { 'roster.csv': 'id,section\nann,Monday\nbob,Friday\n' };

/** The assignment has a further list. */
const further = (text: string): Step => [{ 'c.csv': text }, own('roster: { file: [a.csv, c.csv] }')];
/** The term has a further list. */
const forTheTerm = (text: string): Step => [{ 'c.csv': text }, set('roster: { file: [roster.csv, c.csv] }')];
const groups = (text: string): Step => [{ 'groups.csv': text }, set('roster: { groups: groups.csv }')];
const toAssignment = [set('roster: { file: roster.csv }'), own('roster: { file: [a.csv, c.csv] }')];

/** A stop for a line of a further list, in which the teacher corrects one value. */
function inList(says: string, text: string, wrong: string, right: string | RegExp): Stop {
  return [says, [WITH_SECTIONS, further(text)], edit('c.csv', wrong, right)];
}

/** A stop for lines of the overrides, in which the teacher corrects one value. */
function inOverrides(says: string, lines: string, wrong: string, right: string | RegExp): Stop {
  const header = 'student,test,points,reason,bonus,scope\n';
  return [says, { 'appeals.csv': header + lines }, edit('appeals.csv', wrong, right)];
}

/** Files that aren't readable tables. */
export const IN_FILES: readonly Stop[] = [
  slip("opens a quote that isn't closed", 'roster.csv', 'Bo Berg', '"Bo Berg'),
  slip('has another separator than the header', 'roster.csv', 'bob,Bo', 'bob;Bo'),
  [
    'has more cells than the header',
    edit('roster.csv', 'Bo Berg', 'Berg, Bo'),
    edit('roster.csv', 'Berg, Bo', '"Berg, Bo"'),
  ],
  ['Give all lines the same columns', edit('roster.csv', 'bob,Bo Berg', 'name,id\nBo Berg,bob'), ROSTER],
  ['save it as "CSV UTF-8"', bytes('roster.csv', zipOf({ 'sheet.xml': '' })), ROSTER],
  ['The setting belongs in grading.yaml', IN_GBK, set('encoding: gbk')],
  ['There is no file', remove('roster.csv'), ROSTER],
  ['cannot be read', [remove('roster.csv'), { 'roster.csv/x': '' }], [remove('roster.csv'), ROSTER]],
  ['256 MiB', (teacher) => truncateSync(teacher.in('roster.csv'), 257 * 2 ** 20), ROSTER],
  [
    'A new list of times and extensions begins with',
    own('roster: { file: [a.csv, c.csv] }'),
    (teacher) => teacher.write({ 'c.csv': teacher.copy(/begins with "(.*?)"/) }),
  ],
  [
    'A new list of overrides begins with',
    remove('appeals.csv'),
    (teacher) => teacher.write({ 'appeals.csv': teacher.copy(/begins with "(.*?)"/) }),
  ],
  ["isn't complete JSON", [ON_CANVAS, { 'a.json': canvasJson().slice(0, 50) }], { 'a.json': canvasJson() }],
  [
    "isn't Canvas's list of submissions",
    [ON_CANVAS, { 'a.json': '{"status":"unauthenticated"}' }],
    { 'a.json': canvasJson() },
  ],
  [
    'has the submissions of several assignments',
    [ON_CANVAS, { 'a.json': canvasJson([7, 8]) }],
    { 'a.json': canvasJson() },
  ],
];

/** Mistakes in the class list, and in lists of times, extensions, sections and groups. */
export const IN_LISTS: readonly Stop[] = [
  ['has no students under its header', { 'roster.csv': 'id,name\n' }, ROSTER],
  [
    'under roster: columns: id',
    edit('roster.csv', 'id,', 'Kennung,'),
    set('roster: { columns: { id: Kennung } }'),
  ],
  [
    'has no column "Kenung"',
    [edit('roster.csv', 'id,', 'Kennung,'), set('roster: { columns: { id: Kenung } }')],
    edit('grading.yaml', 'Kenung', 'Kennung'),
  ],
  slip('Export the list again', 'roster.csv', 'bob,', '1.2E+11,'),
  slip('have the same id, "ann"', 'roster.csv', 'bob,Bo', 'ann,Bo'),
  slip('write times as 2026-10-01 23:59:00', 'a.csv', PUNCTUAL, 'last night'),
  inList('"two" isn\'t a number of extra days', 'id,extra days\nbob,two', 'two', '2'),
  [
    "an extension can't be in hours",
    [further('id,hours\nbob,48'), set('roster: { columns: { extraDays: hours } }')],
    [{ 'c.csv': 'id,extra days\nbob,2' }, set('roster: { columns: null }')],
  ],
  inList('ends before the due date', 'id,extra days\nbob,2019-10-09', '2019', '2020'),
  inList("If it's mistyped, correct it", 'id,extra days\nbbo,2', 'bbo', 'bob'),
  inList('Keep only one.', 'id,extra days\nbob,2\nbob,3', '\nbob,3', ''),
  inList('rename it to "extra days"', 'id,SlipDays\nbob,2', 'SlipDays', /rename it to "(.*?)"/),
  inList('the column "lykkäys"', 'id,lykkäys\nbob,2', 'lykkäys', /rename it to "(.*?)"/),
  inList("Remove the lines that don't apply", 'id,extra days,for\nann,1,\nbob,2,lab3b', '\nbob,2,lab3b', ''),
  inList('"soon" isn\'t a clear date', 'section,due\nFriday,soon', 'soon', '2020-10-02 23:59'),
  inList('has two due dates', 'section,extra days\nFriday,1\nFriday,2', '\nFriday,2', ''),
  inList('is due before the class', 'section,due\nFriday,2020-09-02 12:00', '09', '10'),
  inList('"Fridai"', 'section,extra days\nFridai,1', 'Fridai', 'Friday'),
  [
    "the grader doesn't read the column",
    further('id,extra days,approved\nbob,2,yes'),
    set(/ignoreColumns.*/),
  ],
  ["Add the student's id", further('id,name,extra days\n,Bo Berg,2'), edit('c.csv', ',Bo', 'bob,Bo')],
  [
    'but Bo Berg has the id bob',
    further('id,name,extra days\nann,Bo Berg,2'),
    edit('c.csv', 'ann', /has the id (\w+)/),
  ],
  [
    'several students are called "Eva Lin"',
    [namesakes, further('name,extra days\nEva Lin,2')],
    edit('c.csv', 'Eva Lin', /their ids: (\w+)/),
  ],
  [
    'Keep only one. The other is in',
    [edit('a.csv', /,\n$/, ',9\n'), further('id,extra days\nbob,2')],
    edit('c.csv', 'bob,2', ''),
  ],
  ['"all" isn\'t a number of extra days', forTheTerm('id,standing days\nbob,all'), edit('c.csv', 'all', '2')],
  ["Move it to a list under the assignment's own", forTheTerm('id,extra days\nbob,2'), toAssignment],
  [
    "Move it to a list under the assignment's own",
    [WITH_SECTIONS, forTheTerm('section,due\nFriday,2020-10-02 12:00')],
    toAssignment,
  ],
  [
    "Move it to a list under the term's",
    further('id,standing days\nbob,2'),
    [own('roster: { file: a.csv }'), set('roster: { file: [roster.csv, c.csv] }')],
  ],
  [
    'is the worksheet of one assignment',
    [onMoodle(), set('roster: { file: a.csv }'), own('roster: null')],
    [set('roster: null'), own('roster: { file: a.csv }')],
  ],
  [
    'Set "due" under "late"',
    [withoutAssignments('roster: { file: [roster.csv, c.csv] }'), { 'c.csv': 'id,extra days\nbob,2' }],
    set(`late: { ${DUE}, penaltyPerDay: 0 }`),
  ],
  [
    'is in two groups (red and blue)',
    [asTeam, add('roster.csv', 'ann,Ann Ames,blue')],
    edit('roster.csv', 'ann,Ann Ames,blue\n', ''),
  ],
  [
    'Use one of their ids',
    [namesakes, groups('name,group\nEva Lin,red\n')],
    edit('groups.csv', 'Eva Lin', /their ids: (\w+)/),
  ],
  [
    'Did you mean Bo Berg (bob)?',
    groups('id,name,group\nbbo,Bo Berg,red\n'),
    edit('groups.csv', 'bbo', /\((\w+)\)\?/),
  ],
  [
    'Give each assignment its own list',
    [add('appeals.csv', 'bob,total,7,appeal'), set('overrides: appeals.csv', 'assignments', 'lab3b')],
    set('overrides: appeals-b.csv', 'assignments', 'lab3b'),
  ],
  [
    'Give each file of settings its own list',
    [
      add('appeals.csv', 'bob,total,7,appeal'),
      { 'kv.yaml': 'version: lockstep-grading/1\nlabs: { kv: {} }\noverrides: appeals.csv' },
    ],
    edit('kv.yaml', 'appeals', 'kv-appeals'),
  ],
  [
    'under "assignments: NAME: roster: file"',
    { 'Lab 3A extensions.csv': 'id,extra days\nann,2\n' },
    own('roster: { file: [a.csv, Lab 3A extensions.csv] }'),
  ],
  [
    'Otherwise, move it to another folder',
    { 'overrides.xlsx': 'PK' },
    move('overrides.xlsx', 'old/overrides.xlsx'),
  ],
  [
    'have other ids in the class list',
    [onMoodle(), { 'a.csv': worksheet({ first: 21 }) }],
    { 'a.csv': worksheet() },
  ],
];

/** Mistakes in the overrides. */
export const IN_OVERRIDES: readonly Stop[] = [
  slip('has no column "reason"', 'appeals.csv', ',reason', ',because of'),
  inOverrides('an override needs a student', ',total,7,appeal', ',total', 'bob,total'),
  inOverrides('an override needs a reason', 'bob,total,7', '7', '7,appeal'),
  inOverrides('write a point instead, and add a reason', 'bob,total,7,5', '7,5', '7.5,appeal'),
  inOverrides(
    'there is already an override',
    'bob,total,7,appeal\nbob,total,8,again',
    'bob,total,7,appeal\n',
    '',
  ),
  inOverrides('the scope is "him"', 'bob,total,7,appeal,,him', 'him', /must be "(\w+)"/),
  inOverrides('the bonus is "sure"', 'bob,total,7,appeal,sure', 'sure', /must be "(\w+)"/),
  inOverrides('"7 of 0" is not a number', 'bob,total,7 of 0,appeal', 'of 0', 'of 10'),
  inOverrides('"seven" is not a number', 'bob,total,seven,appeal', 'seven', '7'),
  inOverrides('"+2" has a sign', 'bob,total,+2,appeal', '+2', '9'),
  inOverrides('write "yes" in a column "bonus"', 'bob,total,11,appeal', 'appeal', 'appeal,yes'),
  inOverrides('who is not in the class', 'bbo,total,7,appeal', 'bbo', 'bob'),
  inOverrides(
    'which is not a test or lab',
    'bob,raft/A/reelection,1,appeal',
    'raft/A/reelection',
    /Try ([^, ]+)/,
  ),
  [
    'which matches several students',
    [namesakes, add('appeals.csv', 'Eva Lin,total,7,appeal')],
    edit('appeals.csv', 'Eva Lin', /their ids: (\w+)/),
  ],
  [
    'are for the same submission. Keep one',
    add('appeals.csv', 'bob,total,7,appeal', 'Bo Berg,total,8,again'),
    edit('appeals.csv', 'bob,total,7,appeal\n', ''),
  ],
  [
    'several labs have "style"',
    [
      withTwoLabs('labs: { raft: { manual: { style: 1 } }, kv: { manual: { style: 1 } } }'),
      add('appeals.csv', 'ann,style,1', 'ann,kv/style,1', 'bob,raft/style,1', 'bob,kv/style,1'),
    ],
    edit('appeals.csv', 'style', 'raft/style'),
  ],
  [
    'Write the lab\'s id instead of "total"',
    [withTwoLabs(), add('appeals.csv', 'bob,total,7,appeal'), flags('--lab raft')],
    edit('appeals.csv', 'total', 'raft'),
  ],
];
