import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { restartAfterCommand } from '../shared/missed-election.ts';
import { playEach, STAGED } from '../shared/staging.ts';

const SITUATION = 'a server missed an election, helped to commit a command, and restarted';

export const keptTerm = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/C/kept-term',
  title: 'A restarted server still rejects the old leader',
  about:
    "A server misses an election, acknowledges the new leader's entry, and restarts. Then a delayed request " +
    'from the old leader arrives. A term must be stored even if no vote comes with it (Raft §5.1).',
  points: 0.5,
  servers: 5,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [(_, roles) => restartAfterCommand(cluster, roles, SITUATION)]),
});
