import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { personFinder, type KnownPerson } from '../src/read/lists/find-people.ts';
import { readClassLists } from '../src/read/lists/class-lists.ts';
import { readRoster, type Roster } from '../src/read/lists/roster.ts';
import { exportResults, matchClass, type Submission } from '../src/index.ts';
import { ToyClass } from './helpers.ts';
import { inEnglish } from './in-english.ts';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('101', '102', '107');
});

function found(list: string, ...people: KnownPerson[]): (string | undefined)[] {
  const find = personFinder(readRoster(toy.write('list.csv', list)).roster, people);
  return people.map((person) => find(person)?.id);
}

/** @param names each student's name, by id. */
function downloadOf(
  platform: NonNullable<Submission['platform']>,
  names: Record<string, string>,
): Submission[] {
  return Object.entries(names).map(([id, name]) => ({
    name: id,
    handin: { name: id, path: toy.in(id) },
    students: [{ id, name }],
    platform,
  }));
}

describe('an entry with the same name', () => {
  const name = 'Eva Lin';

  test.each<[string, string, KnownPerson]>([
    ['number', 'id,name\n107,Eva Lin', { id: '101', name }],
    ['login', 'id,name\nelin2,Eva Lin', { id: 'elin', name }],
    ['address', 'email,name\nelin2@x.edu,Eva Lin', { id: '101', email: 'elin@x.edu', name }],
    ['participant number', 'Identifier,Full name\nParticipant 7,Eva Lin', { id: '3', name }],
    ['login than the earlier list', 'id,name\nelin2,Eva Lin', { id: '101', name, aliases: ['elin'] }],
  ])('is somebody else if it has another %s', (_, list, person) => {
    expect(found(list, person)).toEqual([undefined]);
  });

  test.each<[string, string, KnownPerson]>([
    ['the person has only a name', 'id,name\n107,Eva Lin', { id: name, name }],
    ['one has a number and the other a login', 'id,name\nelin,Eva Lin', { id: '101', name }],
    ['the addresses have other domains', 'id,name,email\n107,Eva Lin,e@x.edu', { id: 'e@home.org', name }],
    ['an earlier list links their ids', 'id,name\n107,Eva Lin', { id: '101', name, aliases: ['107'] }],
  ])('is the same student if %s', (_, list, person) => {
    expect(found(list, person)).toEqual([expect.any(String)]);
  });

  test('is the same student if the whole class is numbered differently', () => {
    const people = [
      { id: '1', name },
      { id: '2', name: 'Bo Berg' },
    ];
    expect(found('id,name\n11,Eva Lin\n12,Bo Berg\n13,Ann Ames', ...people)).toEqual(['11', '12']);
  });

  test('is somebody else in another section, even if two names occur in both', () => {
    const ours = ['王伟', '李娜', 'A', 'B', 'C'].map((one, i) => ({ id: `${i + 1}`, name: one }));
    const theirs = 'id,name\n11,王伟\n12,李娜\n13,D\n14,E\n15,F';
    expect(found(theirs, ...ours).filter(Boolean)).toEqual([]);
  });

  test('is somebody else if the other students are linked by ids from an earlier list', () => {
    const people = [
      { id: '101', name, aliases: ['elin'] },
      { id: '102', name: 'Bo Berg', aliases: ['bo'] },
    ];
    expect(found('id,name\nelin2,Eva Lin\nbo,Bo Berg', ...people)).toEqual([undefined, 'bo']);
  });

  test('is told from a listed namesake by an id from an earlier list', () => {
    const people = [
      { id: '101', name, aliases: ['elin'] },
      { id: '107', name, aliases: ['elin2'] },
    ];
    expect(found('id,name\nelin2,Eva Lin\nelin,Eva Lin', ...people)).toEqual(['elin', 'elin2']);
  });

  test('belongs to nobody if two students fit it', () => {
    const people = ['a@x.edu', 'b@x.edu'].map((id) => ({ id, name }));
    expect(found('id,name\n107,Eva Lin', ...people)).toEqual([undefined, undefined]);
  });

  test('belongs only to the student who has its id', () => {
    const people = ['a@x.edu', '107'].map((id) => ({ id, name }));
    expect(found('id,name\n107,Eva Lin', ...people)).toEqual([undefined, '107']);
  });

  test('is never taken for anybody else if the two lists share a student', async () => {
    const student = fc.record({
      name: fc.constantFrom('Eva Lin', 'Bo Berg', 'Ann Ames'),
      isListed: fc.boolean(),
      isGraded: fc.boolean(),
    });
    const property = fc.property(fc.array(student, { maxLength: 8 }), (drawn) => {
      const all = [{ name, isListed: true, isGraded: true }, ...drawn].map((one, i) => ({
        ...one,
        id: `${i + 1}`,
      }));
      const lines = all.filter(({ isListed }) => isListed).map((one) => `${one.id},${one.name}`);
      const graded = all.filter(({ isGraded }) => isGraded);
      expect(found(['id,name', ...lines].join('\n'), ...graded)).toEqual(
        graded.map(({ id, isListed }) => (isListed ? id : undefined)),
      );
    });
    await fc.assert(property, { seed: 1 });
  });
});

