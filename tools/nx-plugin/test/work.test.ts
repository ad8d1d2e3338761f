import type { ProjectConfiguration } from '@nx/devkit';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { DEFAULT_SEEDS } from '../../cli/src/terminal/seed-option.ts';
import { isRepeatable } from '../src/command-line.mjs';
import { codeDigest, seedsDigest, DEFAULT_RUN_SEEDS } from '../src/learner/digest.ts';
import { findWorkFolders } from '../src/learner/folders.ts';
import { refusalInWork } from '../src/learner/our-code.ts';
import { createNodes } from '../src/learner/plugin.ts';
import { readSettings } from '../src/learner/settings.ts';

let top = '';
let root = '';

function write(path: string, text = ''): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

function begin(folder: string, lab: string, call = `labTests('${lab}')`): void {
  write(`${folder}/lab.test.mjs`);
  write(`${folder}/${lab}.ts`);
  write(
    `${folder}/vitest.config.mjs`,
    `import { labTests } from 'x';\nexport default { plugins: [${call}] };`,
  );
}

beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), 'nx-work-'));
  root = join(top, 'clone');
  write('labs/kv/lab.ts');
  begin('work/raft', 'raft');
  begin('work/kv', 'kv', "labTests('kv', { with: ['raft=../raft'] })");
});

afterEach(() => rmSync(top, { recursive: true, force: true }));

describe('the work projects', () => {
  async function projects(): Promise<Partial<ProjectConfiguration>[]> {
    const results = await createNodes[1](['nx.json'], undefined, {
      workspaceRoot: root,
      nxJsonConfiguration: {},
    });
    return results.flatMap(([, result]) => Object.values(result.projects ?? {}));
  }

  test("are named by their paths, which never take a lab's name", async () => {
    begin('raft', 'raft');
    begin('mine/2027/kv', 'kv');
    expect((await projects()).map(({ name }) => name)).toEqual([
      'mine/2027/kv',
      './raft',
      'work/kv',
      'work/raft',
    ]);
  });

  test('leave out our folders, dependencies, a course, and a copy inside a work folder', () => {
    for (const folder of ['tools/x', 'node_modules/x', 'course/work/raft', 'work/raft/old'])
      begin(folder, 'raft');
    for (const folder of ['course', 'work', 'work/kv']) write(`${folder}/package.json`);
    expect(findWorkFolders(root)).toEqual(['work/kv', 'work/raft']);
  });

  test('survive half-written folders, and links that lead nowhere or in a circle', async () => {
    write('work/half/lab.test.mjs');
    mkdirSync(join(root, 'work/half/vitest.config.mjs'));
    symlinkSync('loop.ts', join(root, 'work/raft/loop.ts'));
    symlinkSync('nowhere', join(root, 'work/gone'));
    write('work/kv/kv.ts', "import './\0'; import '../raft/raft.ts/x");
    expect((await projects()).map(({ name }) => name)).toEqual(['work/half', 'work/kv', 'work/raft']);
    expect(codeDigest({ root, cwd: root, folder: 'work/kv' })).toMatch(/^\w+$/);
  });
});

describe("a folder's settings", () => {
  function read(call: string): unknown {
    begin('work/kv', 'kv', call);
    const { lab, layers } = readSettings(root, join(root, 'work/kv'));
    return [lab, layers?.map(({ id, choice }) => `${id}=${choice.replace(join(root, 'work/'), 'WORK/')}`)];
  }

  test.each([
    ["labTests('kv')", []],
    ['labTests("kv", { with: "raft=../my raft" })', ['raft=WORK/my raft']],
    ["labTests('kv', {\n  with: [\n'raft=../raft', // it's mine\n  ],\n})", ['raft=WORK/raft']],
    ["labTests('kv', { with: ['raft=paxos'] })", ['raft=paxos']],
    ["// labTests('kv', { with: ['raft=../raft'] })\nlabTests('kv')", []],
    ["labTests('kv' /* , { with: ['raft=../raft'] } */)", []],
    ['', []],
  ])('%j has the layers %j', (call, layers) => {
    expect(read(call)).toEqual(['kv', layers]);
  });

  test.each([
    "labTests('kv', { with: layers })",
    "labTests('kv', { with: ['raft=' + mine] })",
    "labTests('kv', { with: ['raft=../ra",
    "mine ? labTests('kv', { with: 'raft=../raft' }) : labTests('kv')",
  ])("%j isn't taken for a store on our Raft", (call) => {
    expect(read(call)).toEqual(['kv', undefined]);
  });
});

