/*
 * Everything that exists only for earlier releases. A class keeps the tests, points and stored runs of the release that
 * first graded it. This is what a lab's author must do for that:
 *
 * - **To add a test**, do nothing here. Older classes aren't graded on it. You may move points from other tests to it,
 *   and add situations to other tests, because older classes use the values in the JSON files. Never edit those.
 * - **To replace a test**, keep it in its part with its id and its points, and set its `replacedBy`. Older classes are
 *   still graded on it. Never delete or rename a released test, including one of the search.
 * - **To correct a test** that failed correct code, add its id to the newest list in `corrected-verdicts.ts`. The
 *   grader then runs its stored failures again. Stored passes stay, so a stricter test costs an older class nothing.
 * - **To fix a reference** in a way that changes trace hashes, say in `former-references.ts` how to undo the fix,
 *   and which release was the last without it.
 *
 * That file and the JSON files are in `tools/runs/src/released`. `paths` keeps the import paths of what has moved.
 */

export { classTests, type ClassTests } from './class-tests.ts';
export { isCorrected } from './corrected-verdicts.ts';
export { DIALECT_RULES, hasEarlierRules, languageAsReleased } from './dialect-rules.ts';
export {
  CURRENT_RELEASE,
  hadFormerReferences,
  RELEASES,
  replacedTestsMatching,
  restoreTests,
  withFormerReferences,
  type Release,
} from '@lockstep/runs/released';
export { hasOtherSeeds } from './released-seeds.ts';
export { layersAsReleased } from './layers.ts';
