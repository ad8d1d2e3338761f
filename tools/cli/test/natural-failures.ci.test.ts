import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder } from './run-cli.ts';

test("replies that are still in flight on a slow link don't count as idle traffic", async () => {
  const impl = join(import.meta.dirname, 'fixtures/natural-failures/late-replies.tgz');
  const args = ['test', 'primary-backup', '--impl', impl, '--test', 'D/scale-worlds', '--seed', '3'];
  expect(await lockstep(args, { cwd: makeFolder() })).toMatchObject({ status: 0 });
});
