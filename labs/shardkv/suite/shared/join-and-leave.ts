import type { Cluster, Task } from '../../src/cluster.ts';

/** Makes a group join and leave until the machine is told to stop. The group ends up as a member. */
export function joinAndLeaveLoop(cluster: Cluster, group: number, restMs: number): Task {
  return async (machine) => {
    const one = machine.makeAdministrator();
    while (!machine.isStopping) {
      await one.join(cluster.serversOf([group]));
      await machine.sleep(restMs);
      await one.leave([group]);
      await one.query();
    }
    await one.join(cluster.serversOf([group]));
  };
}
