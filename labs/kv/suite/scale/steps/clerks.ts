import type { KvClerk } from '@lockstep/api';
import type { Client } from '../../../src/client.ts';
import { ignoreUnknownOutcome } from '../../../src/load.ts';
import { ELECTION_MS } from '../../shared/choices.ts';
import { boundLog, fillSnapshot, NO_VERSION } from '../costs.ts';
import { lateCopies } from '../networks.ts';
import { EXECUTED_MS, inParallel, PER_KEY, QUIET_MS } from '../stage.ts';
import type { Step } from '../stage.ts';

/** How many of the earliest clerks write again. */
const EARLIEST = 8;

/**
 * Writes with the maximum number of clerks that the servers must remember. The servers must remember the earliest
 * clerks despite reads and a crash. After the earliest clerks write again, new clerks must not evict them. One extra
 * clerk keeps retrying throughout.
 */
export const manyClerks: Step = async (stage, drawn, faults) => {
  const { cluster, one, two } = stage;
  const count = stage.settings.maxClerks ?? drawn;
  const keys = stage.freshKeys(count / PER_KEY);
  const own = stage.freshKey();
  await stage.weaken(faults);
  await stage.run(two, 'an append', (machine) => stage.append(machine, own));
  const retrying = await stage.beginUnanswered(two, 'an append without a reply', (machine) =>
    ignoreUnknownOutcome(() => stage.clerk(machine).append(own, cluster.token())),
  );
  cluster.world.pause(two);
  const append = (machine: Client, clerk: KvClerk, i: number): Promise<void> =>
    stage.remembered(machine, () => clerk.append(keys[i % keys.length] ?? '', cluster.token()));
  const earliest: KvClerk[] = [];
  await stage.run(one, `${count} clerks that write`, async (machine) => {
    earliest.push(
      ...Array.from({ length: Math.min(EARLIEST, Math.ceil(count / 2)) }, () => machine.makeClerk()),
    );
    await Promise.all(earliest.map((clerk, i) => append(machine, clerk, i)));
    await inParallel(count - earliest.length, 128, (i) => append(machine, machine.makeClerk(), i));
    await inParallel(2, 2, () => machine.makeClerk().get(own));
  });
  await stage.crash(faults);
  await stage.run(one, 'the earliest clerks again', async (machine) => {
    const reject = (clerk: KvClerk): Promise<void> =>
      stage.remembered(machine, () => clerk.putIf(own, '', NO_VERSION));
    await Promise.all(earliest.map((clerk, i) => (i % 2 === 0 ? reject(clerk) : append(machine, clerk, i))));
    await inParallel(Math.min(EARLIEST, count - earliest.length), 1, (i) =>
      append(machine, machine.makeClerk(), i),
    );
    await Promise.all(earliest.map((clerk, i) => append(machine, clerk, i)));
  });
  stage.repair();
  await stage.finish([retrying], 'an append without a reply');
  await stage.readKeys([own, ...keys]);
  await boundLog(stage);
};

/** The maximum number of clerks that are created just to make the servers forget others. */
const EVICTING = 40;
const COPY_MS = 3 * ELECTION_MS;

/**
 * While a minority is down, clerks write once and are then forgotten. Their duplicates arrive after the minority has
 * caught up. If the servers handle these duplicates inconsistently, their sessions diverge, which shows after a
 * leader change.
 */
export const manyVisitors: Step = async (stage, count, faults) => {
  const { cluster, one } = stage;
  const { maxClerks = Infinity } = stage.settings;
  const key = stage.freshKey();
  const visit = (clerks: number): Promise<void> =>
    stage.run(one, `${clerks} clerks that write once`, (machine) =>
      inParallel(clerks, 1, () => stage.append(machine, key, machine.makeClerk())),
    );
  cluster.network.use(lateCopies(one, COPY_MS));
  await visit(count);
  const copiesAt = cluster.world.now + COPY_MS;
  stage.repair();
  await fillSnapshot(stage);
  await cluster.sleep(QUIET_MS);
  await stage.weaken({ ...faults, isMinorityDown: true });
  await visit(maxClerks <= EVICTING ? maxClerks : 1);
  await fillSnapshot(stage);
  await stage.crash({ crash: 'leader' }, async () => {
    await cluster.sleep(Math.max(0, copiesAt + EXECUTED_MS - cluster.world.now));
    await visit(1);
    await stage.run(one, 'a clerk that stays', async (machine) => {
      const clerk = stage.replaceClerk(machine);
      await stage.remembered(machine, () => clerk.append(key, cluster.token()));
    });
  });
  await stage.run(one, 'a clerk that stays', (machine) =>
    stage.remembered(machine, () => stage.clerk(machine).append(key, cluster.token())),
  );
  await stage.readKeys([key]);
};
