/*
 * A clerk crashes in the middle of several transactions across two groups. One last event hits one of these groups, and
 * no client calls that group again. The other group's keys must become available anyway.
 */
import type { ShardClerk } from '@lockstep/api';
import { compose, uniformDelay } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { failBlocked, probe } from '../shared/quiet.ts';
import {
  forceSnapshot,
  prepare,
  separateGroups,
  strike,
  type LastEvent,
  type Victim,
} from './last-events.ts';

/** What happens after the clerk has crashed. */
export interface TransactionRound {
  readonly event: LastEvent;
  /** Which of the transactions' two shards is in the group that the event hits. Either may be the coordinator. */
  readonly victim: 0 | 1;
  /** If true, that shard is assigned to the third group during the event. */
  readonly movesOn: boolean;
  /** If true, a minority of each group stays away during the quiet period. */
  readonly lacksMinority: boolean;
}

/** Each transaction has its own key in both shards, and is interrupted at another point. */
const PLACES = [0, 1, 2, 3, 4, 5, 6, 7];
const GROUPS = [1, 2, 3];

/** A shard that all transactions use. */
interface Participant {
  readonly shard: number;
  owner: number;
}

/** Plays the rounds. */
export async function playTransactions(cluster: Cluster, rounds: readonly TransactionRound[]): Promise<void> {
  cluster.pollEvery(5);
  await cluster.join(...GROUPS);
  const [participants, victims] = [[] as Participant[], new Map<number, Victim>()];
  for (const group of GROUPS) {
    const [spare = 0, shard = 0] = cluster.draw.sample(await shardsOf(cluster, group), 2);
    victims.set(group, { servers: cluster.group(group).servers, spareKey: keyOf(spare) });
    if (participants.length < 2) participants.push({ shard, owner: group });
  }
  for (const round of rounds) {
    const [hit, asked] = round.victim === 0 ? participants : participants.toReversed();
    const victim = victims.get(hit?.owner ?? 0);
    if (hit === undefined || asked === undefined || victim === undefined)
      throw new RangeError('no such victim');

    await prepare(cluster, round.event, victim);
    // A restart then finds the configuration in a snapshot, and the transactions only in the log.
    await forceSnapshot(cluster, victim);
    await abandon(cluster, participants);
    const others = [hit.owner];
    await strike(cluster, round.event, victim, async () => {
      if (!round.movesOn) return;
      hit.owner = GROUPS.find((group) => group !== hit.owner && group !== asked.owner) ?? hit.owner;
      others.push(hit.owner);
      await cluster.move(hit.shard, hit.owner);
    });

    await cluster.quiet({ without: round.lacksMinority ? cluster.drawMinority() : [] });
    const reads = await probe(cluster, keysOf(asked), TRANSACTIONS_MS);
    if (!reads.isAnswered) failBlocked(cluster, reads, asked.owner, others);
    await cluster.quiet();
    await cluster.run(cluster.client(0), 'a look at the other keys', readAll(keysOf(hit)), TRANSACTIONS_MS);
  }
}

function keysOf({ shard }: Participant): string[] {
  return PLACES.map((place) => keyOf(shard, place));
}

/** Starts transactions at all moments of a transaction's span. Then separates the groups, and crashes the clerk. */
async function abandon(cluster: Cluster, participants: readonly Participant[]): Promise<void> {
  const [client, clerks] = [cluster.client(1), new ClerkCache()];
  const transact = (clerk: ShardClerk, place: number): Promise<unknown> =>
    clerk.transact(
      [],
      participants.map(({ shard }) => ({ key: keyOf(shard, place), value: cluster.token() })),
    );
  cluster.network.use(compose(reliable(), uniformDelay(1, 2)));
  let spanMs = 0;
  await cluster.run(
    client,
    'two transactions',
    async (machine) => {
      // The first one has to find the leaders.
      await transact(clerks.of(machine), 0);
      const fromMs = machine.now;
      await transact(clerks.of(machine), 1);
      spanMs = machine.now - fromMs;
    },
    TRANSACTIONS_MS,
  );
  await cluster.begin(client, 'many at once', async (machine) => {
    const gapMs = spanMs / (PLACES.length - 1);
    await Promise.all(
      PLACES.map((place) => machine.sleep(place * gapMs).then(() => transact(clerks.of(machine), place))),
    );
  });
  // The first transaction is just over. Its clerk may have the result before every participant has the decision.
  await cluster.sleep(spanMs * 1.1);
  separateGroups(cluster);
  cluster.crash(client);
  cluster.restart(client);
}
