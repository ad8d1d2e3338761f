import { replicatedLogLab } from '@lockstep/lab-consensus';
import { vocabulary } from './src/vocabulary.ts';

export default replicatedLogLab({
  id: 'paxos',
  title: 'Paxos',
  entry: 'paxos.ts',
  reference: '../../libs/paxos/src/index.ts',
  vocabulary,
  libraries: {
    '@lockstep/consensus': '../../libs/consensus/src/index.ts',
    '@lockstep/raft': '../../libs/raft/src/index.ts',
  },
});
