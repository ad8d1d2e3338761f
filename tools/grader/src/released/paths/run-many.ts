export { keyOf, runMany, type RunManyOptions, type RunRequest, type RunsOutcome } from '@lockstep/runs';
