import { isAsset } from '@lockstep/site';
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { getSystemErrorName } from 'node:util';
import { create } from 'tar';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import * as picture from '../src/commands/check/picture-file.ts';
import { ownTarballsOf } from '../src/labs/course-edition.ts';
import { FULL_DISK } from '../src/system/full-disk.ts';
import { EXIT } from '../src/terminal/exit.ts';
import { asInternalError } from '../src/terminal/internal-error.ts';
import { FILES } from './output-paths.ts';
import { BINARY, lockstep, makeFolder, writeFiles } from './run-cli.ts';

let cwd: string;
beforeEach(() => void (cwd = makeFolder(FILES)));
afterEach(() => rmSync(cwd, { recursive: true }));

const run = (command: string) => lockstep(command.split(' '), { cwd });
const read = (path: string): string => readFileSync(join(cwd, path), 'utf8');
const CHECK = 'check history.jsonl --html';

describe('a lack of room is no internal error', () => {
  const tooLarge = new Error('EFBIG: file too large, write');
  it.for([
    ['a full disk', new Error('ENOSPC: no space left on device, write')],
    ['a quota', new Error(`${getSystemErrorName(-constants.errno.EDQUOT)}: write`)],
    ["a limit on a file's size", tooLarge],
    ['the cause of another error', new Error('The job failed.', { cause: tooLarge })],
    ["a child process's error", asInternalError('the build failed\nwrite a.wasm: file too large')],
  ] as const)('as %s', async ([, error]) => {
    vi.spyOn(picture, 'checkPictureFile').mockImplementationOnce(() => {
      throw error;
    });
    expect(await run(`${CHECK} page.html`)).toMatchObject({
      status: EXIT.usage,
      err: `lockstep: ${FULL_DISK}\n`,
    });
  });
});

describe('in a shell', { tags: ['ci'] }, () => {
  beforeEach(({ skip }) => skip(process.platform === 'win32', 'Windows has no sh'));
  const inShell = (script: string) =>
    spawnSync('sh', ['-c', `lockstep() { "$NODE" "$BINARY" "$@"; }; ${script}`], {
      cwd,
      env: { ...process.env, NODE: process.execPath, BINARY, LC_ALL: 'C' },
      encoding: 'utf8',
    });

  it('/dev/stdout gets the whole output, and a log keeps its earlier lines', () => {
    inShell(`{ echo earlier; lockstep ${CHECK} /dev/stdout; } > log`);
    expect(read('log')).toMatch(/^earlier\n<!doctype html>[^]*<\/html>\s*\S*linearizable/);
  });

  it('a history on standard input is an input', () => {
    expect(inShell('lockstep check - --html history.jsonl --force < history.jsonl').status).toBe(EXIT.usage);
    expect(read('history.jsonl')).toBe(FILES['history.jsonl']);
  });
});

it('--json and --junit need a file each', async () => {
  expect((await run('test raft --impl mine --json report --junit ./report')).err).toContain('the same file');
});

describe("the user's files beside ours", { tags: ['ci'] }, () => {
  const GRADE = 'grade code raft --config grading.yaml --jobs 1 --out results';

  it('outlast a regrade, which needs no --force after a grading that left no results', async () => {
    await run(GRADE);
    for (const name of ['results.json', 'times.json']) rmSync(join(cwd, 'results', name));
    expect((await run(GRADE)).status).toBe(EXIT.ok);
    const notes = { 'results/failures/ann/notes.json': '{}', 'results/code/marks.json': '{}' };
    writeFiles(cwd, { ...notes, 'results/failures/gone/a.json': '{ "version": "lockstep-failure/1" }' });
    await run(GRADE);
    expect(Object.keys(notes).map(read)).toEqual(['{}', '{}']);
    expect(existsSync(join(cwd, 'results/failures/gone'))).toBe(false);
  });

  it("outlast a failure's page and its shrunk run", async () => {
    const file = 'bug.json';
    const { out } = await run('replay raft/A/initial-election --impl mine');
    const [written = ''] = /\.lockstep\/failures\/\S+\.json/.exec(out) ?? [];
    writeFiles(cwd, { [file]: read(written), 'bug.html': 'mine', 'bug.shrunk.json': 'mine' });
    await run(`view ${file} --impl mine`);
    await run(`replay ${file} --impl mine --shrink`);
    expect(['bug.html', 'bug.shrunk.json'].map(read)).toEqual(['mine', 'mine']);
    expect(read('bug.2.shrunk.json')).toContain('lockstep-failure/');
  });
});

it("a site's older assets are known by their hash, and not by their names", () => {
  const ours = `page-${hash('sha256', 'old').slice(0, 12)}.js`;
  const theirs = 'app-0123456789ab.js';
  writeFiles(cwd, { [ours]: 'old', [theirs]: 'old' });
  expect([ours, theirs].filter((name) => isAsset(join(cwd, name)))).toEqual([ours]);
});

it("an update of a course deletes no copy that the teacher has made of the students' package", async () => {
  const [ours, copy] = ['lockstep-students-2.0.0-01234567.tgz', 'lockstep-students-week-1.tgz'];
  writeFiles(cwd, { 'package/tarball.txt': ours, 'lockstep/notes.txt': '' });
  for (const name of [ours, copy])
    await create({ gzip: true, cwd, file: join(cwd, 'lockstep', name) }, ['package']);
  expect(await ownTarballsOf(cwd)).toEqual([ours]);
});
