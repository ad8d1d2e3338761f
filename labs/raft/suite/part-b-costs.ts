import { defineTest } from '@lockstep/test-harness/suite';
import { commandBytes } from '../src/cluster.ts';
import type { Cluster, Start } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { reliable } from './networks.ts';

const LARGE_COMMANDS = 10;
const LARGE_CHARACTERS = 5000;
const OTHER_BYTES = 50_000;

/*
 * The course allows three times the size of the commands, plus 50,000 bytes for everything else, in Go's encoding.
 * Our encoding is close. A string of 5000 characters takes 5003 bytes in our encoding, and about the same in Go's. An
 * AppendEntries takes about 100 bytes here and 200 there, because Go describes the type in every message. So the
 * course's formula leaves the same headroom here. The commands use 100 of their 150 kB, and two seconds of heartbeats
 * use less than 5 of the other 50 kB.
 */
const rpcBytes = defineTest<Cluster>({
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
      atMost: cluster.size * sent + OTHER_BYTES,
      of: 'bytes',
    });
  },
});

const FIRST_ELECTION_CALLS = 30;
const STARTS = 10;
const SPARE_AGREEMENTS = 3;
const IDLE_CALLS_PER_SECOND = 60;
const TRIES = 5;
const BETWEEN_TRIES_MS = 3000;

const rpcCounts = defineTest<Cluster>({
  id: 'raft/B/count',
  title: 'RPC counts for an election, a commit and an idle period',
  about:
    'Three servers may make at most 30 RPCs to elect the first leader, 42 to commit twelve commands, and ' +
    '60 in an idle second. Send pending entries together, and send at most ten heartbeats a second (Raft ' +
    '§5.2, §5.3).',
  points: 1,
  servers: 3,
  course: ['TestCount2B', 'TestCount3B'],
  network: reliable,
  situations: { 'a dozen commands were agreed on in one term': 'always' },
  async run(cluster) {
    await cluster.checkOneLeader();
    cluster.world.bound('calls until the first leader is seen', cluster.calls, {
      atLeast: 1,
      atMost: FIRST_ELECTION_CALLS,
      of: 'calls',
    });

    for (let attempt = 0; ; attempt++) {
      if (attempt === TRIES) {
        cluster.notLive(
          'leader stability',
          'a leader that stays in its term while a dozen commands are agreed on',
          0,
        );
      }
      if (attempt > 0) await cluster.sleep(BETWEEN_TRIES_MS);
      const used = await callsForManyStarts(cluster);
      if (used === undefined) continue;
      const atMost = (STARTS + 1 + SPARE_AGREEMENTS) * cluster.size;
      cluster.world.bound(`calls for ${STARTS + 2} commands`, used, { atMost, of: 'calls' });
      break;
    }
    cluster.reached('a dozen commands were agreed on in one term');

    const before = cluster.calls;
    await cluster.sleep(ELECTION_MS);
    cluster.world.bound('calls in an idle second', cluster.calls - before, {
      atMost: IDLE_CALLS_PER_SECOND,
      of: 'calls',
    });
  },
});

/**
 * Starts twelve commands, and counts the calls until ten of them are applied. Returns `undefined` if the term
 * changed.
 */
async function callsForManyStarts(cluster: Cluster): Promise<number | undefined> {
  const leader = await cluster.checkOneLeader();
  const before = cluster.calls;
  const first = await cluster.start(leader, 'first');
  if (first === undefined) return undefined;
  const starts: Start[] = [];
  for (let i = 0; i <= STARTS; i++) {
    const accepted = await cluster.start(leader, `${i}`);
    if (accepted?.term !== first.term) return undefined;
    // The leader completeness judge checks that the indexes are consecutive.
    starts.push(accepted);
  }
  for (const { index, command } of [first, ...starts].slice(0, STARTS)) {
    const applied = await cluster.waitFor(index, cluster.size, first.term);
    if (applied !== command) return undefined;
  }
  return cluster.servers.some((node) => cluster.termOf(node) !== first.term)
    ? undefined
    : cluster.calls - before;
}

export const costs = [rpcBytes, rpcCounts];
