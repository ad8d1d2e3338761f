/**
 * The parts of the runner that also work in a browser. The `browser` field of package.json tells the bundler which
 * files to use instead of Node's modules.
 *
 * @packageDocumentation
 */
export { resolveImport } from '../bundle/resolve-import.ts';
export { chooseLayers, type Layers } from '../child/layer-choice.ts';
export { overrunViolation, STEP_BUDGET, StepCounter } from '../child/step-counter.ts';
export { positionWithout } from '../compartment/inserted-text.ts';
export { makeGlobals } from '../compartment/globals/index.ts';
export { describeMissing, missingTimerMethod } from '../compartment/missing-name.ts';
export { restrictMembers } from '../compartment/restrict.ts';
export { LANGUAGE } from '../solution/list.ts';
export { failedRow } from '../run/failed-row.ts';
export { broken } from '../run/words.ts';
export {
  hasOldDecorators,
  INGEST_LIMITS,
  isIgnored,
  SETTINGS,
  SourceCollector,
} from '../submission/sources.ts';
export { TIMERS, TIMERS_IN_TEST } from '../solution/modules/remedies.ts';
