import { shardsOf } from '../../src/config.ts';
import { broken } from '../../src/words.ts';
import type { Stage } from './test.ts';

/** Far more than a snapshot can grow during one change, so its size shows whether this value is still there. */
const LARGE_BYTES = 20_000;
/** The pauses before each measurement. A group may delete in the background. */
const PAUSES_MS = [0, 1000, 19_000];

/** Puts a large value into a shard of group 1, and runs a script. If that moves the shard, group 1 must delete it. */
export async function expectDeletion(
  { cluster, world, admin, load }: Stage,
  shard: number,
  script: () => Promise<void>,
): Promise<void> {
  const large = [cluster.keys(1)[shard] ?? ''];
  const snapshotSize = async (): Promise<number> => {
    const staying = shardsOf(await admin.query(), 1).findLast((one) => one !== shard) ?? shard;
    return load.snapshotSize(1, load.keys[staying] ?? '');
  };
  await load.write(large, LARGE_BYTES);
  const before = await snapshotSize();
  await script();
  if (shardsOf(await admin.query(), 1).includes(shard)) return;

  let after = before;
  for (const ms of PAUSES_MS) {
    await world.sleep(ms);
    after = await snapshotSize();
    // A small value keeps the rest of the test quick.
    if (after < before - LARGE_BYTES / 2) return load.update(large);
  }
  const values = { shard, bytes: LARGE_BYTES, gid: 1, before, after };
  world.fail(broken('snapshot size/moved shard', values, { kind: 'budget' }));
}
