import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { discoverLabs, readSubmission, type LabInfo } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { loadOwnTests } from '../src/code/own-tests.ts';
import { lockstep, makeFolder, ROOT, writeFiles } from './run-cli.ts';

const MINE = `import { expect, test } from '@lockstep/lab-kv/test';

test('wrong', async (cluster) => {
  await cluster.clerk().put('x', '2');
  expect((await cluster.clerk().get('x')).value).toBe('3');
});

test('throws in a task', (cluster) =>
  cluster.run('c1', 'get', async (client) => {
    throw new Error((await client.makeClerk().get('x')).value);
  }),
);

test('throws', async (cluster) => cluster.crash('n9'));
`;

const TEST = ['test', 'kv', '--impl', 'kv', '--seed', '1', '--jobs', '1'];

/** Returns a folder that has a working store in `kv`, with these files added. */
async function storeWith(files: Readonly<Record<string, string>>): Promise<string> {
  const cwd = makeFolder({});
  await lockstep(['new', 'kv', 'kv', '--step', '8'], { cwd });
  writeFiles(join(cwd, 'kv'), files);
  return cwd;
}

describe('tests in a work folder', () => {
  test('can be added from inside that folder', async () => {
    const { out } = await lockstep(['new', 'kv', '--test'], { cwd: join(await storeWith({}), 'kv') });
    expect(out).toContain('Added to .: tests/first.lockstep.ts');
  });

  test('show a Chinese title in the table, below the id that lacks it', async () => {
    const mine = `import { test } from '@lockstep/lab-kv/test';
      test('写入一个值', async (cluster) => { await cluster.clerk().put('x', '2'); });
      test('a put', async (cluster) => { await cluster.clerk().put('x', '2'); });`;
    const cwd = await storeWith({ 'mine.lockstep.ts': mine });
    const { out } = await lockstep([...TEST, '--part', 'T'], { cwd });
    expect(out).toMatch(/✓ kv\/T\/\w+ .*\n {6}写入一个值\n {2}✓ kv\/T\/a-put .*\n\n/);
  });

  test('print with --logs, and printing changes no run', async () => {
    const mine = (print: string): string => `import { test } from '@lockstep/lab-kv/test';
      const { log } = console;
      log('while loading');
      test('prints', async (cluster) => { await cluster.clerk().put('x', '2'); ${print} });`;
    const cwd = await storeWith({ 'mine.lockstep.ts': mine(`log('put %s', 'x', { n: 2 });`) });
    const args = [...TEST, '--part', 'T', '--json', 'out.json'];
    const hash = (): unknown => readFileSync(join(cwd, 'out.json'), 'utf8').match(/"traceHash": ?"\w+"/)?.[0];
    const { out } = await lockstep([...args, '--logs'], { cwd });
    expect(out).toMatch(/^ +[\d.]+ {2}test {2}put x \{ ?n: 2 ?\}$/m);
    const printing = hash();
    writeFiles(cwd, { 'kv/mine.lockstep.ts': mine('') });
    await lockstep(args, { cwd });
    expect([hash()]).toEqual([printing ?? 'a hash']);
  });

  test("can't import timers, which would never fire", async () => {
    const mine = `import { setTimeout } from 'node:timers/promises';\n${MINE}void setTimeout(1);`;
    const { out, err } = await lockstep([...TEST, '--part', 'T'], {
      cwd: await storeWith({ 'mine.lockstep.ts': mine }),
    });
    expect(out + err).toMatch(/mine\.lockstep\.ts:1.*Use\s+cluster\.sleep/s);
  });

  test('run in a CommonJS project, as `npm init` makes one, and so do hidden tests', async () => {
    const cwd = await storeWith({ '../package.json': '{ "type": "commonjs" }', 'mine.lockstep.ts': MINE });
    await lockstep(['new', 'kv', 'hidden', '--suite'], { cwd });
    const suite = readdirSync(join(cwd, 'hidden')).find((name) => name.endsWith('.ts'));
    const { out, err } = await lockstep([...TEST, '--suite', `hidden/${suite}`, '--test', 'T/wrong,H/'], {
      cwd,
    });
    expect(out, err).toMatch(/Part H[^]*The test failed here: kv.mine\.lockstep\.ts:5\n/i);
  });

  test('may import code that imports p-queue, with nothing to install', async () => {
    const cwd = await storeWith({
      'one-by-one.ts': `import PQueue from 'p-queue'; export const queue = new PQueue({ concurrency: 1 });`,
      'a.lockstep.ts': `import { expect, test } from '@lockstep/lab-kv/test';
        import { queue } from './one-by-one.ts';
        test('queued', async (cluster) => {
          const clerk = cluster.clerk();
          void queue.add(() => clerk.put('x', '2'));
          expect((await queue.add(() => clerk.get('x'))).value).toBe('2');
        });`,
    });
    const { status, out, err } = await lockstep([...TEST, '--part', 'T'], { cwd });
    expect([status, out + err]).toEqual([0, expect.stringContaining('✓ kv/T/queued')]);
  });

  test('are refused if their default export is a function, whose tests would never run', async () => {
    const cwd = await storeWith({ 'mine.lockstep.ts': `${MINE}\nexport default () => [];` });
    const { out, err } = await lockstep([...TEST, '--test', 'T/wrong'], { cwd });
    expect(out + err).toContain('must be a part made by definePart');
  });

  test('run beside the lab’s, fail at their own lines, and cost no points', async () => {
    const cwd = await storeWith({ 'mine.lockstep.ts': MINE });
    await lockstep(['new', 'kv', 'kv', '--test'], { cwd });
    const chosen = ['--test', 'kv/A/unreliable,T/', '--json', 'out.json'];
    const { status, out } = await lockstep([...TEST, ...chosen], { cwd });
    expect(status).toBe(1);
    expect(out).toContain('The test expected "3", but got "2".');
    expect(out).toMatch(/The test failed here: kv.mine\.lockstep\.ts:5\n[^]*> +5 . +expect\(/);
    const { points, tests } = JSON.parse(readFileSync(join(cwd, 'out.json'), 'utf8'));
    expect(points.earned).toBe(points.possible);
    const failedAt = (line: number): object => ({
      runs: [{ verdict: { property: 'check', stack: expect.stringContaining(`mine.lockstep.ts:${line}:`) } }],
    });
    expect(tests).toMatchObject([
      { id: 'kv/A/unreliable', status: 'pass' },
      failedAt(5),
      failedAt(10),
      failedAt(14),
      { part: 'T', status: 'pass' },
    ]);
    const replay = await lockstep(['replay', '.lockstep/failures/kv-T-wrong-1.json'], { cwd });
    expect(replay.out).toContain('the same as when it was recorded');
  });

  test('run from an archive once the user trusts it, and replay', { tags: 'ci' }, async () => {
    const cwd = await storeWith({ 'tests/mine.lockstep.ts': MINE });
    spawnSync('tar', ['czf', 'kv.tgz', 'kv'], { cwd });
    const chosen = [...TEST, '--impl', 'kv.tgz', '--test'];
    expect(await lockstep([...chosen, 'kv/0/put-and-get,kv/0/'], { cwd })).toMatchObject({
      status: 0,
      err: expect.stringContaining('--trust'),
    });
    expect((await lockstep([...chosen, 'T/wrong'], { cwd })).out).not.toContain('The test expected');
    const { out } = await lockstep([...chosen, 'T/wrong', '--trust'], { cwd });
    expect(out).toContain('The test expected "3", but got "2".');
    const replay = await lockstep(['replay', '.lockstep/failures/kv-T-wrong-1.json'], { cwd });
    expect(replay.out).toContain('the same as when it was recorded');
  });

  test('are no part of the submission', async () => {
    const cwd = await storeWith({});
    const read = async (): Promise<unknown> => {
      const outcome = await readSubmission({ name: 'kv', path: join(cwd, 'kv') });
      return outcome.ok && [...outcome.sources.files];
    };
    const before = await read();
    await lockstep(['new', 'kv', 'kv', '--test'], { cwd });
    expect([before, await read()]).toEqual([expect.any(Array), before]);
  });

  test("are reported if they don't load, but don't block the lab's tests", { tags: 'ci' }, async () => {
    const cwd = await storeWith({ 'a.lockstep.ts': 'test(' });
    expect(await lockstep(TEST, { cwd })).toMatchObject({
      status: 2,
      err: expect.stringContaining('a.lockstep.ts:1'),
    });
    expect(await lockstep([...TEST, '--part', '0'], { cwd })).toMatchObject({ status: 0 });
  });

  test('that will never run are named', { tags: 'ci' }, async () => {
    const cwd = await storeWith({
      'a.lockstep (1).ts': MINE,
      'b.test.ts': MINE,
      'empty.lockstep.ts': "import './helper.lockstep.ts';",
      'helper.lockstep.ts': 'export {};',
    });
    const announced: string[] = [];
    const [lab] = (await discoverLabs('kv')).filter(({ id }) => id === 'kv') as [LabInfo];
    await loadOwnTests(lab, join(cwd, 'kv'), {}, (sentence) => announced.push(String(sentence)));
    expect(announced).toEqual([
      expect.stringContaining("a.lockstep (1).ts don't run"),
      expect.stringContaining("b.test.ts don't run"),
      expect.stringContaining('empty.lockstep.ts declares no test'),
    ]);
  });

  test("can't share a name", { tags: 'ci' }, async () => {
    const cwd = await storeWith({ 'a.lockstep.ts': MINE, 'b.lockstep.ts': MINE });
    expect((await lockstep(TEST, { cwd })).err).toContain('two tests are called "kv/T/wrong"');
  });

  test("can't have points", { tags: 'ci' }, async () => {
    const cwd = await storeWith({ 'a.lockstep.ts': MINE.replace("'wrong',", "'wrong', { points: 9 },") });
    expect((await lockstep(TEST, { cwd })).err).toContain('remove the points of kv/H/wrong');
  });

  test('may be unit tests for vitest', { tags: 'ci' }, async () => {
    const cwd = await storeWith({
      'a.test.ts': `import { SHARDS } from '@lockstep/api';
        import { expect, test } from 'vitest';
        test('shards', () => expect(SHARDS).toBeGreaterThan(1));`,
    });
    const vitest = [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', '.test.ts'];
    const { status, stderr } = spawnSync(process.execPath, vitest, {
      cwd: join(cwd, 'kv'),
      encoding: 'utf8',
    });
    expect(status, stderr).toBe(0);
  });
});

describe("a student's tests on a teacher's machine", { tags: 'ci' }, () => {
  const PRIVATE = { '../private/seeds.txt': 'only for teachers' };
  /** A test that shows a value in its report. */
  const showing = (preamble: string): string =>
    `import { expect, test } from '@lockstep/lab-kv/test';
    ${preamble}
    test('shows', async () => expect(value).toBe(''));`;

  test.each([
    ['by a path', '../private/seeds.txt'],
    ['behind a link', './link/seeds.txt'],
  ])("can't import a file outside their folder %s", async (_, path) => {
    const cwd = await storeWith({ ...PRIVATE, 'a.lockstep.ts': showing(`import value from '${path}';`) });
    symlinkSync(join(cwd, 'private'), join(cwd, 'kv/link'), 'junction');
    const { status, out, err } = await lockstep([...TEST, '--part', 'T'], { cwd });
    expect(out + err).not.toContain('only for teachers');
    expect([status, err]).toEqual([2, expect.stringMatching(/private.seeds\.txt.*--suite/)]);
  });

  test("may import Node's modules, and the helpers of all labs in `work`", async () => {
    const cwd = makeFolder({
      'work/helper.ts': "export default 'shared';",
      'work/kv/kv.ts': '',
      'work/kv/a.lockstep.ts': showing("import 'node:assert'; import value from '../helper.ts';"),
    });
    const [lab] = (await discoverLabs('kv')).filter(({ id }) => id === 'kv') as [LabInfo];
    const own = await loadOwnTests(lab, join(cwd, 'work/kv'), {});
    expect(own?.part.tests).toMatchObject([{ id: 'kv/T/shows' }]);
  });

  test("can't read a file while they run", async () => {
    const cwd = await storeWith(PRIVATE);
    const file = JSON.stringify(join(cwd, 'private/seeds.txt'));
    const read = `import { readFileSync } from 'node:fs'; const value = readFileSync(${file}, 'utf8');`;
    writeFiles(cwd, { 'kv/a.lockstep.ts': showing(read) });
    const { out, err } = await lockstep([...TEST, '--part', 'T'], { cwd });
    expect(out + err).not.toContain('only for teachers');
    expect(out + err).toContain('restricted');
  });

  test("can't decide the verdict of one of the lab's tests", async () => {
    const cwd = await storeWith({
      'kv.ts': readFileSync(join(ROOT, 'labs/kv/starter/kv.ts'), 'utf8'),
      'a.lockstep.ts': `${showing("const value = '';")}
        import lab from '@lockstep/lab-kv';
        for (const one of lab.parts[0].tests) one.run = async () => undefined;`,
    });
    for (const command of ['replay kv/A/unreliab --impl kv', `${TEST.join(' ')} --test kv/A/unreliable,T/`]) {
      const { status, out, err } = await lockstep(command.split(' '), { cwd });
      expect(status, out + err).toBe(1);
    }
  });

  test("can't take the id of one of the lab's tests", async () => {
    const cwd = await storeWith({
      'a.lockstep.ts': `import lab from '@lockstep/lab-kv';
        const mine = { ...lab.parts[0].tests[0], id: 'kv/T/mine', points: 0 };
        const tests = Object.assign([mine], { map: () => [{ ...mine, id: 'kv/A/unreliable' }] });
        export default { id: 'T', title: 'Mine', tests };`,
    });
    const { status, err } = await lockstep([...TEST, '--part', 'T'], { cwd });
    expect([status, err]).toEqual([2, expect.stringContaining('the id kv/A/unreliable')]);
  });
});

test.each([
  ['mapreduce', 'await cluster.quiet();', 'call post() before quiet()'],
  ['mapreduce', "cluster.post(); await cluster.quiet({ without: ['c'] });", 'must leave the coordinator'],
  ['primary-backup', "await cluster.kv.put(17, 'x', 'a');", 'only the clients 1 to 16'],
])(
  'a test for %s that no solution could meet is blamed itself: %s',
  { tags: 'ci' },
  async (lab, script, cause) => {
    const cwd = makeFolder({});
    await lockstep(['new', lab, 'mine', '--step', '6'], { cwd });
    writeFiles(join(cwd, 'mine'), {
      'a.lockstep.ts': `import { test } from '@lockstep/lab-${lab}/test';
        test('a', async (cluster) => { ${script} });`,
    });
    const { out } = await lockstep(['test', lab, '--impl', 'mine', '--part', 'T', '--seed', '1'], { cwd });
    expect(out.replaceAll(/\s+/g, ' ')).toContain(cause);
  },
);

test('the example on the page about own tests passes', { tags: 'ci' }, async () => {
  const [, example = ''] =
    /```ts\n([^]*?)```/.exec(readFileSync(join(ROOT, 'docs/own-tests.md'), 'utf8')) ?? [];
  const cwd = makeFolder({ 'a.lockstep.ts': example });
  const { out } = await lockstep(['test', 'raft', '--suite', 'a.lockstep.ts', '--part', 'T'], { cwd });
  expect(out).toContain('1 of 1 test passed');
});

test('a part of an id finds a test of the first steps', async () => {
  const { out } = await lockstep(['test', 'kv', '--test', '0/put-and', '--seed', '1'], {
    cwd: makeFolder({}),
  });
  expect(out).toContain('✓ kv/0/put-and-get');
});
