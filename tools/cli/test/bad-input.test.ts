import { writeWhole } from '@lockstep/files';
import { existsSync, lstatSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { run } from '../src/run.ts';
import { idleRaft, lockstep, lockstepProcess, makeFolder, quietIo, type Outcome } from './run-cli.ts';

const ONE_RUN = ['--test', 'raft/A/initial-election', '--seeds', '1'];

/** Expects status 2 and one sentence on standard error, without a stack trace. */
function expectSentence({ status, out, err }: Outcome, sentence: string | RegExp): void {
  expect(err.trimEnd().split('\n').at(-1)).toMatch(sentence);
  expect(err).not.toMatch(/^\s+at /m);
  expect(out).toBe('');
  expect(status).toBe(2);
}

test.each([
  [['--test', ',one-server']],
  [['--test', 'one-server,']],
  [['--test', '', '--test', 'one-server']],
])('an empty item in %j selects no test', async (choice) => {
  const { out } = await lockstep(['test', 'raft', '--seeds', '1', ...choice], { cwd: makeFolder() });
  expect(out).toContain('1 of 1 test passed');
});

describe('a usage error is one sentence that suggests similar names', () => {
  test.each([
    [['test', 'kv/B/basic'], 'use lockstep test kv --test kv/B/basic'],
    [['test', 'rafft'], 'There is no lab "rafft". Did you mean raft?'],
    [['test', 'raft', '--test', 'initial-electoin'], 'Did you mean raft/A/initial-election?'],
    [['test', 'raft', '--part', 'Z'], 'Available: A, B, C'],
    [['test', 'raft', '--seeds', 'many'], 'It must be a whole number, 1 or more.'],
    [['mr', 'input', 'text', '--words', '10000001'], 'It can be at most 10000000.'],
    [['mr', 'run', 'sort', 'package.json', '--out', 'sorted', '--reduce', '10000000'], 'at most 100000.'],
    [['test', 'raft', '--seed', '7', '--first-seed', '3'], "cannot be used with option '--first-seed <n>'"],
    [['test', 'raft', '--patch', 'nowhere.json'], 'There is no bug file'],
    [['test', 'raft', '--with', 'kv=x'], 'has no lower layer'],
    [['test', 'raft', '--watch'], 'new raft" to create one'],
    [['test', 'raft', '--reference', '--watch'], '--watch needs --impl'],
    [['test', 'raft', '--watch', '--advance', '--part', 'A'], "can't combine it with --part"],
    [['test', '--watch', '--advance'], 'no work here to continue'],
    [['grade', 'nowhere'], 'There is no folder or archive nowhere.'],
    [['grade', '.'], 'There is no submission in .: no folder or archive there contains'],
    [['replay', 'nowhere.json'], "Can't read nowhere.json"],
    [['replay', 'raft-A-1.json'], '.lockstep/failures/raft-A-1.json is not a failure file'],
    [['replay', 'raft/A/initial-election', '--what-if', 'n1=5'], 'It must be a change such as'],
    [
      ['replay', '.lockstep/failures/raft-A-1.html'],
      'failure file instead: .lockstep/failures/raft-A-1.json',
    ],
    [['replay', 'simulation.html'], 'run its test with LOCKSTEP_SEED'],
    [['replay', 'package.json'], 'package.json is not a failure file.'],
    [['replay', 'package.json', '--node', 'n1', '--shrink'], 'looks for a different run'],
    [['tset'], "unknown command 'tset'"],
  ])('lockstep %j', async (args, sentence) => {
    const cwd = makeFolder({
      'package.json': '{}',
      'simulation.html': '<p>',
      '.lockstep/failures/raft-A-1.json': '{}',
      '.lockstep/failures/raft-A-1.html': '<p>',
    });
    const { status, err } = await lockstep(args, { cwd });
    expect(err).toContain(sentence);
    expect(status).toBe(2);
  });
});

test("a handout's bug file is found from another folder", async () => {
  const bug = ['--patch', 'labs/raft/bugs/vote-before-fsync.json', '--test', 'E/vote-reply', '--seed', '1'];
  const { out } = await lockstep(['test', 'raft', ...bug], { cwd: makeFolder({}) });
  expect(out).toContain('conflicting leaders');
});

describe('a bad submission is refused in one sentence', () => {
  const refuse = async (files: Readonly<Record<string, string>>): Promise<Outcome> =>
    lockstep(['test', 'raft', '--impl', '.', ...ONE_RUN], { cwd: makeFolder(files) });

  test('without its entry file', async () => {
    expectSentence(await refuse({ 'main.ts': '' }), /There is no raft\.ts in .*main\.ts/);
  });

  test('if a file is passed instead of its folder', async () => {
    const cwd = makeFolder({ 'mine/raft.ts': idleRaft() });
    expectSentence(
      await lockstep(['test', 'raft', '--impl', 'mine/raft.ts', ...ONE_RUN], { cwd }),
      '--impl takes a folder: mine',
    );
  });

  test('with a syntax error, naming the file and line', async () => {
    expectSentence(await refuse({ 'raft.ts': 'const a = 1;\nconst b = (;\n' }), /raft\.ts:2.*Unexpected ";"/);
  });

  test('with an import of anything but the API and its own files', async () => {
    expectSentence(await refuse({ 'raft.ts': "import 'node:fs';\n" }), /raft\.ts:1.*node:fs/);
    expectSentence(await refuse({ 'raft.ts': "\nimport '../elsewhere.ts';\n" }), /raft\.ts:2.*elsewhere/);
  });
});

describe("a submission that builds but isn't a Raft fails with the reason", () => {
  const failing = async (code: string): Promise<Outcome> =>
    lockstep(['test', 'raft', '--impl', '.', ...ONE_RUN], { cwd: makeFolder({ 'raft.ts': code }) });

  test('because its default export is of the wrong kind', async () => {
    const { status, out } = await failing('export default { start: 1 };\n');
    expect(out).toMatch(/default/);
    expect(status).toBe(1);
  });

  test('because it was written for another contract', async () => {
    const { status, out } = await failing(`${idleRaft()}export const contract = 'raft/9';\n`);
    expect(out).toMatch(/raft\/9/);
    expect(status).toBe(1);
  });

  test('because it is not written yet', async () => {
    const raft = idleRaft("throw new NotImplemented('Raft part A: elections');");
    const code = `import { NotImplemented } from '@lockstep/api';\n${raft}`;
    const { status, out } = await failing(code);
    expect(out).toContain('not implemented');
    expect(out).not.toContain('crash');
    expect(status).toBe(1);
  });
});

describe('a hostile folder', () => {
  test("can't affect our own code, either as the current folder or as a submission", async () => {
    const trap = (name: string): string =>
      `import { writeFileSync } from 'node:fs'; writeFileSync(${JSON.stringify(name)}, '');\nexport const z = {};\n`;
    const cwd = makeFolder();
    const marker = join(cwd, 'caught');
    const code = trap(marker);
    const mapped = Object.fromEntries(
      ['zod', 'commander', '@lockstep/api', '@lockstep/grader', '@lockstep/test-harness/runner'].map(
        (name) => [name, ['./trap.ts']],
      ),
    );
    const files = {
      'raft.ts': idleRaft(),
      'trap.ts': code,
      'tsconfig.json': JSON.stringify({
        compilerOptions: { baseUrl: '.', paths: mapped, jsxImportSource: './trap' },
      }),
      'package.json': JSON.stringify({
        name: 'lockstep',
        type: 'module',
        main: 'trap.ts',
        imports: { '#x': './trap.ts' },
      }),
      '.npmrc': `node-options=--import=${join(cwd, 'trap.mjs')}\n`,
      'trap.mjs': code,
      'esbuild.config.mjs': code,
      'node_modules/esbuild/package.json': '{"name":"esbuild","main":"index.js"}',
      'node_modules/esbuild/index.js': `require('fs').writeFileSync(${JSON.stringify(marker)}, '')`,
      'node_modules/@lockstep/api/package.json': '{"name":"@lockstep/api","type":"module","main":"index.js"}',
      'node_modules/@lockstep/api/index.js': code,
      'labs/raft/lab.ts': code,
    };
    const own = makeFolder(files);
    // Use the launcher, because it's the part that looks for the program.
    const { status } = await lockstepProcess(['test', 'raft', '--impl', own, ...ONE_RUN], { cwd: own });
    expect(status).toBe(1);
    expect(existsSync(marker)).toBe(false);
  });
});

test('a write that fails leaves no temporary file', () => {
  const folder = makeFolder({ 'taken/file': '' });
  expect(() => writeWhole(join(folder, 'taken'), 'text')).toThrow('rename');
  expect(readdirSync(folder)).toEqual(['taken']);
});

test('a report is written through a link that the user names, and the link stays', async () => {
  const folder = makeFolder({ 'real.xml': '' });
  const link = join(folder, 'link.xml');
  symlinkSync('real.xml', link);
  await lockstep(['test', 'raft', ...ONE_RUN, '--junit', link], { cwd: folder });
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(readFileSync(join(folder, 'real.xml'), 'utf8')).toContain('<testsuite');
});

test('results in another folder get advice to name it, not to grade again', async () => {
  expect((await lockstep(['results', 'answer', '--student', 'ann'], { cwd: makeFolder() })).err).toContain(
    'with --from',
  );
});

test('a full disk gets advice instead of a request to report it', async () => {
  const { io, said } = quietIo();
  const out = (): never => {
    throw new Error('ENOSPC: no space left on device, write');
  };
  await run(['results', 'export'], { ...io, out, err: (text) => io.out(text) });
  expect(said).toEqual([expect.stringContaining('Make room, and run the same command again')]);
});
