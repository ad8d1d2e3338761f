import { replicatedLogLab } from '@lockstep/lab-consensus';
import { vocabulary } from './src/vocabulary.ts';

export default replicatedLogLab({
  id: 'zab',
  title: 'Zab',
  entry: 'zab.ts',
  reference: '../../libs/zab/src/index.ts',
  vocabulary,
  keepsLog: true,
  libraries: {
    '@lockstep/consensus': '../../libs/consensus/src/index.ts',
    '@lockstep/raft': '../../libs/raft/src/index.ts',
  },
});
