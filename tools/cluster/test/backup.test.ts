import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import type { Host } from '@lockstep/api';
import type { Recorder } from '../src/backup/recorder.ts';
import { serveBackups } from '../src/backup/service.ts';
import type { BackupRpc } from '../src/backup/service.ts';
import { BackupSource } from '../src/backup/take.ts';
import { checkBackup, followCluster, restoreBackup, takeBackup, type BackupHeader } from '../src/index.ts';
import { Clusters, type Started } from './support/clusters.ts';

const clusters = new Clusters();
const { folder } = clusters;
const file = join(folder, 'first.backup');
let firstAt: Started['at'] = { host: '127.0.0.1', port: 0 };

test("a cluster starts from a backup, or from a standby's folder", async () => {
  const first = await clusters.start('first');
  firstAt = first.at;
  await first.redis.set('x', 'in the backup');
  await first.redis.incr('n');
  execFileSync('mkfifo', [join(folder, 'pipe')]);
  await expect(takeBackup(first.at, join(folder, 'pipe'))).rejects.toThrow('is not a regular file');
  writeFileSync(file, '');
  symlinkSync(file, join(folder, 'latest'));
  await takeBackup(first.at, join(folder, 'latest'));
  await first.redis.set('x', 'too late');
  const data = join(folder, 'standby');
  const stop = new AbortController();
  await followCluster({ at: first.at, data, signal: stop.signal, followed: () => stop.abort() });
  await first.stop();

  await restoreBackup(file, join(folder, 'second'));
  const [second, standby] = await Promise.all([clusters.start('second'), clusters.start('standby')]);
  expect([await second.redis.get('x'), await second.redis.incr('n')]).toEqual(['in the backup', 2]);
  expect([await standby.redis.get('x'), await standby.redis.incr('n')]).toEqual(['too late', 2]);
  const own = join(data, 'restored-000000001.backup');
  await expect(takeBackup(standby.at, own, { force: true })).rejects.toThrow("a store's own data");
});

test("a restored folder doesn't start without its backup file", { tags: 'ci' }, async () => {
  await restoreBackup(file, clusters.in('tidied'));
  await (await clusters.start('tidied')).stop();
  const part = clusters.in('tidied/restored-000000001.backup');
  renameSync(part, `${part}.away`);
  await expect(clusters.start('tidied')).rejects.toThrow('Put the file back');
  renameSync(`${part}.away`, part);
  expect(await (await clusters.start('tidied')).redis.get('x')).toBe('in the backup');
});

test('a slow backup leaves the one that has overtaken it', { tags: 'ci' }, async () => {
  const { at, redis } = await clusters.start('overtaken');
  const target = clusters.in('overtaken.backup');
  let newer: BackupHeader | undefined;
  vi.spyOn(BackupSource.prototype, 'write').mockImplementationOnce(async function (
    this: BackupSource,
    ...args
  ) {
    await redis.set('later', 'write');
    newer = await takeBackup(at, target);
    return this.write(...args);
  });
  await expect(takeBackup(at, target)).rejects.toThrow('another command has written a newer backup');
  expect((await checkBackup(target)).header).toEqual(newer);
});

test("a standby can be stopped while the cluster isn't responding", async () => {
  const silent = createServer().listen(0, '127.0.0.1');
  clusters.opened(() => silent.close());
  await once(silent, 'listening');
  const { port } = silent.address() as AddressInfo;
  const stop = new AbortController();
  silent.on('connection', (socket) => socket.once('data', () => stop.abort()));
  const data = join(folder, 'silent');
  await followCluster({ at: { host: '127.0.0.1', port }, data, signal: stop.signal });
});

test('a recording is kept while it is being read, however many others are made', async () => {
  let service: Partial<BackupRpc> = {};
  const scope = { serve: (given: object) => void (service = given) };
  const host = { clock: { now: () => 0, after: () => undefined }, scope: () => scope } as unknown as Host;
  const recorder = {
    position: {},
    record: () => ({ pieces: [new Uint8Array([1, 2])] }),
  } as unknown as Recorder;
  serveBackups(host, recorder);
  const pins = Array.from({ length: 20 }, () => service.pin?.({ hold: undefined, after: undefined }));
  expect(service.read?.({ id: pins[0]?.id ?? 0, offset: 1 })).toEqual(new Uint8Array([2]));
});

test("a damaged file, a file that isn't a backup, and a backup of another system are refused", async () => {
  const bytes = readFileSync(file);
  const refusals: readonly (readonly [Buffer, string])[] = [
    [bytes.subarray(0, -70), 'is damaged: it has'],
    [Buffer.concat([bytes, Buffer.from('x')]), 'is damaged: it has'],
    [
      Buffer.from(bytes.map((byte, n) => (n === bytes.length - 80 ? byte ^ 1 : byte))),
      'checksum does not match',
    ],
    [Buffer.from('# notes\n'), 'is not a Lockstep backup'],
  ];
  for (const [changed, reason] of refusals) {
    writeFileSync(join(folder, 'changed'), changed);
    await expect(restoreBackup(join(folder, 'changed'), join(folder, 'new'))).rejects.toThrow(reason);
  }
  await expect(restoreBackup(file, join(folder, 'first'))).rejects.toThrow('is not empty');

  await restoreBackup(file, join(folder, 'log'));
  const other = await clusters.begin('log', { system: 'raft', servers: 1 });
  await expect(other.ready()).rejects.toThrow(
    "was written by kv (the reference); it can't be read by a bare log",
  );
  await expect(takeBackup(firstAt, file)).rejects.toThrow('Could not back up 127.0.0.1:');
});
