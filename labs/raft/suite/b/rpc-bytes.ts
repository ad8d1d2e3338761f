import { defineTest } from '@lockstep/test-harness/suite';
import { commandBytes } from '../../src/cluster.ts';
import type { Cluster } from '../../src/cluster.ts';
import { COMMANDS_EXTRA_BYTES } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const LARGE_COMMANDS = 10;
const LARGE_CHARACTERS = 5000;

/*
 * The course allows three times the size of the commands, plus 50,000 bytes for everything else, in Go's encoding.
 * Our encoding is close. A string of 5000 characters takes 5003 bytes in our encoding, and about the same in Go's. An
 * AppendEntries takes about 100 bytes here and 200 there, because Go describes the type in every message. So the
 * course's formula leaves the same headroom here. The commands use 100 of their 150 kB, and two seconds of heartbeats
 * use less than 5 of the other 50 kB.
 */
export const rpcBytes = defineTest<Cluster>({
  id: 'raft/B/rpc-bytes',
  title: 'Each command is sent to each peer once',
  about:
    'The cluster commits ten commands of 5000 characters each. No messages are lost, so a leader that ' +
    'sends a command to a follower more than once exceeds the byte limit (Raft §5.3).',
  points: 1,
  servers: 3,
  course: ['TestRPCBytes2B', 'TestRPCBytes3B'],
  network: reliable,
  situations: { 'ten large commands were agreed on': 'always' },
  async run(cluster) {
    await cluster.agree('99', cluster.size, { retry: false });
    const before = cluster.world.counters().bytes;
    let sent = 0;
    for (let i = 0; i < LARGE_COMMANDS; i++) {
      const operation = `${i}`.repeat(LARGE_CHARACTERS);
      await cluster.agree(operation, cluster.size, { retry: false });
      sent += commandBytes(operation);
    }
    cluster.reached('ten large commands were agreed on');
    const used = cluster.world.counters().bytes - before;
    cluster.world.bound('bytes in all messages', used, {
      atMost: cluster.size * sent + COMMANDS_EXTRA_BYTES,
      of: 'bytes',
    });
  },
});
