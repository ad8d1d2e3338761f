import type { UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import type { Driver } from '../src/boot.ts';
import { say } from './words.ts';

/** Recognizes a store that doesn't use Raft yet, or whose log outgrows its limit for lack of snapshots. */
export const unbegun: UnstartedWorkFinder<Driver> = (world) => ({
  find({ violation, crosses }) {
    if (violation.property === 'commitment needs a majority') {
      const haveExchangedMessages = crosses(world.servers.map((server) => [server]));
      return !haveExchangedMessages && { sentence: say('no Raft', {}), test: 'B/basic' };
    }
    if (violation.property !== 'bytes of Raft state on disk') return false;
    const hasSnapshot = world.servers.some((server) => {
      const driver = world.driver(server);
      return driver?.role === 'server' && driver.below.snapshotBytes > 0;
    });
    return !hasSnapshot && { sentence: say('no snapshots', {}), test: 'C/snapshot-size' };
  },
});
