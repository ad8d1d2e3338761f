export {
  changedByLooks,
  firstDifference,
  recordFailures,
  type Recordings,
  type RecordOptions,
} from '@lockstep/runs';
