import * as fc from 'fast-check';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { create } from 'tar';
import { describe, expect, test } from 'vitest';
import { makeLab } from '../../grader/test/helpers.ts';
import { finishWrites } from '../src/commands/course/journal.ts';
import { planUpdate, type Update } from '../src/commands/course/merge.ts';
import { readPrevious } from '../src/commands/course/previous.ts';
import { SITE_WORKFLOW_PATH } from '../src/commands/course/texts.ts';
import { marked } from '../src/commands/course/values.ts';
import { COURSE_STARTER, editedStarter, starterFiles } from '../src/labs/starter.ts';
import { makeFolder, writeFiles } from './run-cli.ts';

const BASE = 'title\n\npoints: 14\n\nsteps\n';
const NEXT = BASE.replace('14', '20');
const folder = makeFolder();

function update(theirs: string | Buffer, before = BASE, after = NEXT, into = folder): Update {
  writeFileSync(join(into, 'a.md'), theirs);
  return planUpdate(into, new Map([['a.md', before]]), new Map([['a.md', after]]));
}

describe('an update of a file that the teacher has edited', () => {
  test('has both their edit and our change', () => {
    const { writes, merged } = update(`${BASE}\nour rules\n`);
    expect(String(writes.get('a.md'))).toBe(`${NEXT}\nour rules\n`);
    expect(merged).toEqual(['a.md']);
  });

  test('keeps their line ends and their encoding', () => {
    const saved = (text: string): Buffer =>
      Buffer.from(`${text}Prüfung\n`.replaceAll('\n', '\r\n'), 'latin1');
    expect(update(saved(BASE)).writes.get('a.md')).toEqual(saved(NEXT));
  });

  test('keeps their line if both changed it, shows both versions beside it, and has our other changes', () => {
    const later = NEXT.replace('steps', 'more steps');
    const { writes, conflicts } = update(BASE.replace('14', '10'), BASE, later);
    expect([...writes.keys()]).toEqual(['a.md', 'a.md.conflict']);
    expect(String(writes.get('a.md'))).toBe(later.replace('20', '10'));
    expect(conflicts.get('a.md')).toBe('<<<<<<< yours\npoints: 10\n=======\npoints: 20\n>>>>>>> Lockstep');
  });

  test('sets the points between markers in rows that they reworded, unless they changed those points', () => {
    const table = (points: number): string =>
      `| A | ${marked('A', points)} |\n| B | ${marked('B', points)} |\n`;
    const { writes, conflicts } = update(table(1).replace('A', 'A, alone'), table(1), table(20));
    expect([String(writes.get('a.md')), conflicts.size]).toEqual([table(20).replace('A', 'A, alone'), 0]);
    expect(update(table(7), table(1), table(20)).conflicts.size).toBe(1);
  });

  test('adds markers next to their edit', () => {
    const edited = (text: string): string => text.replace('points', 'theirs\npoints');
    const after = BASE.replace('14', marked('A', 14));
    expect(String(update(edited(BASE), BASE, after).writes.get('a.md'))).toBe(edited(after));
  });

  test('never adds a second due date silently', () => {
    const before = '|---|---|\n| paper | Raft |\n| time | long |\n';
    const after = before.replace('| paper', `| due | ${marked('due', '2026-10-09')} |\n$&`);
    const beside = before.replace('| paper | Raft', '| due | Friday |\n| paper | ours');
    expect(update(beside, before, after).conflicts.size).toBe(1);
    expect(update(`${before}| Due | Friday |\n`, before, after).misstated).toMatchObject([
      { theirs: '| Due | Friday |' },
    ]);
  });

  test('changes both the file and its open conflict', () => {
    const theirs = BASE.replace('14', '10');
    const both = String(update(theirs).writes.get('a.md.conflict'));
    const own = makeFolder({ 'a.md.conflict': both });
    const { writes, conflicts } = update(theirs, NEXT, NEXT.replace('steps', 'more steps'), own);
    expect(conflicts.size).toBe(1);
    expect([writes.get('a.md'), writes.get('a.md.conflict')].map(String)).toEqual(
      [theirs, both].map((text) => text.replace('steps', 'more steps')),
    );
  });

  test('names points that differ from the settings, and markers that are left', () => {
    const ours = '## Part B (20 points)';
    const theirs = ours.replace('20', '15');
    expect(update(theirs, ours, ours).misstated).toEqual([{ path: 'a.md', theirs, ours }]);
    expect(update(`<<<<<<< yours\n${BASE}`, BASE, BASE).conflicts.size).toBe(1);
  });

  test("doesn't bring back a deleted file, or replace their file with a new one of ours", () => {
    const after = new Map([['a.md', NEXT]]);
    expect(planUpdate(makeFolder(), new Map([['a.md', BASE]]), after).writes.size).toBe(0);
    const { writes } = planUpdate(makeFolder({ 'a.md': 'theirs' }), new Map(), after);
    expect([...writes.keys()]).toEqual(['a.md.conflict']);
  });

  test('never loses a line that they wrote', async () => {
    const lines = (...words: string[]): fc.Arbitrary<string> =>
      fc.array(fc.constantFrom('a', 'b', 'c', '', ...words), { maxLength: 12 }).map((all) => all.join('\n'));
    const theirLines = (text: string): string[] => text.match(/theirs \d/g) ?? [];
    const property = fc.property(
      lines('theirs 1', 'theirs 2'),
      lines(),
      lines('new'),
      (theirs, before, after) => {
        const written =
          update(theirs, before, after).writes.get('a.md') ?? readFileSync(join(folder, 'a.md'));
        expect(theirLines(String(written))).toEqual(theirLines(theirs));
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});

test.each([
  [`place('${SITE_WORKFLOW_PATH}')`, []],
  ['a release without that workflow', [SITE_WORKFLOW_PATH]],
])(
  'a course without originals, whose program has "%s", gets only the files that it never had',
  async (program, added) => {
    const cwd = makeFolder({ 'package/labs/toy/README.md': BASE, 'package/main.mjs': program });
    const course = makeFolder({ 'lockstep/.keep': '', 'labs/.keep': '', 'work/toy/toy.ts': '' });
    await create({ cwd, file: join(course, 'lockstep/lockstep-students-1.tgz') }, ['package']);
    const { texts } = await readPrevious(course, [makeLab([])]);
    const after = new Map(
      ['README.md', 'labs/toy/README.md', SITE_WORKFLOW_PATH].map((path) => [path, NEXT]),
    );
    expect([...planUpdate(course, texts, after).writes.keys()]).toEqual(added);
  },
);

test("the starter is the teacher's once it has been edited in a course", () => {
  const lab = { ...makeLab([]), folder: makeFolder({ 'starter/toy.ts': 'ours\n' }) };
  const course = makeFolder({ 'work/toy/toy.ts': 'theirs\n', 'work/toy/.lockstep-api/index.ts': '' });
  expect(editedStarter(course, lab), 'outside a course').toBeUndefined();
  writeFiles(course, { 'lockstep/.keep': '', 'labs/.keep': '' });
  expect(editedStarter(course, lab)).toEqual({ 'toy.ts': 'theirs\n' });
  writeFiles(course, { 'work/toy/toy.ts': 'ours\r\n' });
  expect(editedStarter(course, lab)).toBeUndefined();
  writeFiles(lab.folder, { [COURSE_STARTER]: '{ "toy.ts": "theirs" }' });
  expect(starterFiles({}, lab)).toEqual({ 'toy.ts': 'theirs' });
});

test("finishing an interrupted update removes its temporary files, but not the teacher's", () => {
  const course = makeFolder({
    'lockstep/unfinished-update.json': JSON.stringify([{ path: 'work/a.ts', after: 'whole' }]),
    'work/.unfinished-123-abc': 'wh',
    'work/notes.1.part': 'mine',
  });
  finishWrites(course);
  expect(readdirSync(join(course, 'work')).sort()).toEqual(['a.ts', 'notes.1.part']);
});

test('a starter gains our newer files, but not those that the teacher has deleted', () => {
  const folder = makeFolder({ 'starter/toy.ts': 'new', 'starter/rpc.ts': '', 'starter/more.ts': 'more' });
  const [lab, first] = [
    { ...makeLab([]), folder },
    { 'toy.ts': 'old', 'rpc.ts': '' },
  ];
  const course = makeFolder({ 'lockstep/.keep': '', 'labs/.keep': '', 'work/toy/toy.ts': 'old' });
  expect(editedStarter(course, lab, first)).toEqual({ 'toy.ts': 'old', 'more.ts': 'more' });
  writeFiles(course, { 'work/toy/rpc.ts': '' });
  expect(editedStarter(course, lab, first), 'our earlier starter is no edit').toBeUndefined();
});
