import { Command } from 'commander';
import { realpathSync, symlinkSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cacheFolder } from '../../../test-harness/runner/src/places.mjs';
import { describeSandbox, refuseWildcardCache } from '../src/grading/with-queue.ts';
import { expandHome } from '../src/terminal/home.ts';
import { needsPolling } from '../src/testing/watch.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

test('a leading ~ means the home folder in paths, and nowhere else', () => {
  const command = new Command()
    .argument('<path...>')
    .option('--impl <folder>')
    .option('--with <layer=folder>')
    .option('--seed <seed>')
    .parse(['~', '~x', 'a/~/b', '--impl=~\\lab', '--with', 'raft=~/r', '--seed', '~'], { from: 'user' });
  expandHome(command);
  expect(command.processedArgs).toEqual([[homedir(), '~x', 'a/~/b']]);
  expect(command.opts()).toEqual({ impl: `${homedir()}\\lab`, with: `raft=${homedir()}/r`, seed: '~' });
});

test('the commands expand ~', async () => {
  expect((await lockstep(['replay', '~/no-such-failure.json'], { cwd: makeFolder() })).err).toContain(
    join(homedir(), 'no-such'),
  );
});

test('a relative cache folder behind a link becomes its real path', () => {
  const folder = realpathSync(makeFolder({ 'real/file': '' }));
  symlinkSync('real', join(folder, 'link'));
  vi.stubEnv('LOCKSTEP_CACHE', relative('.', join(folder, 'link/cache')));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(cacheFolder(ROOT)).toBe(join(folder, 'real/cache'));
});

test("--watch polls on WSL's Windows drives, but not on ext4 or for a missing folder", () => {
  expect(needsPolling('/mnt/c/lab', () => ({ type: 0x01021997 }))).toBe(true);
  expect(needsPolling('/home/lab', () => ({ type: 0xef53 }))).toBe(false);
  expect(needsPolling(join(makeFolder(), 'missing'))).toBe(false);
});

test("the grader says why a refused bwrap isn't used", () => {
  expect(describeSandbox(['limits'], 'setting up uid map: Permission denied').map(String)).toEqual([
    'operating system sandbox: limits',
    expect.stringMatching(/uid map: Permission denied.*user namespaces/),
  ]);
});

test('submissions never run with a * in the path of the cache', () => {
  expect(() => refuseWildcardCache('/a*b/cache')).toThrow('Set LOCKSTEP_CACHE to another folder');
  expect(() => refuseWildcardCache('/a b/cache')).not.toThrow();
});
