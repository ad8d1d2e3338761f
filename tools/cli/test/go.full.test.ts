import { LineIndex, parseFailure } from '@lockstep/test-harness/trace';
import { execFileSync } from 'node:child_process';
import { existsSync, globSync, readFileSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { exampleFiles, PANICS } from '../../go/test/example-files.ts';
import { hasGo } from '../../go/test/example.ts';
import { lockstep, lockstepProcess, makeFolder, writeFiles } from './run-cli.ts';

const ONE = ['--test', 'raft/A/initial-election', '--seed', '1'];
const FILE = '.lockstep/failures/raft-A-initial-election-1.json';

/** Returns the files of a repository named `mit`, with what such a repository tends to collect. */
function repository(edits = {}): Record<string, string> {
  const own = Object.entries(exampleFiles(edits)).map(([path, text]) => [`mit/src/${path}`, text] as const);
  return {
    ...Object.fromEntries(own),
    'mit/Makefile': 'all:\n',
    'mit/src/main/book.txt': 'word '.repeat(400_000),
    'mit/src/mr/worker.go': 'package mr\nfunc unfinished( {\n',
    'mit/viewer/logs.ts': 'export {};\n',
  };
}

describe('a student who writes Go', () => {
  beforeEach((context) => context.skip(!hasGo, "Go isn't installed"));

  test('gets the same run from each form of the repository, and nothing is written into it', async () => {
    const cwd = makeFolder(repository(PANICS));
    symlinkSync('worker.go', join(cwd, 'mit/src/mr/old.go'));
    symlinkSync('/nowhere', join(cwd, 'mit/src/logs'));
    execFileSync('tar', ['czf', '../lab3a-handin.tar.gz', 'Makefile', 'src'], { cwd: join(cwd, 'mit') });
    const before = readdirSync(join(cwd, 'mit'), { recursive: true });
    expect((await lockstep(['submit', 'raft', 'mit'], { cwd })).status).toBe(0);
    const hashes = new Set<string>();
    for (const impl of ['mit', 'mit/src', 'mit/src/raft1', 'lab3a-handin.tar.gz', 'raft-submission.zip']) {
      const { err, out } = await lockstep(['test', 'raft', '--impl', impl, ...ONE], { cwd });
      expect(err + out, impl).toMatch(/interface of 2025[^]*index out of range[^]*raft1\/raft\.go:\d+/);
      // An archive's files have no path.
      expect(out.includes('(mit/src/raft1/raft.go:'), impl).toBe(impl.startsWith('mit'));
      hashes.add((JSON.parse(readFileSync(join(cwd, FILE), 'utf8')) as { traceHash: string }).traceHash);
    }
    expect(hashes.size).toBe(1);
    const inside = { cwd: join(cwd, 'mit/src/raft1') };
    const { out } = await lockstep(['test', 'raft', '--impl', '.', ...ONE], inside);
    const again = await lockstep(['replay', /replay (\S+\.json)/.exec(out)?.[1] ?? ''], inside);
    expect(again.out).toContain('the same as when it was recorded');
    expect(readdirSync(join(cwd, 'mit'), { recursive: true })).toEqual(before);
  });

  test('passes --env to the code, and a replay keeps it unless it gets another', async () => {
    const edits = { '"bytes"': '"bytes"; "os"', 'go r.tick()': 'panic("got " + os.Getenv("VERBOSE"))' };
    const cwd = makeFolder(repository(edits));
    await lockstep(['test', 'raft', '--impl', 'mit', ...ONE, '--env', 'VERBOSE=0', '--env', 'VERBOSE=é=1'], {
      cwd,
    });
    expect((await lockstep(['replay', FILE], { cwd })).out).toMatch(/got é=1[^]*the same as when/);
    const { out, err } = await lockstep(['replay', FILE, '--env', 'VERBOSE=2'], { cwd });
    expect(err + out).toMatch(/other values for --env[^]*got 2/);
    expect(err).not.toContain('The code has changed');
  });

  test("sees a handler's own line for a request, and never the sender's", async () => {
    const cwd = makeFolder(repository({ 'isUpToDate &&': '(isUpToDate || r.me >= 0) &&' }));
    const lines = readFileSync(join(cwd, 'mit/src/raft1/raft.go'), 'utf8').split('\n');
    const call = lines.findIndex((line) => line.includes('.Call(')) + 1;
    await lockstep(['test', 'raft', '--test', 'raft/B/rejoin', '--impl', 'mit', '--seeds', '30'], { cwd });
    // The bug shows with about a fifth of the seeds. The reported run is the one with a page.
    const [page = ''] = globSync('.lockstep/failures/*.html', { cwd });
    const file = readFileSync(join(cwd, page.replace(/html$/, 'json')), 'utf8');
    const failure = parseFailure(file);
    const events = failure.trace?.events ?? [];
    const index = new LineIndex(failure.lines);
    const shown = events
      .filter(({ kind, text }) => kind === 'deliver' && text.includes('AppendEntries {'))
      .map(({ sequence }) => index.placeOf(index.lineOf(sequence) ?? 0).line);
    expect(shown.filter((line) => line > 0)).not.toEqual([]);
    expect(shown).not.toContain(call);
  });

  test('sees a compile error and then a pass while watching', async () => {
    const cwd = makeFolder(repository({ 'r.postpone()': 'r.later()' }));
    let waits = 0;
    const { out, err } = await lockstep(['test', 'raft', '--impl', 'mit', ...ONE, '--watch'], {
      cwd,
      onOutput: (text, interrupt) => {
        if (text.split('Watching').length - 1 === waits) return;
        if (++waits === 1)
          writeFiles(cwd, { 'mit/src/raft1/raft.go': exampleFiles()['raft1/raft.go'] ?? '' });
        else interrupt();
      },
    });
    expect(err).toMatch(/mit\/src\/raft1\/raft\.go:\d+:\d+: r\.later undefined/);
    expect(out).toContain('1 of 1 test passed');
  });

  test('shrinks a failure, asks "what if", and opens its page without Go or the code', async () => {
    const cwd = makeFolder(repository(PANICS));
    await lockstep(['test', 'raft', '--impl', 'mit', ...ONE], { cwd });
    let isStopped = false;
    const shrunk = await lockstep(['replay', FILE, '--shrink'], {
      cwd,
      onOutput: (text, interrupt) => {
        if (isStopped || !text.includes(' → ')) return;
        isStopped = true;
        interrupt();
      },
    });
    expect(shrunk.out).toMatch(/index out of range[^]*Shrunk: /);

    let answer: Promise<string> | undefined;
    await lockstep(['view', FILE, '--serve'], {
      cwd,
      onOutput: (text, interrupt) => {
        const [, origin, token = ''] = /(http:\S+)\/\?token=(\w+)\n/.exec(text) ?? [];
        if (origin === undefined || answer !== undefined) return;
        const body = JSON.stringify({ overrides: { 'crash:s0:100000': 50 } });
        answer = fetch(`${origin}/run`, { method: 'POST', headers: { 'x-token': token }, body })
          .then((response) => response.text())
          .finally(interrupt);
      },
    });
    expect(await answer).toMatch(/^(?=[^]*crash \(added by you\))(?=[^]*fields\/votedFor)/);

    const withoutGo = { cwd, env: { PATH: '' } };
    const replayed = await lockstepProcess(['replay', FILE, '--lang', 'zh-CN'], withoutGo);
    expect([replayed.status, replayed.err]).toEqual([4, expect.stringContaining('PATH 中没有 "go"')]);
    for (const isKept of [true, false]) {
      if (!isKept) rmSync(join(cwd, 'mit'), { recursive: true });
      expect((await lockstepProcess(['view', FILE, '--out', `${isKept}.html`], withoutGo)).status).toBe(0);
      expect(existsSync(join(cwd, `${isKept}.html`))).toBe(true);
    }
  });

  test.each([
    ['test raft --impl mit --test raft/E/scale-worlds', "Skipped raft/E/scale-worlds. MIT's lab doesn't ask"],
    ['test raft --impl mit --reached', 'only with TypeScript'],
    ['test shardkv --with raft=mit', '--with works only with TypeScript'],
    ['test paxos --impl mit', 'Go'],
    ['run kv --impl mit', 'only in the simulator'],
    ['chaos kv --impl mit', 'only in the simulator'],
  ])('is told in one line why "%s" does nothing', async (command, reason) => {
    const { status, err } = await lockstep(command.split(' '), { cwd: makeFolder(repository()) });
    expect([status, err.trimEnd().split('\n').at(-1)]).toEqual([2, expect.stringContaining(reason)]);
  });
});
