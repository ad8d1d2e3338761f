export {
  shrinkFailure,
  type FailingRun,
  type ShrinkFailureOptions,
} from '@lockstep/runs/failures/shrink-failure';
