import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { Lcg } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { drawLoad, forgiving, readAll } from '../../src/load.ts';
import { ELECTION_MS, LOG_BYTES } from '../shared/choices.ts';
import { SETTLE_MS } from '../shared/limits.ts';

const CLIENTS = 5;
const REMEMBERED = 4;
const KEYS = 3;
const ROUNDS = 4;
/** The longest delay of a duplicate. Most clerks have been forgotten by then. */
const COPY_MS = 1500;
const FORGOTTEN = 'many more clerks came than are remembered';
const SENT = 'a server was sent a snapshot';

/** The server that is away in one round, and for how long. */
interface Absence {
  readonly away: number;
  readonly ms: number;
}

interface Plan {
  readonly seeds: readonly number[];
  readonly absences: readonly Absence[];
}

function drawPlan(draw: Draw): Plan {
  return {
    seeds: drawLoad(draw, CLIENTS),
    absences: Array.from({ length: ROUNDS }, () => ({
      away: draw.integer(0, 2),
      ms: draw.integer(800, 1500),
    })),
  };
}

/** Creates one clerk after another. Each writes a few times and is never used again. */
function visitors(cluster: Cluster, random: Lcg, came: { clerks: number }): Task {
  return async (client) => {
    while (!client.isStopping) {
      const clerk = client.makeClerk();
      came.clerks++;
      for (let writes = 1 + random.below(3); writes > 0; writes--) {
        await forgiving(() => clerk.append(`k${random.below(KEYS)}`, cluster.token()));
        // Vary the pace, so that clerks finish in a different order than they started.
        await client.sleep(random.below(4) * random.below(120));
      }
    }
  };
}

/** Tests the session table while clerks are constantly forgotten and servers catch up by snapshot. */
export const visiting = defineTest<Cluster, Plan>({
  id: 'kv/C/visitors',
  title: 'Short-lived clients and their late duplicates',
  about:
    'Servers have to remember only four clients. Each client writes a few times and leaves. Duplicates ' +
    'of its requests arrive after the servers have forgotten it. Each server in turn falls behind and ' +
    "receives a snapshot. The snapshot must replace that server's whole session table. If the tables " +
    "differ, a server will eventually return another client's result.",
  points: 1,
  replacedBy: 'kv/C/scale-worlds',
  servers: 3,
  network: () => compose(labrpc(), duplication(1, COPY_MS)),
  settings: { clients: CLIENTS, maxLogBytes: LOG_BYTES, maxClerks: REMEMBERED },
  situations: { [FORGOTTEN]: 'always', [SENT]: 'always' },
  plan: drawPlan,
  async run(cluster, { seeds, absences }) {
    const came = { clerks: 0 };
    const generators = seeds.map((seed) => new Lcg(seed));
    let wasSent = false;
    // In a few runs out of a thousand, no server has missed enough entries to need a snapshot yet. Those runs get
    // more rounds.
    for (const [round, absence] of [absences, absences, absences].flat().entries()) {
      if (round >= ROUNDS && wasSent) break;
      const begun = [];
      for (const [i, client] of cluster.clients.entries()) {
        const random = generators[i];
        if (random !== undefined)
          begun.push(await cluster.begin(client, 'visits', visitors(cluster, random, came)));
      }
      wasSent = (await whileAway(cluster, absence)) || wasSent;
      await cluster.stop();
      await cluster.ended(begun, SETTLE_MS, 'all servers could be reached again');
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(KEYS));
    if (came.clerks > 2 * REMEMBERED) cluster.reached(FORGOTTEN);
    if (wasSent) cluster.reached(SENT);
  },
});

/**
 * Disconnects a server, reconnects it, and then makes the majority depend on it. Returns whether it received a
 * snapshot.
 */
async function whileAway(cluster: Cluster, absence: Absence): Promise<boolean> {
  const away = cluster.at(absence.away);
  const before = cluster.below(away)?.installed ?? 0;
  cluster.network.disconnect(away);
  await cluster.sleep(absence.ms);
  cluster.network.connect(away);
  await cluster.sleep(ELECTION_MS / 2);
  const wasSent = (cluster.below(away)?.installed ?? 0) > before;
  const leader = cluster.leader();
  if (leader === undefined || leader === away) return wasSent;
  cluster.network.disconnect(leader);
  await cluster.sleep(ELECTION_MS / 2);
  cluster.network.connect(leader);
  return wasSent;
}
