export { reclaimPoints, replacedTestsMatching, restoreTests, successorsOf } from '@lockstep/runs/released';
