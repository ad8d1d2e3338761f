import { truncateSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { makeTgz, makeZip } from '../../../test-harness/runner/test/submission/make-archive.ts';
import { readExportNames } from '../src/platforms/export-names.ts';
import { findSubmissions, type Submission } from '../src/index.ts';
import { makeLab, makeTest, ScriptedEngine, ToyClass } from './helpers.ts';
import { inEnglish } from './in-english.ts';

const LAB = makeLab([makeTest('toy/A/one', 10)]);
const ENTRY = { name: 'toy.ts', content: 'export default 1;' };

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

const put = (path: string, content?: string | Buffer): string => toy.write(`class/${path}`, content);

const engine = new ScriptedEngine([LAB], () => 'pass');

async function find(): Promise<readonly Submission[]> {
  return (await findSubmissions(engine, [toy.in('class')], [LAB], [LAB])).submissions;
}

/** The files that each submission would be graded on, or its problem. */
async function contents(): Promise<Record<string, string[] | string>> {
  const found: Record<string, string[] | string> = {};
  for (const { name, handin, problem } of await find()) {
    const read = await engine.readSubmission(handin);
    found[name] = inEnglish(problem ?? (read.ok ? [...read.sources.files.keys()] : read.message));
  }
  return found;
}

describe('platform file names', () => {
  const [canvas, moodle] = [{ platform: 'Canvas' }, { platform: 'Moodle' }];
  const jane = { ...moodle, id: '55', person: 'Jane Doe' };
  const imitation = 'x_111_assignsubmission_file_toy.ts';

  test.each([
    [
      'doejane_12345_67890_toy.zip',
      { ...canvas, id: '12345', person: 'doejane', upload: '67890', file: 'toy.zip' },
    ],
    [
      'doejane_LATE_12345_67890_toy-2.tar.gz',
      { ...canvas, id: '12345', person: 'doejane', upload: '67890', isLate: true, file: 'toy-2.tar.gz' },
    ],
    [
      'müllerfrançois_7_8_my_own_name.ts',
      { ...canvas, id: '7', person: 'müllerfrançois', upload: '8', file: 'my_own_name.ts' },
    ],
    ['LATE_anon_aB3xY_5_toy.ts', { ...canvas, id: 'aB3xY', isLate: true, file: 'toy.ts' }],
    ['Jane Doe_55_assignsubmission_file_', jane],
    ['Jane Doe_55_assignsubmission_file_toy.zip', { ...jane, file: 'toy.zip' }],
    ['Jane_Doe_55_assignsubmission_file_toy.ts', { ...jane, person: 'Jane_Doe', file: 'toy.ts' }],
    [
      'Default group_assignsubmission_file_toy.ts',
      { ...moodle, id: 'Default group', person: 'Default group', file: 'toy.ts' },
    ],
    ['submission_98765', { platform: 'Gradescope', id: '98765' }],
    ['ann.zip', undefined],
    ['lab_2_solution.zip', undefined],
  ])('%s', (name, expected) => {
    expect(readExportNames([name]).get(name)).toEqual(expected);
  });

  const mallory = { id: '222', person: 'mallory' };
  test.each([
    [`mallory_222_5_${imitation}`, { ...canvas, ...mallory, file: imitation }],
    ['mallory_222_5_x_111_7_toy.ts', { ...canvas, ...mallory, file: 'x_111_7_toy.ts' }],
    ['mallory_222_5_LATE_111_7_toy.ts', { ...canvas, ...mallory, file: 'LATE_111_7_toy.ts' }],
    ['mallory_LATE_222_5_x_111_7_toy.ts', { ...canvas, ...mallory, isLate: true, file: 'x_111_7_toy.ts' }],
    // Canvas erases a name without letters, and keeps a name made of digits.
    ['_222_5_x_111_7_toy.ts', { ...canvas, id: '222', file: 'x_111_7_toy.ts' }],
    ['111_222_5_toy.ts', { ...canvas, id: '222', person: '111', file: 'toy.ts' }],
    ['mal_lory_222_5_toy.ts', { ...canvas, id: '222', person: 'mal_lory', file: 'toy.ts' }],
    ['anon_aB3xY_5_x_111_7_toy.ts', { ...canvas, id: 'aB3xY', file: 'x_111_7_toy.ts' }],
    ['mallory_222_5_x\n_111_7_toy.ts', { ...canvas, ...mallory, file: 'x\n_111_7_toy.ts' }],
    [`mallory_222_assignsubmission_file_${imitation}`, { ...moodle, ...mallory, file: imitation }],
    ['mallory_222_assignsubmission_file_1_2_toy.ts', { ...moodle, ...mallory, file: '1_2_toy.ts' }],
    ['mallory_222_assignsubmission_other_1_2_toy.ts', { ...moodle, ...mallory, file: '1_2_toy.ts' }],
    [`mallory_222_assignsubmission_file_\n${imitation}`, { ...moodle, ...mallory, file: `\n${imitation}` }],
    ['No group_assignsubmission_file_1_2_toy.ts', { id: 'No group', file: '1_2_toy.ts' }],
    ['mal_lory_222_assignsubmission_file_x_111_assignsubmission_file_', { id: '222', person: 'mal_lory' }],
  ])('end before the part that the student chose: %j', (name, expected) => {
    expect(readExportNames([name]).get(name)).toMatchObject(expected);
  });

  test('are parsed with the one format that fits them all', () => {
    const odd = 'anon_b_222_5_toy.ts';
    expect(readExportNames([odd, 'doejane_111_4_toy.ts']).get(odd)).toMatchObject({ id: '222' });
    // A display name that imitates Moodle, in a folder from Canvas.
    const worse = 'x_111_assignsubmission_file_y_222_5_toy.ts';
    expect(readExportNames([worse, 'doejane_111_4_toy.ts']).get(worse)).toMatchObject({ id: '222' });
  });

  test('are parsed one by one if a folder mixes platforms', () => {
    const names = [
      'Jane_1_assignsubmission_file_x_2_3_toy.ts',
      'Jo_3_assignsubmission_file_toy.ts',
      'doejane_2_4_toy.ts',
    ];
    expect([...readExportNames(names).values()]).toMatchObject([
      { platform: 'Moodle', id: '1' },
      { platform: 'Moodle', id: '3' },
      { platform: 'Canvas', id: '2' },
    ]);
  });
});

describe('a folder from Canvas', () => {
  test('has one submission per student id', async () => {
    put('doejane_12345_1_toy.zip', makeZip([ENTRY]));
    put('roejohn_LATE_77_2_solution-1.tgz', makeTgz([{ ...ENTRY, name: 'lab/toy.ts' }]));
    put('notes.txt', 'from the teacher');
    expect(await contents()).toEqual({ '12345': ['toy.ts'], '77': ['toy.ts'] });
    expect(await find()).toMatchObject([
      { students: [{ id: '12345', name: 'doejane' }] },
      { students: [{ id: '77', name: 'roejohn' }], isMarkedLate: true },
    ]);
  });

  test("groups each student's single files", async () => {
    put('doejane_5_1_toy-3.ts', 'a');
    put('doejane_5_2_log.ts', 'b');
    put('doejane_5_3_report.pdf', 'c');
    expect(await contents()).toEqual({ '5': ['log.ts', 'toy.ts'] });
  });

  test('does not choose among several archives of one student', async () => {
    put('doejane_5_1_toy.zip', makeZip([ENTRY]));
    put('doejane_5_2_other.zip', makeZip([ENTRY]));
    expect(await contents()).toEqual({
      '5':
        'This student has more than one submission: "doejane_5_1_toy.zip", "doejane_5_2_other.zip". ' +
        'Delete all but the right one.',
    });
  });
});

/** The second student names a file to imitate the first student's. */
describe.each([
  ['Canvas', (file: string) => `doejane_111_1_${file}`, (file: string) => `mallory_222_2_${file}`],
  [
    'Moodle',
    (file: string) => `Jane Doe_111_assignsubmission_file_${file}`,
    (file: string) => `Mallory_222_assignsubmission_file_${file}`,
  ],
])('no student is lost from a %s export', (_, jane, mallory) => {
  test.each(['x_111_assignsubmission_file_toy.ts', 'x_111_1_toy.ts', jane('toy.ts'), 'toy.ts_111_9_toy.ts'])(
    'whose file is called %s',
    async (file) => {
      put(jane('toy.ts'), 'of Jane');
      put(mallory(file), 'of Mallory');
      expect(await contents()).toEqual({ '111': ['toy.ts'], '222': [file] });
    },
  );

  test("if an archive's name imitates another student's", async () => {
    put(jane('toy.ts'), 'of Jane');
    put(mallory(jane('toy.zip')), makeZip([ENTRY]));
    expect(await contents()).toEqual({ '111': ['toy.ts'], '222': ['toy.ts'] });
  });

  test('if none of their files can be graded', async () => {
    put(jane('toy.pdf'));
    put(jane('toy.js'));
    expect(await contents()).toEqual({
      '111':
        'Only TypeScript files, Go files and zip or tar archives can be graded. This student handed in ' +
        `"${jane('toy.js')}", "${jane('toy.pdf')}".`,
    });
  });

  test('if their id appears with another name', async () => {
    put(jane('toy.ts'), 'of Jane');
    put(jane('toy.json').replace(/^\D+/, 'x_'), '{}');
    const found = await contents();
    expect(Object.keys(found)).toEqual(['111']);
    expect(found['111']).toMatch(/^These files have the same id but different names: .*x_111_.*toy.json/);
  });
});

describe('files of one student', () => {
  test('conflict if they have the same name, and neither is chosen', async () => {
    put('doejane_5_1_toy.ts', 'a');
    put('doejane_5_2_toy-1.ts', 'b');
    expect(await contents()).toEqual({
      '5':
        'This student has more than one "toy.ts": "doejane_5_1_toy.ts", "doejane_5_2_toy-1.ts". ' +
        'Delete all but the right one.',
    });
  });

  test('make the submission late when one of them is', async () => {
    put('doejane_5_1_toy.ts', 'a');
    put('doejane_LATE_5_2_log.ts', 'b');
    expect(await find()).toMatchObject([{ name: '5', isMarkedLate: true }]);
  });

  test('are not mixed with those of a student with the same number on another platform', async () => {
    put('doejane_5_1_toy.ts', 'a');
    put('Jane Doe_5_assignsubmission_file_toy.ts', 'b');
    const names = (await find()).map(({ name }) => name.split('/').at(-1));
    expect(new Set(names)).toEqual(
      new Set(['Jane Doe_5_assignsubmission_file_toy.ts', 'doejane_5_1_toy.ts']),
    );
  });

  test("count even if the student's name begins with a dot", async () => {
    put('.Jane_5_assignsubmission_file_toy.ts', 'a');
    put('._.Jane_5_assignsubmission_file_toy.ts', 'a shadow');
    expect(await contents()).toEqual({ '5': ['toy.ts'] });
  });
});

describe('a folder from Moodle', () => {
  test('has a folder for each student, with files or with an archive in it', async () => {
    put('Jane Doe_55_assignsubmission_file_/toy.ts');
    put('Øre Å_56_assignsubmission_file/work.zip', makeZip([ENTRY]));
    put('Jo_57_assignsubmission_file_toy.ts');
    expect(await contents()).toEqual({ '55': ['toy.ts'], '56': ['toy.ts'], '57': ['toy.ts'] });
  });
});

describe('a folder from Gradescope', () => {
  test('takes students and times from its metadata file', async () => {
    put('submission_1/toy.ts');
    put('submission_2/toy.ts');
    put('submission_3/toy.ts');
    put(
      'submission_metadata.yml',
      `---
submission_1:
  :submitters:
  - :name: Jane Doe
    :sid: '0042'
    :email: jane@example.edu
  :created_at: 2026-02-03 22:15:00.000000000 Z
submission_2:
  :submitters:
  - {:name: Ann, :email: ann@example.edu}
  - {:name: Bob, :sid: 43}
`,
    );
    expect(await find()).toMatchObject([
      {
        name: '0042',
        students: [{ id: '0042', name: 'Jane Doe', email: 'jane@example.edu' }],
        handedInAt: '2026-02-03T22:15:00.000Z',
      },
      { name: '3', students: [{ id: '3' }] },
      { name: 'ann@example.edu+43' },
    ]);
  });

  test("is refused if the metadata file isn't UTF-8, because its students and times would be lost", async () => {
    put('submission_1/toy.ts');
    put('submission_metadata.yml', Buffer.from('submission_1:\n  :submitters:\n  - :name: Zoë\n', 'latin1'));
    await expect(find()).rejects.toThrow("submission_metadata.yml, line 3, isn't valid UTF-8");
  });

  test('is graded even if the metadata file is damaged', async () => {
    put('submission_1/toy.ts');
    put('submission_metadata.yml', 'a: [');
    expect(await contents()).toEqual({ '1': ['toy.ts'] });
  });
});

test("a stray byte in Blackboard's receipt costs nothing, and garbles no name", async () => {
  for (const [id, name] of [
    ['ann', 'Ann Li'],
    ['zoe', 'Zoë Berg'],
  ]) {
    const receipt = `Name: ${name} (${id})\nAssignment: Lab\nDate Submitted: 2026-10-01 10:00:00\n\nGrüße`;
    put(`Lab_${id}_attempt_2026-10-01-10-00-00.txt`, Buffer.from(receipt, 'latin1'));
    put(`Lab_${id}_attempt_2026-10-01-10-00-00_toy.ts`);
  }
  expect((await find()).map(({ students }) => students)).toEqual([
    [{ id: 'ann', name: 'Ann Li' }],
    [{ id: 'zoe' }],
  ]);
});

describe("one student's huge or odd file doesn't stop the class:", () => {
  /** The file ends with a hole, which takes no room. */
  const putHuge = (path: string, start = ''): void => truncateSync(put(path, start), 2 ** 31 + 1);

  test('a receipt', async () => {
    putHuge('Lab_ann_attempt_2026-10-01-10-00-00.txt', 'Name: Ann Li (ann)\n\n');
    put('Lab_ann_attempt_2026-10-01-10-00-00_toy.ts');
    expect((await find()).map(({ students }) => students)).toEqual([[{ id: 'ann', name: 'Ann Li' }]]);
  });

  test('a source file or a zip', async () => {
    put('ann/toy.ts');
    putHuge('bob.ts');
    putHuge('cy.zip');
    expect(await contents()).toEqual({ ann: ['toy.ts'], bob: [], cy: 'The archive is larger than 128 MiB.' });
  });

  test.each(['<', '<style'])('typed text that repeats %s', async (tag) => {
    put('Ann Li_55_assignsubmission_file/toy.ts');
    put('Ann Li_55_assignsubmission_onlinetext/onlinetext.html', `See ${tag.repeat(1e6 / tag.length)}`);
    expect(inEnglish((await find())[0]?.notes)).toEqual([expect.stringContaining('Typed text was ignored')]);
  });
});

describe('other folders', () => {
  test('may hold folders and archives, whatever they are called', async () => {
    put('ann/toy.ts');
    put('bob.zip', makeZip([ENTRY]));
    put('éva 😀.tar.gz', makeTgz([{ name: 'éva/toy.ts' }]));
    put('__MACOSX/x.ts');
    expect(await contents()).toEqual({ ann: ['toy.ts'], bob: ['toy.ts'], 'éva 😀': ['toy.ts'] });
  });

  test('keep an archive and a folder with the same name apart', async () => {
    put('ann/toy.ts');
    put('ann.zip', makeZip([ENTRY]));
    const names = (await find()).map(({ name }) => name.split('/').at(-1));
    expect([...names].sort((a, b) => ((a ?? '') < (b ?? '') ? -1 : 1))).toEqual(['ann', 'ann.zip']);
  });

  test('may hold single files, which are grouped by their prefix', async () => {
    put('2100_Zhang/toy.ts');
    put('2101_Li_Toy.ts', "import './log';");
    put('2101_Li_log.ts');
    put('wang.ts');
    put('hidden.ts', 'export default definePart({});');
    put('grades.json');
    expect(await contents()).toEqual({
      '2100_Zhang': ['toy.ts'],
      '2101_Li': ['log.ts', 'toy.ts'],
      wang: ['toy.ts'],
    });
  });
});

test("a single file is graded with its imports and the student's other files", async () => {
  const alone = async (path: string): Promise<unknown> => {
    const { submissions } = await findSubmissions(engine, [toy.in(`class/${path}`)], [LAB], [LAB]);
    return submissions.map(({ name, handin, isNamedAlone }) => [
      name,
      [...(handin.files ?? [])].map(([file]) => file),
      isNamedAlone,
    ]);
  };
  put('doejane_5_1_toy.ts', "import './log';");
  put('doejane_5_2_log.ts');
  put('roejohn_6_3_toy.ts');
  expect(await alone('doejane_5_1_toy.ts')).toEqual([['5', ['toy.ts', 'log.ts'], true]]);
  put('mail/toy.ts', "import './lib/log';");
  put('mail/lib/log.ts', "import { x } from './x.ts';");
  put('mail/lib/x.ts');
  put('mail/other.ts');
  expect(await alone('mail/toy.ts')).toEqual([['mail', ['lib/log.ts', 'lib/x.ts', 'toy.ts'], true]]);
});

test("a class export isn't mistaken for one student's archive", async () => {
  const zip = (...names: string[]): Buffer => makeZip(names.map((name) => ({ ...ENTRY, name })));
  const find = async (content: Buffer): Promise<readonly Submission[]> => {
    put('submissions.zip', content);
    return (await findSubmissions(engine, [toy.in('class/submissions.zip')], [LAB], [LAB])).submissions;
  };
  expect(await find(zip('doejane_1_2_toy.ts', 'khanomar_3_4_toy.ts'))).toHaveLength(2);
  expect(await find(zip('doejane_1_2_toy.ts', 'doejane_1_3_log.ts'))).toHaveLength(1);
});

test.each([
  ['Jane Doe_55_assignsubmission_file_', 'Moodle', { toy: makeZip([ENTRY]) }],
  ['doejane_55_66_toy', 'Canvas', { 'toy/toy': '' }],
])("a student's folder can be graded directly: %s", async (name, platform, files) => {
  for (const [file, content] of Object.entries(files))
    put(`${name}/${file}${content === '' ? '.ts' : '.zip'}`, content);
  const { submissions } = await findSubmissions(engine, [toy.in(`class/${name}`)], [LAB], [LAB]);
  expect(submissions).toMatchObject([{ name: '55', platform, isNamedAlone: true, exportName: `${name}/` }]);
  const [{ handin } = { handin: { name: '', path: '' } }] = submissions;
  expect(await engine.readSubmission(handin)).toMatchObject({ ok: true });
});

test('a class whose folder has a date in its name is a class', async () => {
  put('cs_2026_12_labs/ann.zip', makeZip([ENTRY]));
  put('cs_2026_12_labs/bob.zip', makeZip([ENTRY]));
  const { submissions } = await findSubmissions(engine, [toy.in('class/cs_2026_12_labs')], [LAB], [LAB]);
  expect(submissions.map(({ name }) => name)).toEqual(['ann', 'bob']);
});

describe('a folder that contains the class folder and its lists', () => {
  test.each([
    ['Canvas', ['doejane_1_11_toy.zip', 'roebob_2_12_toy.zip'], ['1', '2']],
    [
      'Moodle',
      ['Jane Doe_1_assignsubmission_file_/toy.zip', 'Bob_2_assignsubmission_file_/toy.zip'],
      ['1', '2'],
    ],
  ])('leads to the class that %s exported', async (_, files, names) => {
    for (const file of files) put(`submissions/${file}`, makeZip([ENTRY]));
    put('grades.csv', 'Student,ID');
    put('grading.yaml');
    expect((await find()).map(({ name }) => name)).toEqual(names);
  });

  test("is refused if the inner folder could be one student's work", async () => {
    put('clones/lab-ann/toy.ts');
    put('roster.csv');
    expect((await find()).map(({ name }) => name)).toEqual(['clones']);
    put('clones/lab-bob/work/toy/toy.ts');
    await expect(find()).rejects.toThrow(
      /single folder with several submissions\. If that is the class, grade .*clones\./,
    );
    put('lab-eve/toy.ts');
    expect((await find()).map(({ name }) => name)).toEqual(['clones', 'lab-eve']);
  });

  test.each([['submissions.zip'], ['submissions (1).zip']])(
    'is that class even if %s is still there',
    async (zip) => {
      const files = ['doejane_1_11_toy.ts', 'roebob_2_12_toy.ts', 'roebob_2_13_toy.ts'];
      put(zip, makeZip(files.map((name) => ({ ...ENTRY, name }))));
      // The teacher has deleted one of two files with the same name.
      for (const file of files.slice(0, 2)) put(`submissions/${file}`, ENTRY.content);
      expect(await contents()).toEqual({ '1': ['toy.ts'], '2': ['toy.ts'] });
    },
  );

  test("isn't a class if it is one student's folder", async () => {
    put('Jane Doe_1_assignsubmission_file_/x_1_11_toy.zip', makeZip([ENTRY]));
    put('Jane Doe_1_assignsubmission_file_/y_2_12_toy.zip', makeZip([ENTRY]));
    expect((await find()).map(({ name }) => name)).toEqual(['1']);
  });
});
