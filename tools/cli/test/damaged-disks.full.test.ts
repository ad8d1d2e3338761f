import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { lockstep, makeFolder } from './run-cli.ts';

const [at] = await findFreeAddresses(1);
const DOOR = ['--host', `${at?.host}`, '--port', `${at?.port}`];

test('a store whose disks are all damaged advises a backup', async () => {
  const cwd = makeFolder();
  const args = ['run', 'kv', '--data', 'store', ...DOOR, '--embedded'];
  for (const id of ['n1', 'n2', 'n3']) {
    mkdirSync(join(cwd, `store/${id}/disk`), { recursive: true });
    writeFileSync(join(cwd, `store/${id}/disk/disk.log`), '');
  }
  expect(await lockstep(args, { cwd })).toMatchObject({
    status: 1,
    err: expect.stringContaining('restore a backup'),
  });
});