describe("a store's digest", () => {
  const digest = (): string => {
    const place = { root, cwd: root, folder: 'work/kv' };
    return codeDigest(place) + seedsDigest(place);
  };
  const note = (run: object): string => JSON.stringify({ test: 'kv/A/x', seed: '1', overrides: {}, ...run });

  beforeEach(() => {
    write('work/kv/tests/a.lockstep.ts', "import '../../shared/helper.js'; read('./cases.txt');");
    write('work/shared/helper.ts', "import './deeper';");
  });

  test.each([
    ['its code', 'work/kv/kv.ts', 'edited'],
    ['a new file', 'work/kv/parts/table.json', ''],
    ['its lower layer', 'work/raft/raft.ts', 'edited'],
    ['its choice of layers', 'work/kv/vitest.config.mjs', "labTests('kv')"],
    ['its own test', 'work/kv/tests/a.lockstep.ts', 'edited'],
    ["a helper of its test's helper", 'work/shared/deeper/index.ts', ''],
    ['data that its test names', 'work/kv/tests/cases.txt', ''],
    ['a failure with a rare seed', '.lockstep/known/kv-1/a.json', note({ seed: '812' })],
    ["a search's failure", 'work/kv/.lockstep/known/kv-1/a.json', note({ overrides: { site: 2 } })],
  ])('changes with %s', (_, path, text) => {
    const before = digest();
    write(path, text);
    expect(digest()).not.toBe(before);
  });

  test.each([
    ['another lab', 'work/dynamo/dynamo.ts', ''],
    ['a log', 'work/kv/out.txt', ''],
    ['a failure with a usual seed', '.lockstep/known/kv-1/a.json', note({ seed: '5', plan: { rounds: [] } })],
    ["another lab's failure", '.lockstep/known/raft-1/a.json', note({ seed: '812' })],
    ['a damaged note', '.lockstep/known/kv-1/a.json', '{'],
  ])('stays the same with %s', (_, path, text) => {
    const before = digest();
    write(path, text);
    expect(digest()).toBe(before);
  });

  test.each(['../elsewhere/raft.ts', '../raft.zip'])(
    'follows a lower layer out of the clone, to %s',
    (path) => {
      begin('work/kv', 'kv', `labTests('kv', { with: 'raft=../../${path.replace('/raft.ts', '')}' })`);
      write(path);
      const before = digest();
      write(path, 'edited');
      expect(digest()).not.toBe(before);
    },
  );

  test('knows the usual seeds of lockstep test', () => {
    expect(DEFAULT_RUN_SEEDS).toEqual(Array.from({ length: DEFAULT_SEEDS }, (_, index) => String(index + 1)));
  });
});

test.each([
  ['--part A --seeds=2 --bail --first-seed 7', true],
  ['--step 1.10', true],
  ['--seeds random', false],
  ['--step 1 --first-seed=random', false],
  ['--step 1 --with raft=x', false],
  ['--json out.json', false],
  ['--minutes 1', false],
  ['--watch', false],
  ['--bail 1', false],
  ['--step', false],
])('a pass with %s may be replayed: %s', (line, expected) => {
  expect(isRepeatable(line.split(' '))).toBe(expected);
});

test.each([
  ['work/raft/tests', 'lab', '--seeds 1', 'npx nx lab work/raft'],
  ['work/raft', 'lab', '--reference', 'npx nx lab work/raft'],
  ['work/raft', 'typecheck', '', 'npx nx typecheck work/raft'],
  ['work/mit/src', 'test', '', 'npx nx run-many -t test -p tag:work'],
  ['work/raft', 'lab', '--impl=work/raft', undefined],
  ['work/raft', 'begin', '', undefined],
  ['.', 'lab', '', undefined],
  ['labs/kv', 'test', '', undefined],
])('in %s, our target %s %s is refused in favour of %s', (cwd, target, line, advice) => {
  const refusal = refusalInWork(root, join(root, cwd), { project: 'raft', target, args: line.split(' ') });
  expect(refusal).toEqual(advice && expect.stringContaining(advice));
});
