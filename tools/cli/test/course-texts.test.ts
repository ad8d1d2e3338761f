import { readGradingConfig } from '@lockstep/grader';
import { siteText } from '@lockstep/handouts/site-text';
import { discoverLabs, PACKAGE_LABS, withCourseTerms } from '@lockstep/test-harness/runner';
import { readFileSync, rmSync } from 'node:fs';
import { join, posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { YEARS } from '../../go/src/years.ts';
import { LABS as GO_LABS } from '../../go/src/labs/index.ts';
import { ownWork } from '../src/code/own-work.ts';
import { handoutsOf } from '../src/commands/course/course.ts';
import { planUpdate, type Texts } from '../src/commands/course/merge.ts';
import { termsOf } from '../src/commands/course/terms.ts';
import { courseTexts, projectTexts } from '../src/commands/course/texts.ts';
import { unmarked } from '../src/commands/course/values.ts';
import { findLab } from '../src/labs/choose.ts';
import { goFolders } from '../src/labs/go-course.ts';
import { makeFolder, ROOT } from './run-cli.ts';

const all = await discoverLabs();
const WORKFLOW = '.github/workflows/labs.yml';

/** Returns the terms and texts of a course with one assignment for each lab: `week1`, `week2` and so on. */
async function courseOf(setting: string, ids: readonly string[], before: Texts = new Map()) {
  const weeks = ids.map(
    (id, i) => `  week${i + 1}: { lab: ${id}, points: 25, due: 2027-03-0${i + 1} 12:00 }`,
  );
  const head = [
    'version: lockstep-grading/1',
    setting,
    'late: { zone: UTC, penaltyPerDay: 10 }',
    'assignments:',
  ];
  const config = join(makeFolder({ 'grading.yaml': [...head, ...weeks].join('\n') }), 'grading.yaml');
  const labs = ids.map((id) => findLab(all, id));
  const terms = await termsOf(readGradingConfig(config), labs);
  const texts = courseTexts(labs, terms, handoutsOf(labs, { own: labs, below: [] }, terms), before);
  return { terms, texts, read: (path: string): string => unmarked(texts.get(path) ?? '') };
}

const inGo = await courseOf('goEdition: 2025', ['raft', 'kv']);
const inTypeScript = await courseOf('', ['raft', 'kv']);

describe('a course in Go', () => {
  const goPages = [...inGo.texts.keys()].filter((path) => /^README|\/go\./.test(path));

  test.each(['README.md', 'README.zh-CN.md'])('has a %s with its own folders and assignments', (path) => {
    const text = inGo.read(path);
    expect(text).toContain('| `src/raft1` | `npx lockstep test week1` |');
    expect(text).toContain('| `src/kvsrv1`, `src/kvraft1` | `npx lockstep test week2` |');
    for (const command of ['npm install', 'npx lockstep replay FILE', 'npx lockstep submit week1'])
      expect(text).toContain(command);
    expect(text).not.toMatch(/lab3a|TypeScript|<!--/);
  });

  test.each(goPages)('says nothing in %s about TypeScript files, vitest or a global command', (path) => {
    expect(inGo.read(path)).not.toMatch(/\.ts\b|work\/|vitest|(?<!npx )\blockstep [a-z]/);
  });

  test('links only to pages and headings that it has', () => {
    const links = goPages.flatMap((path) =>
      (inGo.read(path).match(/(?<=\]\()(?!https:)[^)]+/g) ?? []).map((link) =>
        link.startsWith('#') ? path + link : posix.join(path, '..', link),
      ),
    );
    const anchorsOf = (page: string): string[] =>
      (inGo.read(page).match(/(?<=^##+ ).*/gm) ?? []).map(
        (heading) => `${page}#${heading.toLowerCase().replaceAll('`', '').replaceAll(' ', '-')}`,
      );
    const targets = [...inGo.texts.keys()].flatMap((page) => [page, ...anchorsOf(page)]);
    expect(links).toContain('docs/zh-CN/go.md#数据竞争');
    expect(links.filter((link) => !targets.includes(link))).toEqual([]);
  });

  test("has a page with each lab's edition, points, due date and late rules", () => {
    expect(inGo.read('labs/raft/go.md')).toMatch(
      /the year 2025[^]*Each late day costs 10 %[^]*\| `week1` \|.*\| 25 \| 2027-03-01 12:00 \(UTC\) \|/,
    );
    expect(inGo.read('labs/kv/go.zh-CN.md')).not.toMatch(/\b(The|Use|Your) /);
  });

  test("doesn't promise that the store is graded on a correct Raft", () => {
    expect(inTypeScript.read('labs/kv/README.md')).toContain('on a correct raft');
    expect(inGo.read('labs/kv/go.md')).not.toContain('on a correct raft');
    expect(inGo.read('labs/kv/go.md')).toContain('uses your own Raft');
  });

  test.each([
    ['labs/raft/README.md', 'go.md'],
    ['labs/kv/README.zh-CN.md', 'go.zh-CN.md'],
    ['docs/vitest.md', 'go.md'],
    ['docs/zh-CN/own-tests.md', 'go.md'],
  ])('sends readers of %s to %s, except on the site', (path, page) => {
    expect(inGo.read(path).split('\n')[4]).toContain(`](${page})`);
    expect(siteText(inGo.read(path))).not.toContain(`](${page})`);
  });

  test('installs the Go that we test with before it tests a push', () => {
    const version = /^\d+\.\d+/.exec(readFileSync(join(ROOT, '.ci/go-version'), 'utf8'))?.[0];
    expect(inGo.read(WORKFLOW)).toMatch(RegExp(`setup-go[^]*go-version: '${version}'[^]*lockstep test`));
    expect(inTypeScript.read(WORKFLOW)).not.toContain('setup-go');
  });

  test('asks a student without code for the skeleton', () => {
    const terms = inGo.terms.get('raft');
    expect.assert(terms !== undefined);
    expect(() => ownWork(withCourseTerms(findLab(all, 'raft'), terms))).toThrow("Copy MIT's skeleton");
  });

  test('keeps a lab in TypeScript if its edition lacks that lab', async () => {
    const { read, texts } = await courseOf('goEdition: 2018', ['dynamo', 'mapreduce', 'raft']);
    expect(read('README.md')).toContain('(labs/dynamo/README.md) | `work/dynamo/dynamo.ts` |');
    expect(read('README.md')).toContain('(labs/mapreduce/README.md) | `work/mapreduce/mapreduce.ts` |');
    expect(read('README.md')).toMatch(/`src\/raft` \|[^]*submit week3[^]*## Labs in TypeScript/);
    expect(texts.has('labs/dynamo/go.md')).toBe(false);
    expect(read('labs/dynamo/README.md')).not.toContain('If you write Go');
  });

  test('names no year and no package if it accepts any edition', async () => {
    const { read } = await courseOf('goEdition: any', ['raft']);
    expect(read('README.md')).toContain('(labs/raft/go.md) | `src` |');
    expect(read('labs/raft/go.md')).toContain('from any year');
  });

  test('is a course in TypeScript until it has a lab in Go', async () => {
    expect((await courseOf('goEdition: 2025', ['dynamo'])).texts).toEqual(
      (await courseOf('', ['dynamo'])).texts,
    );
  });

  test.each(YEARS)(
    'names folders for exactly the labs that the edition of $name has',
    ({ name, mapReduce }) => {
      for (const { id } of all) {
        const owners = goFolders(id, name).map((folder) => PACKAGE_LABS.get(posix.basename(folder))?.id);
        const isInEdition = GO_LABS.has(id) && (id !== 'mapreduce' || mapReduce !== undefined);
        expect([...new Set(owners)]).toEqual(isInEdition ? [id] : []);
      }
    },
  );

  test("replaces an earlier README for TypeScript, and keeps the teacher's edits", () => {
    const before = inTypeScript.texts;
    const edited = inTypeScript.read('README.md').replace('the labs', 'CS 451');
    const folder = makeFolder({ ...Object.fromEntries(before), 'README.md': edited });
    const { writes, conflicts, added } = planUpdate(folder, before, inGo.texts);
    expect(String(writes.get('README.md'))).toBe(inGo.read('README.md').replace('the labs', 'CS 451'));
    expect([...conflicts]).toEqual([]);
    expect(added).toContain('labs/raft/go.md');
  });
});

describe("a course's README", () => {
  test.each([
    ['README.md', 'docs/vitest.md'],
    ['README.zh-CN.md', 'docs/zh-CN/vitest.md'],
  ])('for TypeScript, %s has its labs and links to pages in its language', async (path, vitest) => {
    const text = (await courseOf('', ['kv', 'raft'])).read(path);
    expect(text).toContain(`(labs/raft/${path}) | \`work/raft/raft.ts\` | \`npx lockstep test week2\` |`);
    for (const part of ['test kv --part A', '`work/kv`', 'submit week1', `](${vitest})`])
      expect(text).toContain(part);
    expect(text).not.toMatch(/lab3a|<!--/);
  });

  test('leads to its translation, and says how to get Chinese output', () => {
    for (const { read } of [inGo, inTypeScript]) {
      expect(read('README.md')).toMatch(/\]\(README\.zh-CN\.md\).*--lang zh-CN/);
      expect(read('README.zh-CN.md')).toMatch(/\]\(README\.md\).*--lang zh-CN/);
    }
  });

  test('links to the English handout of a lab that has no other', () => {
    const lab = { ...findLab(all, 'raft'), folder: makeFolder({ 'README.md': '' }) };
    expect(projectTexts([lab]).get('README.zh-CN.md')).toContain('(labs/raft/README.md)');
  });
});

describe('AGENTS.md', () => {
  const path = 'AGENTS.md';

  test('is in every new course, and asks for tutoring from the reports', () => {
    for (const { read } of [inGo, inTypeScript]) expect(read(path)).toMatch(/Don't write[^]*lockstep replay/);
  });

  test("isn't added to a course that began without it", async () => {
    const before = new Map([...inGo.texts].filter(([one]) => one !== path));
    expect((await courseOf('goEdition: 2025', ['raft', 'kv'], before)).texts.has(path)).toBe(false);
  });

  test('stays edited or deleted through an update that changes it', async () => {
    const older = inGo.read(path).replace('offer a hint', 'stop');
    const before = new Map([...inGo.texts, [path, older]]);
    const { texts } = await courseOf('goEdition: 2025', ['raft', 'kv'], before);
    const edit = (text: string): string => text.replace('For coding assistants', 'Rules of CS 451');
    const folder = makeFolder({ [path]: edit(older) });
    expect(String(planUpdate(folder, before, texts).writes.get(path))).toBe(edit(inGo.read(path)));
    rmSync(join(folder, path));
    const { writes, deleted } = planUpdate(folder, before, texts);
    expect([writes.has(path), deleted]).toEqual([false, [path]]);
  });
});

test.each([
  ['before-deadline', 'your last commit before the deadline'],
  ['{ tag: week1 }', 'the commit with the tag week1'],
])('the handout says which commit counts with "commit: %s"', async (commit, rule) => {
  const assignments = `assignments: { week1: { lab: raft, due: 2027-03-01 12:00 UTC, commit: ${commit} } }`;
  const folder = makeFolder({ 'grading.yaml': `version: lockstep-grading/1\n${assignments}` });
  const labs = [findLab(all, 'raft')];
  const terms = await termsOf(readGradingConfig(join(folder, 'grading.yaml')), labs);
  const texts = courseTexts(labs, terms, handoutsOf(labs, { own: labs, below: [] }, terms), new Map());
  expect(unmarked(texts.get('labs/raft/README.md') ?? '')).toContain(rule);
});
