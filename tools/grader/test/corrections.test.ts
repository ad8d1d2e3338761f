import { rmSync, utimesSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { makeZip } from '../../../test-harness/runner/test/submission/make-archive.ts';
import { makeLab, makeTest, rowOf, ScriptedEngine, ToyClass, TOY, type How } from './helpers.ts';

const KV = makeLab([makeTest('kv/A/one', 20)], 'kv');
const ENTRY = "import './log.ts'; export default 1;";

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann');
});

interface Outcome {
  /** The files that were built for Bob, by lab. */
  readonly built: Record<string, Record<string, string>>;
  readonly notes: string;
  /** Why Bob's grade is held. */
  readonly doubts: string | undefined;
}

/** Grades the class, or with `paths` a correction of Bob's. */
async function grade(paths?: readonly string[], how: How = {}, bob = 'bob'): Promise<Outcome> {
  const engine = new ScriptedEngine([TOY, KV], () => 'pass');
  const built: Outcome['built'] = {};
  const { buildSources } = engine;
  engine.buildSources = (sources, lab) => {
    if (sources.name !== 'ann') built[lab.id] = Object.fromEntries(sources.files);
    return buildSources(sources, lab);
  };
  const graded = await toy.grade({ engine, isFresh: true, ...(paths && { paths, students: [bob] }), ...how });
  const { notes = [], holds } = rowOf(graded, bob);
  return { built, notes: notes.join(' '), doubts: holds?.map(({ text }) => text).join(' ') };
}

const write = (folder: string, files: Record<string, string>): void => {
  for (const [file, text] of Object.entries(files)) toy.write(`${folder}/${file}`, text);
};

describe('a corrected helper file', () => {
  const WORK = { 'log.ts': 'old', 'toy.ts': ENTRY };
  const zip = makeZip(Object.entries(WORK).map(([name, content]) => ({ name: `src/${name}`, content })));

  test.each<[string, string, () => void]>([
    ['a folder', 'bob', () => write('class/bob', WORK)],
    ['an archive', 'bob', () => void toy.write('class/bob.zip', zip)],
    ['Canvas files', '7', () => write('class', { 'bob_7_1_log.ts': 'old', 'bob_7_2_toy.ts': ENTRY })],
  ])('replaces that file in %s, now and in later gradings', async (_, bob, handIn) => {
    handIn();
    await grade(undefined, {}, bob);
    toy.write('mail/log.ts', 'new');
    const built = { toy: { ...WORK, 'log.ts': 'new' } };
    expect(await grade(['mail/log.ts'], {}, bob)).toMatchObject({ built });
    rmSync(toy.in('mail'), { recursive: true });
    expect(await grade(undefined, {}, bob)).toMatchObject({ built });
  });

  test.each(['log (1).ts', 'Log.ts', 'bob_log.ts'])('is recognized as %s', async (name) => {
    write('class/bob', WORK);
    await grade();
    toy.write(`mail/${name}`, 'export default "new"');
    const { built } = await grade([`mail/${name}`]);
    expect(built).toEqual({ toy: { ...WORK, 'log.ts': 'export default "new"' } });
  });

  test('may be one that the student forgot to upload, and may come with others', async () => {
    write('class/bob', { 'toy.ts': ENTRY });
    await grade();
    const sent = { 'log.ts': "import './disk.ts';", 'disk.ts': 'disk' };
    write('mail', sent);
    expect((await grade(['mail'])).built).toEqual({ toy: { 'toy.ts': ENTRY, ...sent } });
  });

  test('builds on an earlier correction, also one from the same path', async () => {
    write('class/bob', WORK);
    await grade();
    for (const text of ['second', 'third']) {
      toy.write('mail/toy.ts', `${ENTRY} ${text}`);
      await grade(['mail/toy.ts']);
    }
    toy.write('other/log.ts', 'new');
    await grade(['other/log.ts']);
    expect((await grade()).built).toEqual({ toy: { 'toy.ts': `${ENTRY} third`, 'log.ts': 'new' } });
  });

  test.each([
    ['disk.ts', /unchanged\. There is no toy\.ts in the correction.*"disk\.ts"/],
    ['fixed.zip', /unchanged\. .*fixed\.zip/],
  ])('is refused if it fits nowhere: %s', async (file, message) => {
    write('class/bob', WORK);
    await grade();
    const before = toy.read('out/results.json');
    toy.write(`mail/${file}`, 'text');
    await expect(grade([`mail/${file}`])).rejects.toThrow(message);
    expect(toy.read('out/results.json')).toBe(before);
  });

  test('differs from an entry file under another name, which has a default export', async () => {
    write('class/bob', WORK);
    await grade();
    toy.write('mail/fixed.ts', 'export default 2;');
    expect((await grade(['mail/fixed.ts'])).built).toEqual({ toy: { 'toy.ts': 'export default 2;' } });
  });
});

