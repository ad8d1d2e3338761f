import type { Host, ShardAdministrator } from '@lockstep/api';
import type { ReplicaGroup } from '../messages.ts';

/** This key is on a front end's disk while it changes the configuration. */
const JOINING = 'joining';

/** Makes these groups join and one leave, unless they already have. Only one front end may call this. */
export async function configure(
  { disk }: Host,
  controller: ShardAdministrator,
  members: readonly ReplicaGroup[],
  leaving: number | undefined,
): Promise<void> {
  for (;;) {
    const latest = await controller.query();
    const has = (number: number | undefined): boolean => Object.hasOwn(latest.groups, String(number));
    const missing = members.filter(({ number }) => !has(number));
    if (missing.length === 0 && !has(leaving)) return;
    if ((await disk.read(JOINING)) === undefined) {
      await disk.write({ [JOINING]: true });
      if (leaving !== undefined && has(leaving)) await controller.leave([leaving]);
      else await controller.join(Object.fromEntries(missing.map(({ number, servers }) => [number, servers])));
    } else {
      // An earlier process may have crashed with its change in the controller's log but not yet committed. Once a
      // no-op is committed, that change has either taken effect or never will.
      await controller.leave([]);
    }
    await disk.write({ [JOINING]: undefined });
  }
}
