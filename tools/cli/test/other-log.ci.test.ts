import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { lockstep, makeFolder, type Outcome } from './run-cli.ts';

const [at] = await findFreeAddresses(1);
const DOOR = ['--host', `${at?.host}`, '--port', `${at?.port}`];
const RUN = ['run', 'kv', '--data', 'store', '--servers', '1', ...DOOR, '--embedded'];

/** What 1.5.0 wrote for each of our logs. */
const VAGUE = {
  version: 'lockstep-cluster/1',
  system: 'kv',
  servers: 1,
  code: { kv: 'reference', raft: 'reference' },
};

test.each([
  ['paxos', 'reference'],
  ['zab', 'paxos'],
  ['reference', 'zab'],
])('a folder of the log %s refuses %s unchanged, and prints a command that works', async (log, other) => {
  const cwd = makeFolder();
  const run = (args: readonly string[]): Promise<Outcome> =>
    lockstep(args, { cwd, onOutput: (text, interrupt) => void (/leads.*\n$/.test(text) && interrupt()) });
  const manifest = join(cwd, 'store/cluster.json');
  const disk = (): string => readFileSync(join(cwd, 'store/n1/disk/disk.log'), 'hex');
  await run([...RUN, '--with', `raft=${log}`]);
  const current = readFileSync(manifest, 'utf8');
  for (const text of [current, JSON.stringify(VAGUE), undefined]) {
    if (text === undefined) rmSync(manifest);
    else writeFileSync(manifest, text);
    const before = disk();
    const { status, err } = await run([...RUN, '--with', `raft=${other}`]);
    expect([status, disk()]).toEqual([2, before]);
    expect(await run(/run kv .*/.exec(err)?.[0].split(' ') ?? [])).toMatchObject({ status: 0, err: '' });
    expect(readFileSync(manifest, 'utf8')).toBe(current);
  }
});
