import { strToU8, zipSync } from 'fflate';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { findSubmissions, gradeIntoFolder, ResultsFolder, ungradedUploads } from '../src/index.ts';
import { makeToyGrading, rowOf, ScriptedEngine, TOY, ToyClass, type ToyGrade } from './helpers.ts';

const SIOBHAN = 'Siobhán Byrne_12_assignsubmission_file';
const MOODLE = { [`${SIOBHAN}/toy.ts`]: '', '伟 王_8_assignsubmission_file/toy.ts': '' };

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

function zipOf(files: Readonly<Record<string, string | Buffer>>): Buffer {
  const bytes = Object.entries(files).map(
    ([name, file]) => [name, typeof file === 'string' ? strToU8(file) : file] as const,
  );
  return Buffer.from(zipSync(Object.fromEntries(bytes), { level: 0 }));
}

/** Changes the header of each file in a zip's directory. */
function withHeaders(zip: Buffer, change: (at: number) => void): Buffer {
  for (let at = zip.indexOf('PK\x01\x02'); at >= 0; at = zip.indexOf('PK\x01\x02', at + 1)) change(at);
  return zip;
}

function grade(zip: Buffer): Promise<ToyGrade> {
  toy.write('download.zip', zip);
  return gradeDownload();
}

async function gradeDownload(): Promise<ToyGrade> {
  return toy.grade({ paths: ['download.zip'] });
}

const namesIn = ({ results }: ToyGrade): unknown[] =>
  results.submissions.map(({ students, points }) => [students?.[0]?.name, points]);

describe("a platform's zip", () => {
  test.each([
    ['Moodle', MOODLE, ['Siobhán Byrne', '伟 王']],
    ['Canvas', { 'ann_1_5_toy.ts': '', 'bob_2_6_lab.zip': zipOf({ 'toy.ts': '' }) }, ['ann', 'bob']],
    [
      'Gradescope',
      {
        'export/submission_1/toy.ts': '',
        'export/submission_metadata.yml': 'submission_1:\n  :submitters:\n  - :name: Ann\n    :sid: "7"\n',
      },
      ['Ann'],
    ],
  ])('from %s is graded as a class', async (_, files, names) => {
    expect(namesIn(await grade(zipOf(files)))).toEqual(names.map((name) => [name, 15]));
  });

  test("has the right names even if it doesn't mark them as UTF-8", async () => {
    const zip = zipOf(MOODLE);
    const graded = await grade(withHeaders(zip, (at) => zip.writeUInt16LE(0, at + 8)));
    expect(namesIn(graded)).toContainEqual(['伟 王', 15]);
  });

  test('is unpacked once, into a private folder that keeps what the teacher changes', async () => {
    const graded = await grade(zipOf({ 'ann_1_5_toy.ts': '', 'ann_1_7_toy.ts': '//', 'bob_2_6_toy.ts': '' }));
    expect(rowOf(graded, '1').status).toBe('not-graded');
    const unpacked = toy.in('download.zip.unpacked');
    if (process.platform !== 'win32') expect(statSync(unpacked).mode & 0o077).toBe(0);
    rmSync(join(unpacked, ...readdirSync(unpacked), 'ann_1_5_toy.ts'));
    expect(rowOf(await gradeDownload(), '1')).toMatchObject({ status: 'graded', points: 15 });
  });

  test('is read again if a new download has its name, and an export notices that', async () => {
    toy.write('download.zip', zipOf(MOODLE));
    const [zip, out] = [toy.in('download.zip'), toy.in('out')];
    const engine = new ScriptedEngine([TOY], () => 'pass');
    const gradeZip = async (): Promise<unknown> => {
      const { submissions } = await findSubmissions(engine, [zip], [TOY], [TOY]);
      const grading = await makeToyGrading([TOY]);
      return gradeIntoFolder(engine, [TOY], submissions, grading, new ResultsFolder(out), {
        jobs: 1,
        paths: [zip],
      });
    };
    await gradeZip();
    const ungraded = (): Promise<string[]> => ungradedUploads(engine, new ResultsFolder(out), [TOY]);
    expect(await ungraded()).toEqual([]);
    toy.write('download.zip', zipOf({ ...MOODLE, 'Cy Cole_9_assignsubmission_file/toy.ts': '' }));
    expect(await ungraded()).toEqual([expect.stringContaining('Cy Cole_9')]);
    await gradeZip();
    expect(await ungraded()).toEqual([]);
  });

  test('is refused if a path leads out of its folder', async () => {
    await expect(grade(zipOf({ ...MOODLE, [`${SIOBHAN}/../../x.ts`]: '' }))).rejects.toThrow('leads out of');
    expect(existsSync(toy.in('download.zip.unpacked'))).toBe(false);
  });

  test('is refused before it is unpacked if its files are too large', async () => {
    const zip = zipOf(MOODLE);
    await expect(grade(withHeaders(zip, (at) => zip.writeUInt32LE(2 ** 30, at + 24)))).rejects.toThrow(
      'unpacks to more than 2000 MiB',
    );
  });

  test("leaves nothing behind if it can't be unpacked", async () => {
    const zip = zipOf(MOODLE);
    const withUnknownMethod = withHeaders(zip, (at) => zip.writeUInt16LE(99, at + 10));
    await expect(grade(withUnknownMethod)).rejects.toThrow("can't be unpacked. Download it again");
    expect(readdirSync(toy.in('download.zip.unpacked'))).toEqual([]);
  });
});

describe("a name that isn't UTF-8", () => {
  beforeEach(({ skip }) => skip(process.platform !== 'linux', "Other systems don't store such names."));
  const garbled = (path: string): Buffer =>
    Buffer.concat([Buffer.from(toy.in('class/')), Buffer.from(path, 'latin1')]);

  test("stops the class if it's a student's, until it is renamed", async () => {
    toy.handIn('class/Ann_1_assignsubmission_file');
    mkdirSync(garbled(SIOBHAN));
    writeFileSync(garbled(`${SIOBHAN}/toy.ts`), '');
    await expect(toy.grade()).rejects.toThrow("has names that aren't UTF-8");
    renameSync(garbled(SIOBHAN), toy.in(`class/${SIOBHAN}`));
    expect(namesIn(await toy.grade())).toContainEqual(['Siobhán Byrne', 15]);
  });

  test('holds only a student whose code it may hide, until it is renamed', async () => {
    toy.handIn('class/ann');
    writeFileSync(garbled('ann/Übung.pdf'), '');
    mkdirSync(garbled('bob/Übung'), { recursive: true });
    writeFileSync(garbled('bob/Übung/toy.ts'), '');
    const { results } = await toy.grade();
    expect(results.submissions.map(({ status }) => status)).toEqual(['graded', 'not-graded']);
    expect(JSON.stringify(rowOf({ results }, 'bob').holds)).toContain("isn't UTF-8");
    renameSync(garbled('bob/Übung'), toy.in('class/bob/work'));
    expect(rowOf(await toy.grade(), 'bob')).toMatchObject({ status: 'graded', points: 15 });
  });
});
