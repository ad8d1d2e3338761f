export { explore } from './explore.ts';
export type { ExploreOptions, ExploreReport, FailingSchedule } from './explore.ts';
export { FAULT_FREE_SCHEDULE, describeSchedule, overridesOf } from './schedule.ts';
export type { CrashPoint, ScenarioPlan, Schedule } from './schedule.ts';
export { underSchedule } from './script.ts';
export { search } from './search.ts';
export type { CorpusRun, SearchOptions, SearchReport, SearchRun, SearchState } from './search.ts';
