import { msg } from '@lockstep/sentences';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

const ROUNDS = 12;
/** Longer than any election timeout. */
const ALONE_MS = 1500;

/** The delay of each request, during which other servers send theirs. */
const REQUEST_MS = 60;

function slow(): NetworkModel {
  const { request, ...rest } = reliable();
  return {
    ...rest,
    name: `requests take ${REQUEST_MS} ms`,
    effects: [msg`requests take ${REQUEST_MS} ms`],
    request(fate, draw) {
      request(fate, draw);
      fate.delayUs += REQUEST_MS * 1000;
    },
  };
}

/** A majority must never support two leaders for one term. */
export const rivals = defineTest<Cluster>({
  id: 'rivals',
  title: 'All servers try to lead at once',
  about:
    'Five servers are isolated until each has tried to become the leader. Then they are all reconnected ' +
    'at the same moment. One of them must win eventually, and no ballot or epoch may have two leaders.',
  points: 1,
  servers: 5,
  network: slow,
  async run(cluster) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.checkOneLeader();
      cluster.disconnect(...cluster.servers);
      await cluster.sleep(ALONE_MS);
      cluster.connect(...cluster.servers);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
