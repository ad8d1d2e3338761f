export {
  CURRENT_RELEASE,
  RELEASED_SEARCHES,
  RELEASED_TESTS,
  RELEASES,
  scoredTestsOf,
  scoringOf,
  searchesOf,
  type Release,
  type ReleasedLab,
  type ReleasedTest,
} from '@lockstep/runs/released';
