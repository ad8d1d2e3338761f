import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import type { DiskModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { commandBytes } from '../src/cluster.ts';
import type { Cluster, Start } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { say } from '../src/words.ts';
import { reliable } from './networks.ts';
import { idleSecond } from './repaired.ts';

const TERMS = 15;
const leisurely = (): DiskModel => disk({ writeMs: [30, 50] });
/** With this disk, a leader is elected while the slow server is still writing its own vote. */
const slow = (): DiskModel => disk({ writeMs: [400, 500] });
/** The same rate as in part B, which allows 60 for two followers. */
const IDLE_CALLS_PER_SECOND = 120;
/** The allowed increase over the first idle second. A leaked timer exceeds it. */
const MORE_IDLE_CALLS = 10;
/** An idle cluster has nothing to write, but each server is allowed one write. */
const IDLE_WRITES = 5;

const idleCosts = defineTest<Cluster>({
  id: 'raft/E/idle-costs',
  title: 'Former leaders stay quiet',
  about:
    'The leader is disconnected and replaced fifteen times, so some servers lead more than once. All ' +
    'five disks are slow, and on one of them a write takes longer than an election. Then the cluster is ' +
    'idle for a second. In that second, the cluster may make up to 120 RPCs (30 per follower, as in part ' +
    'B) and hardly any disk writes. The test also counts the RPCs in an idle second before the failures, ' +
    'and that count must not grow by more than ten. Cancel your timers when a leader or candidate steps ' +
    'down (Raft §5.2).',
  points: 0.5,
  replacedBy: 'raft/E/outage-worlds',
  servers: 5,
  network: reliable,
  disk: leisurely,
  situations: { 'servers that had led before led again': 'always' },
  async run(cluster) {
    cluster.world.useDisk(cluster.at(0), slow());
    await cluster.agree('first', cluster.size, { retry: true });
    const atFirst = await idleSecond(cluster);
    const led = new Set<NodeId>();
    let again = 0;
    for (let i = 0; i < TERMS; i++) {
      const leader = await cluster.checkOneLeader();
      if (led.has(leader)) again++;
      led.add(leader);
      cluster.disconnect(leader);
      await cluster.agree(`without ${leader}`, cluster.size - 1, { retry: true });
      cluster.connect(leader);
      await cluster.agree(`with ${leader}`, cluster.size, { retry: true });
    }
    if (again > 0) cluster.reached('servers that had led before led again');
    const inTheEnd = await idleSecond(cluster);
    const { bound } = cluster.world;
    bound('calls in an idle second', inTheEnd.calls, { atMost: IDLE_CALLS_PER_SECOND });
    bound('more calls in an idle second than at first', inTheEnd.calls - atFirst.calls, {
      atMost: MORE_IDLE_CALLS,
    });
    bound('disk writes in an idle second', inTheEnd.diskWrites, { atMost: IDLE_WRITES });
  },
});

const PROMPT_COMMANDS = 50;
/** The course allows a key/value service on Raft 33 ms per operation, not counting disk writes. */
const PROMPT_MS = 33;

const prompt = defineTest<Cluster>({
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
    world.bound('ms for each command', (world.now - from) / PROMPT_COMMANDS, { atMost: PROMPT_MS });
  },
});

const AGREEMENTS = 20;
/**
 * Each server needs one write. A server that writes the term, the entries and the commit index separately needs
 * three.
 */
const WRITES_PER_AGREEMENT = 4;

const writeCosts = defineTest<Cluster>({
  id: 'raft/E/write-costs',
  title: 'Disk writes per command',
  about:
    'Three servers commit twenty commands, one at a time. Each server needs one disk write per command, ' +
    'and may use up to four (Raft §5.3, Figure 2).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { 'twenty commands were agreed on': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    const before = cluster.world.counters();
    for (let i = 0; i < AGREEMENTS; i++) await cluster.agree(`${i}`, cluster.size, { retry: true });
    cluster.reached('twenty commands were agreed on');
    const writes = cluster.world.counters().diskWrites - before.diskWrites;
    const atMost = WRITES_PER_AGREEMENT * AGREEMENTS * cluster.size;
    cluster.world.bound(`disk writes for ${AGREEMENTS} commands`, writes, { atMost, of: 'writes' });
  },
});

const MISSED = 200;
const CALLS = 60;
const WRITES = 60;
const OTHER_BYTES = 20_000;
const CAUGHT_UP_MS = 3 * ELECTION_MS;

const catchingUp = defineTest<Cluster>({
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
    for (let i = 0; i < MISSED; i++) {
      const started = await cluster.start(leader, `missed ${i}`);
      if (started !== undefined) starts.push(started);
    }
    const last = await cluster.agree('last missed', cluster.size - 1, { retry: true });

    const before = world.counters();
    cluster.restart(follower);
    await cluster.untilApplied(follower, last, { withinMs: CAUGHT_UP_MS });
    cluster.reached('a follower caught up with two hundred commands');
    const used = world.counters();
    const bytes = starts.reduce((sum, { command }) => sum + commandBytes(command), 0);
    world.bound('calls to catch up', used.calls - before.calls, { atMost: CALLS, of: 'calls' });
    world.bound('disk writes to catch up', used.diskWrites - before.diskWrites, {
      atMost: WRITES,
      of: 'writes',
    });
    world.bound('bytes to catch up', used.bytes - before.bytes, {
      atMost: 2 * bytes + OTHER_BYTES,
      of: 'bytes',
    });
    await cluster.agree('with all', cluster.size, { retry: true });
  },
});

const TOGETHER = 64;
const WAVES = 5;
/** The key/value lab sets the same limit in `kv/B/messages`. */
const CALLS_PER_COMMAND = 1;

const busyCosts = defineTest<Cluster>({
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
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    const leader = await cluster.checkOneLeader();
    const before = cluster.calls;
    for (let wave = 0; wave < WAVES; wave++) {
      let last: Start | undefined;
      for (let i = 0; i < TOGETHER; i++) last = (await cluster.start(leader, `${wave}.${i}`)) ?? last;
      if (last !== undefined)
        await cluster.untilApplied(leader, last.index, { withinMs: 2 * ELECTION_MS, everyMs: 0.2 });
    }
    cluster.reached('many commands were under way at once');
    const each = (cluster.calls - before) / (TOGETHER * WAVES);
    cluster.world.bound('calls for each of many commands', Math.round(each * 100) / 100, {
      atMost: CALLS_PER_COMMAND,
      of: 'calls',
    });
  },
});

export const budgets = [idleCosts, writeCosts, prompt, catchingUp, busyCosts];