describe('an address in one list, and a login in the other', () => {
  const at = (login: string, name: string, domain = 'x.edu'): KnownPerson => ({
    id: `${login}@${domain}`,
    name,
  });
  const [eva, bo] = [at('elin', 'Eva Lin'), at('bberg', 'Bo Berg')];

  test("keep namesakes apart if the others' addresses begin with their logins", () => {
    expect(found('id,name\nelin2,Eva Lin\nbberg,Bo Berg', eva, bo)).toEqual([undefined, 'bberg']);
    const logins = [eva, bo].map((one) => ({ ...one, id: one.id.replace(/@.*/, '') }));
    expect(found('email,name\nelin2@x.edu,Eva Lin\nbberg@x.edu,Bo Berg', ...logins)).toEqual([
      undefined,
      'bberg@x.edu',
    ]);
  });

  test('keep them apart if there is nobody else to go by', () => {
    expect(found('id,name\nelin2,Eva Lin', eva)).toEqual([undefined]);
  });

  test('show which of two listed namesakes is meant', () => {
    const list = 'id,name\nelin2,Eva Lin\nelin,Eva Lin\nbberg,Bo Berg';
    expect(found(list, eva, at('elin2', 'Eva Lin'), bo)).toEqual(['elin', 'elin2', 'bberg']);
  });

  test("aren't compared if the class's addresses have another form, or the address is private", () => {
    const list = 'id,name\nelin,Eva Lin\nbberg,Bo Berg';
    expect(found(list, at('eva.lin', 'Eva Lin'), at('bo.berg', 'Bo Berg'))).toEqual(['elin', 'bberg']);
    expect(found(list, at('sunny', 'Eva Lin', 'home.org'), bo)).toEqual(['elin', 'bberg']);
  });
});

test.each(['Gradescope', 'Moodle', 'Canvas'] as const)(
  "work from %s doesn't count for a namesake on the roster",
  (platform) => {
    const submissions = downloadOf(platform, { 101: '王伟', 102: '李娜' });
    const { roster } = readRoster(toy.write('list.csv', 'id,name\n107,王伟\n102,李娜\n'));
    const { identities } = matchClass(submissions, roster);
    expect([...identities.values()].map(({ entries }) => entries.map(({ id }) => id))).toEqual([[], ['102']]);
  },
);

test.each([
  ['Gradescope', 'it came from "1"'],
  ['Moodle', 'it came from "1"'],
  ['Brightspace', "If it's theirs"],
] as const)(
  'if two students from %s have the name of one on the roster, she needs review',
  (platform, advice) => {
    const { roster } = readRoster(toy.write('list.csv', 'id,name\nelin,Eva Lin\n'));
    const { identities, absent } = matchClass(downloadOf(platform, { 1: 'Eva Lin', 7: 'Eva Lin' }), roster);
    expect([...identities.values()].flatMap(({ entries }) => entries)).toEqual([]);
    expect(inEnglish(absent[0]?.evidence?.text)).toContain(advice);
  },
);

test('the email that the review asks for settles whose work on Gradescope it is', () => {
  const submissions = downloadOf('Gradescope', { 1: 'Eva Lin', 7: 'Eva Lin' }).map((one) => ({
    ...one,
    students: [{ id: `e${one.name}@x.edu`, email: `e${one.name}@x.edu`, name: 'Eva Lin' }],
  }));
  const matchWith = (list: string) => matchClass(submissions, readRoster(toy.write('list.csv', list)).roster);
  expect(inEnglish(matchWith('id,name\n101,Eva Lin\n').absent[0]?.evidence?.text)).toContain(
    'it came from "e1@x.edu"',
  );
  const { identities, absent } = matchWith('id,name,email\n101,Eva Lin,e1@x.edu\n');
  expect([...identities.values()].map(({ entries }) => entries.map(({ id }) => id))).toEqual([['101'], []]);
  expect(absent).toEqual([]);
});

test("a student's id in the name of a Brightspace folder settles whose work it is", () => {
  const { roster } = readRoster(toy.write('list.csv', 'id,name\nelin,Eva Lin\n'));
  const { identities } = matchClass(downloadOf('Brightspace', { 1: 'Eva Lin elin', 7: 'Eva Lin' }), roster);
  expect([...identities.values()].map(({ entries }) => entries.length)).toEqual([1, 0]);
});

