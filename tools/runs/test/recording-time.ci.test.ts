import { expect, it } from 'vitest';
import { recordFailures } from '../src/failures/artefacts.ts';
import { RecordingTime } from '../src/failures/recording-time.ts';
import { jobBase, ReferenceCache, type LoadedImplementation } from '../src/running/implementation.ts';
import { engine } from '../src/running/local-engine.ts';
import { runMany } from '../src/running/run-many.ts';

/** Only a recorded run calls `inspect()`, and this one needs hours, but few steps. */
const SLOW_TO_RECORD = `export default function makeRaft(host: any) {
  host.clock.after(50, () => { throw new Error('unfinished'); });
  return {
    status: () => ({ term: 0, isLeader: false }),
    start: () => undefined,
    snapshot: () => undefined,
    inspect: () => ({ isMatch: /^(a+)+$/.test('a'.repeat(60) + '!') }),
  };
}`;

it('a recording that outlasts its CPU time leaves a file with the verdict and the hash of the run', async () => {
  const lab = new ReferenceCache(engine, await engine.discoverLabs('raft')).lab('raft');
  const files = new Map([['raft.ts', SLOW_TO_RECORD]]);
  const built = await engine.buildSources({ name: 'slow', root: '/slow', files, unread: new Map() }, lab);
  if (!built.ok) throw new Error(String(built.message));
  const loaded: LoadedImplementation = {
    lab,
    bundle: built.bundle,
    source: { kind: 'reference' },
    layers: {},
    suites: [],
  };
  const { rows } = await runMany(engine, jobBase(loaded), [{ test: 'raft/A/initial-election', seed: '1' }]);

  const time = new RecordingTime(lab, 1000);
  const { failures, defect } = await recordFailures(engine, loaded, [], rows, { time });
  expect(defect).toBeUndefined();
  expect(failures[0]?.verdict.message).toContain('unfinished');
  expect(failures).toMatchObject([{ trace: null, traceHash: rows[0]?.traceHash }]);
});
