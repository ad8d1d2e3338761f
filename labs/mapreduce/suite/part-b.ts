import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { breaks } from './part-b-breaks.ts';
import { earlier } from './part-b-earlier.ts';
import { machines } from './part-b-machines.ts';
import { network } from './part-b-network.ts';
import { swarms } from './part-b-swarm.ts';
import { scaleWorlds } from './scale-worlds.ts';
import { drawnWorlds } from './worlds.ts';

export const partB = definePart<Cluster>({
  id: 'B',
  title: 'Machine failures',
  tests: [...machines, ...network, ...swarms, ...breaks, ...earlier, ...drawnWorlds, scaleWorlds],
});