describe("Gradescope's scores without ids, after a gradebook without emails", () => {
  function rosterWith(...lines: string[]): Roster {
    toy.write('book.csv', 'id,name\n101,"Lin, Eva"\n');
    toy.write('scores.csv', ['Name,SID,Email,Status', ...lines].join('\n'));
    const roster = { file: ['book.csv', 'scores.csv'] };
    return readClassLists({ version: 'lockstep-grading/1', roster }, toy.in('.')).roster;
  }

  test("don't add a student a second time", () => {
    expect(rosterWith('Eva Lin,,a@x.edu,Graded')).toMatchObject([{ id: '101', email: 'a@x.edu' }]);
  });

  test('leave a student for review, and not at 0, if two lines have her name', () => {
    const roster = rosterWith('Eva Lin,,a@x.edu,Graded', 'Eva Lin,,b@x.edu,Graded');
    const download = downloadOf('Gradescope', { 'a@x.edu': 'Eva Lin', 'b@x.edu': 'Eva Lin' });
    expect(inEnglish(matchClass(download, roster).absent)).toMatchObject([
      { name: '101', evidence: { text: expect.stringContaining("may be this student's work") as string } },
    ]);
  });
});

test("one student's export finds her by name in a gradebook that numbers the class differently", async () => {
  toy.write('all.csv', 'id,name\n101,Eva Lin\n102,Bo Berg\n107,Ann Ames\n');
  const { results } = await toy.grade({ config: { roster: { file: 'all.csv' } } });
  const { changes = [] } = exportResults('canvas', {
    outOf: 15,
    results: { ...results, submissions: results.submissions.filter(({ name }) => name === '101') },
    wholeClass: results,
    isExcerpt: true,
    roster: toy.write('book.csv', 'Student,ID,Section,Toy (1)\nEva Lin,1,L1,\nBo Berg,2,L1,\n'),
    env: {},
  });
  expect(changes.map(({ student }) => student)).toEqual(['Eva Lin']);
});

test("an export's list of changes tells namesakes apart", async () => {
  const roster = toy.write(
    'book.csv',
    'Student,ID,Section,Toy (1)\nEva Lin,101,L1,\nBo Berg,102,L1,\nEva Lin,107,L1,\n',
  );
  const { results } = await toy.grade({ config: { roster: { file: 'book.csv' } } });
  const { changes = [] } = exportResults('canvas', { outOf: 15, results, roster, env: {} });
  expect(changes.map(({ student }) => student)).toEqual(['Eva Lin (101)', 'Bo Berg', 'Eva Lin (107)']);
});

test('an extension for a name that two students have asks for an id', async () => {
  toy.write('all.csv', 'id,name\n101,Eva Lin\n102,Bo Berg\n107,Eva Lin\n');
  toy.write('times.csv', 'name,extra days\nEva Lin,3\n');
  await expect(toy.grade({ config: { roster: { file: ['all.csv', 'times.csv'] } } })).rejects.toThrow(
    'several students are called "Eva Lin". Use one of their ids: 101, 107.',
  );
});

describe.each([
  ['canvas', 'Student,ID,Section,Toy (1)', (id: string, name: string) => `${name},${id},L1,`],
  [
    'moodle',
    'Identifier,Full name,Grade,Maximum grade',
    (id: string, name: string) => `Participant ${id},${name},,20`,
  ],
  [
    'blackboard',
    'Name,Username,Toy [Total Pts: 20 Score] |7',
    (id: string, name: string) => `${name},${id},`,
  ],
  ['brightspace', 'OrgDefinedId,Name,Toy Points Grade', (id: string, name: string) => `#${id},${name},`],
] as const)("an export into one section's gradebook for %s", (format, header, lineOf) => {
  async function exported(ids: readonly string[]) {
    toy.write('all.csv', 'id,name\n101,Eva Lin\n102,Bo Berg\n107,Eva Lin\n');
    const { results } = await toy.grade({ config: { roster: { file: 'all.csv' } } });
    const submissions = results.submissions
      .filter(({ name }) => ids.includes(name))
      .map((row) => ({ ...row, possible: 20, points: Number(row.name) - 100 }));
    const roster = toy.write(
      'section.csv',
      [header, lineOf('107', 'Eva Lin'), lineOf('102', 'Bo Berg')].join('\n'),
    );
    const { changes = [], notes } = exportResults(format, {
      outOf: 20,
      results: { ...results, submissions },
      roster,
      env: {},
    });
    return { points: changes.map(({ student, after }) => `${student} ${after}`), notes: notes.join('\n') };
  }

  test("doesn't give a student the points of her namesake, and says who is left out", async () => {
    const { points, notes } = await exported(['101', '102']);
    expect(points).toEqual(['Bo Berg 2']);
    expect(notes).toContain('get no points there: Eva Lin (101).');
  });

  test('gives her her own points if both are graded', async () => {
    expect((await exported(['101', '102', '107'])).points).toEqual(['Eva Lin 7', 'Bo Berg 2']);
  });
});

test('a time for a student who has left the roster stops the grader, which says what to do', async () => {
  toy.write('all.csv', 'id,login\n102,bo\n107,elin2\n');
  toy.write('times.csv', 'id,handed in\nelin,2026-10-03 10:00\n');
  await expect(toy.grade({ config: { roster: { file: ['all.csv', 'times.csv'] } } })).rejects.toThrow(
    /"elin" isn't in the class list, and no submission has that id.*has left the class, remove the line/,
  );
});
