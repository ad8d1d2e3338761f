import { defineTest } from '@lockstep/test-harness/suite';
import { commandBytes } from '../../src/cluster.ts';
import type { Cluster, Start } from '../../src/cluster.ts';
import {
  CATCH_UP_BYTES,
  CATCH_UP_CALLS,
  CATCH_UP_COMMANDS,
  CATCH_UP_MS,
  CATCH_UP_WRITES,
} from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

export const catchingUp = defineTest<Cluster>({
  id: 'raft/E/catching-up',
  title: 'A restarted server catches up quickly',
  about:
    'A follower restarts after missing two hundred commands, and must apply them within three seconds. ' +
    'The whole cluster may use 60 RPCs and 60 disk writes for this, and may send each command at most ' +
    'twice. Send missing entries in batches (Raft §5.3).',
  points: 0.5,
  replacedBy: 'raft/E/scale-worlds',
  servers: 3,
  network: reliable,
  situations: { 'a follower caught up with two hundred commands': 'always' },
  async run(cluster) {
    const { world } = cluster;
    await cluster.agree('first', cluster.size, { retry: true });
    const leader = await cluster.checkOneLeader();
    const follower = cluster.after(leader, 1);
    cluster.crash(follower);
    const starts: Start[] = [];
    for (let i = 0; i < CATCH_UP_COMMANDS; i++) {
      const started = await cluster.start(leader, `missed ${i}`);
      if (started !== undefined) starts.push(started);
    }
    const last = await cluster.agree('last missed', cluster.size - 1, { retry: true });

    const before = world.counters();
    cluster.restart(follower);
    await cluster.untilApplied(follower, last, { withinMs: CATCH_UP_MS });
    cluster.reached('a follower caught up with two hundred commands');
    const used = world.counters();
    const bytes = starts.reduce((sum, { command }) => sum + commandBytes(command), 0);
    world.bound('calls to catch up', used.calls - before.calls, { atMost: CATCH_UP_CALLS, of: 'calls' });
    world.bound('disk writes to catch up', used.diskWrites - before.diskWrites, {
      atMost: CATCH_UP_WRITES,
      of: 'writes',
    });
    world.bound('bytes to catch up', used.bytes - before.bytes, {
      atMost: 2 * bytes + CATCH_UP_BYTES,
      of: 'bytes',
    });
    await cluster.agree('with all', cluster.size, { retry: true });
  },
});
