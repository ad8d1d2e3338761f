import type { TestDefinition } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { commandRejected } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import { COMMAND_MS } from './limits.ts';
import { reliable } from './networks.ts';

const PROMPT_COMMANDS = 50;

/** The scenario of a test that measures how long a single command takes. */
export const oneByOne: Omit<TestDefinition<Cluster, undefined>, 'id' | 'title' | 'about' | 'points'> = {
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
        return world.fail(commandRejected(cluster, leader, say('rejected without a fault', {})));
      await cluster.untilApplied(leader, started.index, { withinMs: ELECTION_MS, everyMs: 1 });
    }
    cluster.reached('fifty commands were applied one after the other');
    world.bound('ms per command', (world.now - from) / PROMPT_COMMANDS, { atMost: COMMAND_MS });
  },
};
