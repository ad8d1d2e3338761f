import type { Host, ShardAdministrator } from '@lockstep/api';
import type { Sharding } from './messages.ts';

/** A front end writes this key to its disk before it adds the groups. */
const JOINING = 'joining';

/** One front end adds the groups. This is how often the others check whether it has finished. */
const LOOK_EVERY_MS = 100;

/** Makes sure that all groups have joined the sharded store. This only has work to do on the first start. */
export async function joinGroups(
  host: Host,
  controller: ShardAdministrator,
  { groups, isFounder }: Sharding,
): Promise<void> {
  const findMissing = async (): Promise<Sharding['groups']> => {
    const { groups: known } = await controller.query();
    return groups.filter(({ number }) => !Object.hasOwn(known, String(number)));
  };
  let missing = await findMissing();
  while (missing.length > 0 && !isFounder) {
    await host.clock.sleep(LOOK_EVERY_MS);
    missing = await findMissing();
  }
  if (missing.length === 0) return;
  if ((await host.disk.read(JOINING)) !== undefined) {
    // An earlier process crashed while adding the groups, so its join may be in the controller's log but not yet
    // committed. Commit a no-op first. Once the no-op is committed, the old join has either taken effect or never
    // will.
    await controller.leave([]);
    missing = await findMissing();
    if (missing.length === 0) return;
  }
  await host.disk.write({ [JOINING]: true });
  await controller.join(Object.fromEntries(missing.map(({ number, servers }) => [String(number), servers])));
}
