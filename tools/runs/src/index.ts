/**
 * Runs tests and scores them, locally and in the grader. Shrinking has a path of its own, because few commands load it.
 * So do the files that a browser uses.
 *
 * @packageDocumentation
 */
export * from './failures/artefacts.ts';
export * from './failures/recording-time.ts';
export * from './failures/compare-versions.ts';
export * from './failures/run-id.ts';
export * from './files.ts';
export * from './read-json.ts';
export * from './points/ceiling.ts';
export * from './points/credit.ts';
export * from './points/deductions.ts';
export * from './points/schemas.ts';
export * from './points/score.ts';
export * from './points/shares.ts';
export * from './points/situations.ts';
export * from './running/partition-runs.ts';
export * from './running/engine.ts';
export * from './running/implementation.ts';
export * from './running/languages.ts';
export * from './running/local-engine.ts';
export * from './running/races.ts';
export * from './running/run-many.ts';
export * from './seeds/fix-evidence.ts';
export * from './seeds/seeds.ts';
export * from './seeds/time-shares.ts';
export * from './sources/digest-suites.ts';
export * from './sources/entry.ts';
export * from './sources/list-suites.ts';
export * from './sources/names.ts';
// shares.ts has another type of this name.
export type { Costs } from './running/partition-runs.ts';
export { findLayer, ownLayersOf } from './running/stand-ins.ts';
export { lockstepVersion } from './running/version.ts';
