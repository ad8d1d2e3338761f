import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

/** The exports of each subpath when it was first released. Suites outside of this repository import these names. */
const RELEASED: Readonly<Record<string, readonly string[]>> = {
  '': ['Interrupted', 'ViolationError', 'defineLab', 'definePart', 'defineTest', 'runSimulation'],
  vitest: ['judge', 'seedsFrom', 'suiteTests'],
  'vitest-bugs': ['catalogueTests', 'testsOfBugs'],
  conformance: ['ActionRunner', 'CONFORMANCE_CHECKS', 'ConformanceFailure'],
  explore: ['CALM', 'describeSchedule', 'explore', 'overridesOf', 'underSchedule'],
  faults: [
    'compose',
    'deviations',
    'disk',
    'duplication',
    'labrpc',
    'limitedBandwidth',
    'longTailDelay',
    'promptDisk',
    'reordering',
    'silentLoss',
    'slowDirection',
    'slowDisk',
    'slowLinks',
    'uniformDelay',
  ],
  judges: ['exactlyOnce', 'linearizable', 'mutualExclusion', 'tokenOf'],
  load: [
    'ARCHIVE_NAME',
    'INGEST_LIMITS',
    'PatchError',
    'Refusal',
    'applyBug',
    'bundleSources',
    'digestSources',
    'ingest',
    'ingestFiles',
    'ingestFolder',
    'isIgnored',
    'parseBug',
    'readArchive',
    'show',
  ],
  runner: [
    'ChildKeeper',
    'REPO_ROOT',
    'buildFolder',
    'buildReference',
    'buildSources',
    'bundleOf',
    'canBeRetraced',
    'discoverLabs',
    'osWalls',
    'readReference',
    'readSubmission',
    'runIdentity',
    'runJob',
    'useOsWalls',
    'withSuites',
  ],
  services: [
    'ClientMachine',
    'ClientTasks',
    'Lottery',
    'RAFT_SCOPE',
    'RaftBelow',
    'RecordedClerk',
    'Recorder',
    'crashAtWork',
    'cut',
    'historyEventOf',
    'kindOf',
    'mend',
    'mixedLoad',
    'mixedOperation',
    'readEntry',
    'refused',
    'whenMade',
  ],
  shrink: ['readingSizeOf', 'shrink', 'sizeOf'],
  suite: ['Interrupted', 'ViolationError', 'defineLab', 'definePart', 'defineTest'],
  trace: [
    'FAILURE_VERSION',
    'MAX_NEWS',
    'NotAFailureFile',
    'displayWidth',
    'explanationSchema',
    'failureFileName',
    'failureSchema',
    'failureVerdictSchema',
    'fit',
    'headline',
    'isLandmark',
    'makeFailure',
    'nodesOf',
    'parseFailure',
    'renderTimeline',
    'selectNews',
    'textShape',
    'threwSentence',
    'timelineLegend',
    'timelineRows',
    'visibleLines',
    'visibleText',
    'wrap',
  ],
  world: ['UNHANDLED_GRACE_MS', 'copyPlain', 'copyValue', 'lastCopy', 'runSimulation'],
};

describe('suites can still import the released names', () => {
  test.each(Object.entries(RELEASED))('@lockstep/test-harness/%s', async (subpath, names) => {
    const module: object = await import(
      subpath === '' ? '@lockstep/test-harness' : `@lockstep/test-harness/${subpath}`
    );
    expect(Object.keys(module)).toEqual(expect.arrayContaining([...names]));
  });

  test('and each subpath has its own file', () => {
    const files = readdirSync(new URL('../src', import.meta.url));
    for (const subpath of Object.keys(RELEASED)) expect(files).toContain(`${subpath || 'index'}.ts`);
  });
});
