import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { say } from '../../src/words.ts';
import { COMMAND_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const PROMPT_COMMANDS = 50;

export const prompt = defineTest<Cluster>({
  id: 'raft/E/prompt',
  title: "Commands don't wait for a heartbeat",
  about:
    'The test submits fifty commands, each as soon as the leader has applied the previous one. On ' +
    'average, a command may take up to 33 ms. Send new entries right away: waiting for the next ' +
    'heartbeat takes 100 ms or more (Raft §5.3).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { 'fifty commands were applied one after the other': 'always' },
  async run(cluster) {
    const { world } = cluster;
    await cluster.agree('first', cluster.size, { retry: true });
    const leader = await cluster.checkOneLeader();
    const from = world.now;
    for (let i = 0; i < PROMPT_COMMANDS; i++) {
      const started = await cluster.start(leader, `${i}`);
      if (started === undefined)
        return cluster.notLive('leader stability', say('to go on leading', { node: leader }), from);
      await cluster.untilApplied(leader, started.index, { withinMs: ELECTION_MS, everyMs: 1 });
    }
    cluster.reached('fifty commands were applied one after the other');
    world.bound('ms for each command', (world.now - from) / PROMPT_COMMANDS, { atMost: COMMAND_MS });
  },
});
