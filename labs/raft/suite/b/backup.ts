import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';

export const backup = defineTest<Cluster>({
  id: 'raft/B/backup',
  title: 'The leader backs up quickly over incorrect logs',
  about:
    'A leader that can reach only one of its four followers accepts fifty commands, which can never ' +
    'commit. This happens twice. The last leader must commit each command within ten seconds, so it must ' +
    'quickly find where the logs diverge. Backing up one entry per heartbeat is too slow (Raft §5.3, ' +
    'end).',
  points: 2,
  servers: 5,
  course: ['TestBackup2B', 'TestBackup3B'],
  network: reliable,
  situations: { 'a leader met a follower with fifty wrong entries': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });

    const leader = await cluster.checkOneLeader();
    const trio = [cluster.after(leader, 2), cluster.after(leader, 3), cluster.after(leader, 4)];
    cluster.disconnect(...trio);
    const lost = await startMany(cluster, leader, 'never committed');
    await cluster.sleep(ELECTION_MS / 2);

    // The other three servers never saw those fifty commands, and commit fifty of their own.
    cluster.disconnect(leader, cluster.after(leader, 1));
    cluster.connect(...trio);
    await agreeMany(cluster, 3);

    const second = await cluster.checkOneLeader();
    const spare = cluster.after(leader, 2) === second ? cluster.after(second, 1) : cluster.after(leader, 2);
    cluster.disconnect(spare);
    const lostToo = await startMany(cluster, second, 'never committed either');
    await cluster.sleep(ELECTION_MS / 2);

    // The first leader and its follower each have fifty uncommitted entries that must be overwritten. Connect them to
    // a server with the correct log.
    cluster.disconnect(...cluster.servers);
    cluster.connect(leader, cluster.after(leader, 1), spare);
    await agreeMany(cluster, 3);
    if (lost === WRONG_ENTRIES && lostToo === WRONG_ENTRIES) {
      cluster.reached('a leader met a follower with fifty wrong entries');
    }

    cluster.connect(...cluster.servers);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

const WRONG_ENTRIES = 50;

/** Starts fifty commands on a server and returns how many it accepted. */
async function startMany(cluster: Cluster, leader: string, operation: string): Promise<number> {
  let accepted = 0;
  for (let i = 0; i < WRONG_ENTRIES; i++) {
    if ((await cluster.start(leader, `${operation} ${i}`)) !== undefined) accepted++;
  }
  return accepted;
}

async function agreeMany(cluster: Cluster, expected: number): Promise<void> {
  for (let i = 0; i < WRONG_ENTRIES; i++) await cluster.agree(`${i}`, expected, { retry: true });
}
