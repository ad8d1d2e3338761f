export {
  adviceOf,
  avoidedNote,
  countsFor,
  demandsMissedBy,
  isAvoidable,
  isVoid,
  missedSituations,
  MOST_TIMES,
  seedsLeft,
  type ScoredRun,
} from '@lockstep/runs';
