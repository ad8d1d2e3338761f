import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Start } from '../../src/cluster.ts';
import { ATTEMPT_MS, BURST_CALLS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const TOGETHER = 64;
const WAVES = 5;

export const busyCosts = defineTest<Cluster>({
  id: 'raft/E/busy-costs',
  title: 'Concurrent commands are batched',
  about:
    'The test submits five bursts of 64 commands. Each burst takes a fraction of a millisecond. Sending ' +
    'every command separately takes two RPCs per command, but the limit is one, as in the key/value lab. ' +
    'While an RPC is in flight, collect new commands and send them together after the reply (Raft §5.3; ' +
    'dissertation §10.2.2, batching).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { 'many commands were under way at once': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    const leader = await cluster.checkOneLeader();
    const before = cluster.calls;
    let applied = 0;
    for (let wave = 0; wave < WAVES; wave++) {
      let last: Start | undefined;
      for (let i = 0; i < TOGETHER; i++) last = (await cluster.start(leader, `${wave}.${i}`)) ?? last;
      if (last === undefined) continue;
      await cluster.untilApplied(leader, last.index, { withinMs: ATTEMPT_MS, everyMs: 0.2 });
      applied++;
    }
    if (applied > 0) cluster.reached('many commands were under way at once');
    const each = (cluster.calls - before) / (TOGETHER * WAVES);
    cluster.world.bound('calls per command in a burst', Math.round(each * 100) / 100, {
      atMost: BURST_CALLS * (cluster.size - 1),
      of: 'calls',
    });
  },
});
