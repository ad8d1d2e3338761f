import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DiskError } from '@lockstep/api';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { lockDirectory, describeOwnProcess } from '../../src/disk/lock.ts';

describe('a directory lock', () => {
  let directory: string;
  beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'lockstep-lock-'))));
  afterEach(() => rmSync(directory, { recursive: true, force: true }));

  const leaveLock = (number: number, owner: unknown): void =>
    writeFileSync(join(directory, `lock-${number}`), JSON.stringify(owner));

  /** Takes the lock, checks its number, and releases it. */
  const lockAndRelease = async (number: number): Promise<void> => {
    const lock = await lockDirectory(directory);
    expect(readdirSync(directory)).toEqual([`lock-${number}`]);
    await lock.release();
  };

  it('keeps everyone else out until it is released', async () => {
    const lock = await lockDirectory(directory);
    await expect(lockDirectory(directory)).rejects.toThrow(DiskError);
    await expect(lockDirectory(directory)).rejects.toThrow(
      new RegExp(`is in use by process ${process.pid}: stop it first, or give each node its own directory`),
    );
    await lock.release();
    await lockAndRelease(2);
  });

  it("leaves the user's files that have similar names", async () => {
    for (const name of ['claim-form.pdf', 'lock-1']) writeFileSync(join(directory, name), 'mine');
    await (await lockDirectory(directory)).release();
    await (await lockDirectory(directory)).release();
    expect(readdirSync(directory).toSorted()).toEqual(['claim-form.pdf', 'lock-1', 'lock-3']);
  });

  it("works however the directory's path is spelled", async () => {
    const lock = await lockDirectory(directory);
    await expect(lockDirectory(`${directory}/../${directory.split('/').at(-1)}/`)).rejects.toThrow(DiskError);
    await lock.release();
  });

  it('of a running process also keeps out other processes', async () => {
    const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
    try {
      leaveLock(7, { pid: child.pid, startedAt: '', token: 't' });
      await expect(lockDirectory(directory)).rejects.toThrow(`process ${child.pid}`);
    } finally {
      child.kill('SIGKILL');
    }
  });

  it('of a killed process is ignored', async () => {
    const child = spawn(process.execPath, ['-e', '']);
    await new Promise((resolve) => child.on('exit', resolve));
    leaveLock(7, { pid: child.pid, startedAt: '', token: 't' });
    await lockAndRelease(8);
  });

  it('of a process whose pid has been reused is ignored', async () => {
    const own = await describeOwnProcess();
    leaveLock(3, { pid: process.ppid, startedAt: `${own.startedAt} earlier`, token: 't' });
    await lockAndRelease(4);
  });

  it('of an earlier process with our own pid is ignored', async () => {
    leaveLock(3, { pid: process.pid, startedAt: 'before the machine was restarted', token: 't' });
    await lockAndRelease(4);
  });

  it('that a machine crash left unreadable is ignored', async () => {
    for (const content of ['', '{', '\0\0\0', 'null', '[]', '{"pid":"1"}']) {
      writeFileSync(join(directory, 'lock-100'), content);
      await (await lockDirectory(directory)).release();
      expect(readdirSync(directory).toSorted()).toEqual(['lock-100', 'lock-101']);
      rmSync(join(directory, 'lock-101'));
    }
  });

  it('goes to exactly one of several processes that find it abandoned at the same time', async () => {
    const rounds = process.env['LOCKSTEP_FULL'] === '1' ? 20 : 3;
    for (let round = 1; round <= rounds; round++) {
      const attempts = await Promise.allSettled(Array.from({ length: 12 }, () => lockDirectory(directory)));
      const locks = attempts.flatMap((attempt) => (attempt.status === 'fulfilled' ? [attempt.value] : []));
      expect(locks).toHaveLength(1);
      for (const lock of locks) await lock.release();
      expect(readdirSync(directory)).toHaveLength(1);
    }
  });

  it('of a process in another container holds until that process exits', async ({ skip }) => {
    skip(spawnSync('flock', ['--version']).status !== 0, "This needs Linux's flock");
    // The pid in such a lock file is meaningless here: it belongs to another process, or to none.
    leaveLock(7, { pid: 2 ** 30, startedAt: '', token: 't' });
    const other = spawn('flock', [directory, 'cat'], { stdio: ['pipe', 'pipe', 'inherit'] });
    other.stdin.write('locked');
    await new Promise((resolve) => other.stdout.once('data', resolve));
    await expect(lockDirectory(directory)).rejects.toThrow('in use by a process in another container');
    other.stdin.end();
    await new Promise((resolve) => other.on('exit', resolve));
    const lock = await lockDirectory(directory);
    await expect(lockDirectory(directory)).rejects.toThrow(`process ${process.pid}`);
    await lock.release();
  });

  it('can be released after the directory has been deleted', async () => {
    const lock = await lockDirectory(directory);
    rmSync(directory, { recursive: true });
    await expect(lock.release()).resolves.toBeUndefined();
  });
});