describe('a correction for one of two labs', () => {
  const both: How = { labs: [TOY, KV], gradesAll: true };
  const entries = ({ built }: Outcome): unknown => [built['toy']?.['toy.ts'], built['kv']?.['kv.ts']];

  beforeEach(async () => {
    write('class/bob', { 'work/toy/toy.ts': 'toy1', 'work/kv/kv.ts': 'kv1' });
    await grade(undefined, both);
    toy.write('mail/toy.ts', 'toy2');
  });

  test('leaves the other lab as it was', async () => {
    const { submissions } = await toy.preview({ ...both, paths: ['mail/toy.ts'], students: ['bob'] });
    expect(submissions[0]?.labs.map(({ status }) => status)).toEqual(['graded', 'graded']);
    expect(entries(await grade(['mail/toy.ts'], both))).toEqual(['toy2', 'kv1']);
    expect(entries(await grade(undefined, both))).toEqual(['toy2', 'kv1']);
  });

  test('is refused if the other lab can no longer be read', async () => {
    rmSync(toy.in('class'), { recursive: true });
    await expect(grade(['mail/toy.ts'], both)).rejects.toThrow('There is no kv.ts in "toy.ts"');
  });

  test('still counts when only that lab is graded', async () => {
    await grade(['mail/toy.ts'], both);
    expect(entries(await grade())).toEqual(['toy2', undefined]);
  });

  test('still counts when the other lab is added to the grading', async () => {
    await grade();
    await grade(['mail/toy.ts']);
    const outcome = await grade(undefined, both);
    expect(entries(outcome)).toEqual(['toy2', 'kv1']);
    expect(outcome.notes).not.toContain('has changed');
  });

  test("survives the student's correction for next week's lab", async () => {
    const next: How = { labs: [KV], gradesAll: true };
    await grade();
    await grade(['mail/toy.ts']);
    await grade(undefined, next);
    toy.write('mail/kv.ts', 'kv2');
    await grade(['mail/kv.ts'], next);
    expect(entries(await grade())).toEqual(['toy2', undefined]);
    expect(entries(await grade(undefined, next))).toEqual([undefined, 'kv2']);
    expect((await grade(undefined, both)).doubts).toMatch(/The correction "\w+\.ts" for \w+ wasn't used/);
    await grade(['mail/toy.ts'], both);
    expect((await grade(undefined, both)).doubts).toBeUndefined();
  });

  test('still counts after the student hands in new code for the other lab', async () => {
    await grade(['mail/toy.ts'], both);
    toy.write('class/bob/work/kv/kv.ts', 'kv2');
    expect(entries(await grade(undefined, both))).toEqual(['toy2', 'kv2']);
  });
});

describe('a submission that is downloaded after a correction', () => {
  beforeEach(async () => {
    toy.write('class/bob/toy.ts', 'first');
    await grade();
    toy.write('mail/toy.ts', 'mailed');
    await grade(['mail/toy.ts']);
  });

  test('counts if its code is new, until the correction is graded again', async () => {
    toy.write('class/bob/toy.ts', 'newer');
    expect(await grade()).toEqual({
      built: { toy: { 'toy.ts': 'newer' } },
      notes: expect.stringMatching(/has changed since the correction "toy.ts".*newer submission counts/),
    });
    await grade(['mail/toy.ts']);
    expect((await grade()).built).toEqual({ toy: { 'toy.ts': 'mailed' } });
  });

  test('does not count if its code is the same', async () => {
    toy.write('class/bob/toy.ts', 'first // downloaded again');
    expect((await grade()).built).toEqual({ toy: { 'toy.ts': 'mailed' } });
  });

  test('is held if an earlier release stored the correction', async () => {
    const file = 'out/replacements/bob/replacement.json';
    const { replaces: _, ...released } = JSON.parse(toy.read(file)) as Record<string, unknown>;
    utimesSync(toy.write(file, JSON.stringify(released)), 1000, 1000);
    utimesSync(toy.in('class/bob'), 1, 1);
    expect(await grade()).toEqual({
      built: { toy: { 'toy.ts': 'mailed' } },
      notes: expect.stringContaining('in place of'),
      doubts: expect.stringContaining('is newer than "toy.ts"'),
    });
  });
});

test('a correction is refused if two students have the name that the teacher typed', async () => {
  toy.write('roster.csv', 'id,name\nann,Li Wei\nbob,Li Wei\n');
  const config = { roster: { file: 'roster.csv' } };
  await toy.grade({ config });
  toy.handIn('mail');
  await expect(toy.grade({ config, paths: ['mail'], students: ['Li Wei'] })).rejects.toThrow(
    'could be ann or bob',
  );
});
