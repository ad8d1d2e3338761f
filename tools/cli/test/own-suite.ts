/** A suite with one test, which runs this script. */
export const suiteWith = (script: string): string => `
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '@lockstep/lab-raft/cluster';
const one = defineTest<Cluster>({
  id: 'raft/H/one', title: 'A secret', about: 'What it is about.', points: 1, servers: 3,
  async run(cluster) {
    await cluster.world.sleep(3000);
    ${script}
  },
});
export default definePart<Cluster>({ id: 'H', title: 'Hidden tests', tests: [one] });
`;

/** A script with a mistake. */
export const THROWS = `const nothing: any = undefined; nothing.foo();`;
