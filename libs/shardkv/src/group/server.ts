import type { ShardServerFactory } from '@lockstep/api';
import { GroupService } from './service.ts';
import { LeaderTasks } from './leader-tasks.ts';
import { Replica } from './replica.ts';

/** Creates one server of a group. */
export const createServer: ShardServerFactory = async (host, place, deps, options) => {
  let tasks: LeaderTasks | undefined;
  const replica = await Replica.start(host, place, deps, options, (elected) => {
    tasks ??= new LeaderTasks(elected);
    tasks.begin();
  });
  host.serve(new GroupService(replica));
};
