import { readdirSync, renameSync, rmSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { beforeEach, describe, expect, test } from 'vitest';
import type { GradingConfig, SubmissionResult } from '../src/index.ts';
import { ToyClass } from './helpers.ts';

const LATE = { due: '2020-10-01 23:59:00', zone: 'UTC' };

let toy: ToyClass;
let config: Partial<GradingConfig>;
beforeEach(() => {
  toy = new ToyClass();
  config = { roster: { file: 'roster.csv' } };
});

async function rows(): Promise<SubmissionResult[]> {
  return (await toy.grade({ config: { accept: { missing: ['002', 'ml'] }, ...config } })).results.submissions;
}

/** Each student's points, or `held`. */
async function points(): Promise<Record<string, number | 'held'>> {
  return Object.fromEntries(
    (await rows()).flatMap((row) =>
      (row.students ?? [{ id: row.name }]).map(({ id }) => [
        id,
        row.holds === undefined ? row.points : 'held',
      ]),
    ),
  );
}

/** Returns what the advice to a student has in the places of the pattern's groups. */
async function adviceTo(id: string, pattern: RegExp): Promise<string[]> {
  const text = String((await rows()).find(({ name }) => name === id)?.holds?.[0]?.text ?? '');
  expect(text).toMatch(pattern);
  return pattern.exec(text)?.slice(1) ?? [];
}

function rename(from: string, to: string): void {
  renameSync(toy.in(`class/${from}`), toy.in(`class/${to}`));
}

test.each([
  ["a namesake's", 'Alex Smith'],
  ["a nickname's", 'Lexi'],
])('the new name for %s folder from Brightspace settles its owner, and keeps its time', async (_, person) => {
  config = { ...config, late: LATE };
  toy.write('roster.csv', 'OrgDefinedId,Name\n#001,Jane Doe\n#002,Alex Smith\n#003,Alex Smith\n');
  toy.handIn('class/5001-88 - Jane Doe - Oct 1, 2020 1159 AM');
  const folder = `5002-88 - ${person} - Oct 2, 2020 1201 AM`;
  toy.handIn(`class/${folder}`);
  const [name = ''] = await adviceTo('003', /rename it to "(.*?)"/);
  rename(folder, name);
  expect(await points()).toEqual({ '001': 15, '002': 0, '003': 13.5 });

  // The next download is unpacked over the renamed folder.
  toy.handIn(`class/${folder}`);
  expect(await points()).toEqual({ '001': 15, '002': 0, '003': 13.5 });
  toy.write(`class/${folder}/toy.ts`, '// Other code.');
  expect(Object.values(await points())).toContain('held');
});

describe('among clones', () => {
  beforeEach(() => {
    toy.write(
      'roster.csv',
      'identifier,github_username,name\nal1,alex,Al Ames\nal2,big-alex,Al Ames\nml,,\n',
    );
    for (const account of ['alex', 'big-alex']) toy.handIn(`class/lab-${account}`);
  });

  test('a time that is listed under the name in the results counts for its student', async () => {
    config = { roster: { file: ['roster.csv', 'times.csv'] }, late: LATE };
    toy.write('times.csv', 'id,handed in\nal1,2020-10-01 10:00\n');
    const held = (await rows()).filter(({ holds }) => holds?.[0]?.reason === 'no-time');
    expect(held.map(({ name }) => name)).toEqual(['lab-big-alex']);
    toy.write('times.csv', 'id,handed in\nal1,2020-10-01 10:00\nlab-big-alex,2020-10-02 10:00\n');
    expect(await points()).toEqual({ al1: 15, al2: 13.5, ml: 0 });
  });

  test("a line with another person's name adds that person", async () => {
    config = { roster: { file: ['roster.csv', 'more.csv'] } };
    toy.write('more.csv', 'id,name\nml_2,Mo Lund\n');
    toy.handIn('class/ml_2');
    expect(await points()).toEqual({ al1: 15, al2: 15, ml: 0, ml_2: 15 });
  });

  test.each([['lab-meimei/toy.ts'], ['lab-ml/toy.ts'], ['meimei_toy.ts'], ['lab-meimei.ts']])(
    'the advice on the name of %s settles its owner',
    async (path) => {
      toy.write(`class/${path}`);
      const [from = '', to = ''] = await adviceTo('ml', /replace "(.*?)" with "(.*?)" in its name/);
      const [item = ''] = path.split('/');
      rename(item, item.replace(from, to));
      expect(await points()).toEqual({ al1: 15, al2: 15, ml: 15 });
    },
  );

  test('an account that only the list of grades has is settled by a column "login"', async () => {
    config = { roster: { file: ['roster.csv', 'grades.csv'] } };
    toy.write('grades.csv', 'github_username,student_repository_name\nmeimei,lab-meimei\n');
    toy.handIn('class/lab-meimei');
    const [id] = await adviceTo('ml', /put "(.*?)" on their line of the class list, in a column "login"/);
    toy.write('roster.csv', `identifier,github_username,login\nal1,alex,\nal2,big-alex,\nml,,${id}\n`);
    expect(await points()).toEqual({ al1: 15, al2: 15, ml: 15 });
  });
});

describe('on Canvas', () => {
  const FILES = ['amesann_101_1_toy.ts', 'bergbo_102_2_toy.ts'];
  beforeEach(() => void toy.write('roster.csv', 'id,name\n101,Ann Ames\n102,Bo Berg\n'));
  const zipOf = (names: readonly string[]): Buffer =>
    Buffer.from(zipSync(Object.fromEntries(names.map((name) => [name, strToU8('')]))));

  test('two uploads of a student are several submissions, until one is gone', async () => {
    for (const file of FILES) toy.write(`class/${file}`);
    toy.write('class/amesann_101_9_toy.zip', zipOf(['toy.ts']));
    expect((await rows())[0]?.holds?.map(({ reason }) => reason)).toEqual(['several-submissions']);
    rmSync(toy.in('class/amesann_101_1_toy.ts'));
    expect(await points()).toEqual({ 101: 15, 102: 15 });
  });

  test.each(['class', 'class/submissions'])(
    "a download stops the class until it's unpacked into %s",
    async (to) => {
      toy.write('class/submissions.zip', zipOf(FILES));
      await expect(rows()).rejects.toThrow(
        /submissions\.zip is a whole class exported from Canvas\. Grade that zip/,
      );
      for (const file of FILES) toy.write(`${to}/${file}`);
      expect(readdirSync(toy.in('class'))).toContain('submissions.zip');
      expect(await points()).toEqual({ 101: 15, 102: 15 });
    },
  );

  test("a newer download next to the old one's files stops the class too", async () => {
    toy.write('class/amesann_101_1_toy.ts');
    toy.write('class/submissions.zip', zipOf(FILES));
    await expect(rows()).rejects.toThrow('Grade that zip');
    expect((await toy.grade({ paths: ['class/submissions.zip'] })).results.submissions).toHaveLength(2);
  });
});
