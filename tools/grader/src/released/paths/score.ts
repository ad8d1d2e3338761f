export {
  assess,
  isVoid,
  scoreBroken,
  type Assessment,
  type Evidence,
  type ScoredFailure,
  type ScoredRun,
  type TestScore,
} from '@lockstep/runs';
