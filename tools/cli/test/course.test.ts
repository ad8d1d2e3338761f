import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract, list } from 'tar';
import { describe, expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { makeLab } from '../../grader/test/helpers.ts';
import { isInEdition, packEdition } from '../src/commands/course/edition.ts';
import { handoutText } from '../src/commands/course/handouts.ts';
import { reportCourse } from '../src/commands/course/report.ts';
import { projectTexts, SITE_WORKFLOW, workflowText } from '../src/commands/course/texts.ts';
import { requireMapReduce } from '../src/commands/mr/require-mapreduce.ts';
import { scoringOf } from '../src/labs/course-scoring.ts';
import { makeFolder, quietIo, ROOT } from './run-cli.ts';

const [raft, kv, mapreduce] = ['raft', 'kv', 'mapreduce'].map((id) => ({
  ...makeLab([], id),
  reference: `libs/${id}/src/index.ts`,
}));

describe('the package for the students of a course', () => {
  const own = [raft, kv].flatMap((lab) => lab ?? []);
  const given = [mapreduce].flatMap((lab) => lab ?? []);

  test.each([
    'dist/programs/reference-raft.json',
    'dist/programs/reference-mapreduce.json',
    'dist/programs/mr-1d8531b14b8da52a-a31fe445f5e0501e.cjs',
    'dist/programs/log-1d8531b14b8da52a.json',
    'dist/lib/systems/raft.js',
    'dist/lib/types/libs/rsm/src/rsm.d.ts',
    'libs/raft/src/rules.ts',
    'labs/raft/bugs/votes-twice.json',
    'labs/raft/mutants.json',
    'labs/raft/steps/1.diff',
    'labs/raft/steps/mistakes.zh-CN.json',
    'labs/raft/steps/past-solutions.json.br',
    'labs/paxos/lab.ts',
    'CHANGELOG.md',
  ])('contains no solution, such as %s', (path) => expect(isInEdition(path, { own, below: [] })).toBe(false));

  test.each([
    'labs/raft/suite/a/index.ts',
    'labs/raft/starter/raft.ts',
    'tools/cli/bin/lockstep.mjs',
    'dist/programs/run-kv-3a22f1b185108d3a.json',
    'dist/programs/cli/main.mjs',
    'dist/programs/THIRD-PARTY-NOTICES.txt',
    'dist/lib/THIRD-PARTY-NOTICES.txt',
    'dist/lib/simulate.js',
    'dist/lib/types/libs/host/src/options.d.ts',
    'libs/api/src/host.ts',
    'libs/files/src/file.ts',
  ])('has what its labs need: %s', (path) => expect(isInEdition(path, { own, below: [] })).toBe(true));

  test.each([
    'dist/programs/reference-mapreduce.json',
    'dist/programs/mr-1d8531b14b8da52a.json',
    'tools/mr/apps/word-count.ts',
  ])('has %s once the MapReduce reference is included', (path) =>
    expect(isInEdition(path, { own, below: given })).toBe(true),
  );

  test("keeps the limits of a lab that isn't in the course, and the links to them", () => {
    const paths = ['labs/raft/limits.md', 'labs/raft/limits.zh-CN.md', 'labs/raft/README.md'];
    const course = { own: [makeLab([], 'paxos')], below: [] };
    expect(paths.filter((path) => isInEdition(path, course, ['raft']))).toEqual(paths.slice(0, 2));
    const text = '[ranges](../raft/limits.md#ranges) and [Raft](../raft/README.md)';
    expect(handoutText(text, makeLab([], 'paxos'), course.own)).toBe(
      '[ranges](../raft/limits.md#ranges) and Raft',
    );
  });

  test('has only the compiled reference of a finished lab', () => {
    const paths = [
      'dist/programs/reference-raft.json',
      'libs/raft/src/index.ts',
      'labs/raft/steps/1.diff',
      'labs/raft/steps/past-solutions.json.br',
      'labs/raft/bugs/votes-twice.json',
      'labs/raft/mutants.json',
      'dist/programs/log-1d8531b14b8da52a.json',
    ];
    const course = { own: own.slice(1), below: own.slice(0, 1) };
    expect(paths.filter((path) => isInEdition(path, course))).toEqual(paths.slice(0, 1));
  });

  test('links only to files that it has', async () => {
    const root = makeFolder({
      'labs/raft/README.md': '[API](../../work/raft/.lockstep-api/raft.ts) and [bugs](bugs/README.md)',
      'labs/raft/bugs/README.md': '',
      'labs/raft/package.json': '{}',
      'libs/api/src/raft.ts': '',
      'package.json': JSON.stringify({ ...manifest, files: ['labs', 'libs'] }),
    });
    await extract({
      cwd: root,
      file: join(root, await packEdition(root, { own: own.slice(0, 1), below: [] }, root)),
    });
    expect(readFileSync(join(root, 'package/labs/raft/README.md'), 'utf8')).toBe(
      '[API](../../libs/api/src/raft.ts) and bugs',
    );
  });

  test('is packed with the limits and the released steps, and without other steps or mistakes', async () => {
    const paths = ['limits.md', 'steps/1.diff', 'steps/10.diff', 'steps/mistakes/1/a.json'].map(
      (path) => `labs/raft/${path}`,
    );
    const files = manifest.files.filter((pattern) => pattern.startsWith('labs/'));
    const root = makeFolder({
      ...Object.fromEntries(paths.map((path) => [path, ''])),
      'labs/raft/package.json': '{}',
      'package.json': JSON.stringify({ ...manifest, files }),
    });
    const edition = { own: own.slice(0, 1), below: [], released: ['labs/raft/steps/1.diff'] };
    const packed: string[] = [];
    await list({
      file: join(root, await packEdition(root, edition, root)),
      onEntry: ({ path }) => void packed.push(path),
    });
    expect(paths.filter((path) => packed.includes(`package/${path}`))).toEqual(paths.slice(0, 2));
  });

  test.each([
    ['libs/api/src/host.ts', 'libs/mine/src/index.ts', 'lockstep-students'],
    ['libs/mine/src/part.ts', 'libs/mine/src/index.ts', 'run-mine contains libs/mine/src/part.ts'],
    ['libs/raft/src/log.ts', 'libs/mine/src/index.ts', 'run-mine contains libs/raft/src/log.ts'],
    ['labs/mine/ours/part.ts', 'labs/mine/ours/index.ts', 'run-mine contains labs/mine/ours/part.ts'],
    ['libs/api/src/host.ts', 'labs/mine/src/ours.ts', 'the reference labs/mine/src/ours.ts'],
  ])('with %s in a bundle and the reference %s, packing says "%s"', async (source, reference, text) => {
    const root = makeFolder({
      [reference]: '',
      'dist/programs/run-mine-0123456789abcdef.json': JSON.stringify({ sources: [source] }),
      'labs/mine/package.json': '{}',
      'package.json': JSON.stringify({ ...manifest, files: ['dist/programs', 'labs/*/src/**'] }),
    });
    const lab = { ...makeLab([], 'mine'), reference: join(root, reference) };
    expect(await packEdition(root, { own: [lab], below: [] }, root).catch(String)).toContain(text);
  });

  test("explains why it can't run jobs without the MapReduce reference", () => {
    expect(() => requireMapReduce(makeFolder())).toThrow('needs the reference MapReduce');
    expect(() => requireMapReduce(ROOT)).not.toThrow();
  });
});

const SITE_WORKFLOWS: [string, string][] = [
  ["for a course's site", SITE_WORKFLOW],
  ['for our own site', readFileSync(join(ROOT, '.github/workflows/site.yml'), 'utf8')],
];

test.each(SITE_WORKFLOWS)('the workflow %s runs only by hand, because Pages is public', (_, text) => {
  expect(/^on:([^]*?)^\w/m.exec(text)?.[1]?.match(/\w+/g)).toEqual(['workflow_dispatch']);
});

test.each([
  ...SITE_WORKFLOWS,
  ['of a course', workflowText([])],
  ['that is an example', readFileSync(join(ROOT, 'examples/github-actions/grade.yml'), 'utf8')],
])('the workflow %s uses actions whose Node version GitHub still supports', (_, text) => {
  // The first major versions that run on Node 24.
  const first = {
    checkout: 5,
    'setup-node': 5,
    'upload-artifact': 6,
    'upload-pages-artifact': 5,
    'deploy-pages': 5,
  };
  const used = [...text.matchAll(/uses: actions\/([\w-]+)@v(\d+)/g)].map(([, name, major]) => [
    name,
    Number(major),
  ]);
  expect(used.length).toBeGreaterThan(1);
  for (const [name, major] of used)
    expect(major).toBeGreaterThanOrEqual(
      Object.entries(first).find(([own]) => own === name)?.[1] ?? Infinity,
    );
});

test("a course's README names the released assignments, or else the lab", () => {
  const terms = {
    deductions: true,
    points: {},
    otherSuites: {},
    hiddenPoints: 0,
    summary: [],
    rules: [],
    scoring: scoringOf({}),
  };
  const assignments = ['lab3a', 'lab3b'].map((assignment) => ({ ...terms, assignment }));
  const labs = [makeLab([], 'raft'), makeLab([], 'kv')];
  const text = projectTexts(labs, new Map([['raft', { ...terms, assignments }]])).get('README.md');
  expect(text).toContain('| `npx lockstep test lab3a`, `npx lockstep test lab3b` |');
  expect(text).toContain('| `npx lockstep test kv` |');
  expect(text).toContain('`npx lockstep submit lab3a`');
});

test('the advice on a new course quotes its folder for the shell', () => {
  const { io, said } = quietIo();
  const own = [makeLab([], 'raft'), { ...makeLab([], 'kv'), layers: ['raft'] }];
  reportCourse(io, 'my course', { own, below: [] }, own);
  expect(said.at(-1)).toContain("course 'my course' --update");
});
