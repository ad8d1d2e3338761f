/* A small lab whose runs are scripted, so that the real commands take milliseconds. */
import { engine } from '@lockstep/runs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { makeLab, makeTest, ScriptedEngine } from '../../../grader/test/helpers.ts';
import { makeFolder } from '../run-cli.ts';

/** Replaces the commands' engine until the test ends. An upload's text says how good it is. */
export function useToyEngine(): ScriptedEngine {
  const folder = makeFolder({ 'src/toy.ts': '', 'starter/toy.ts': '' });
  const parts = ['A', 'B', 'C'].map((id) => ({
    id,
    title: id,
    tests: [makeTest(`toy/${id}/one`, 10), makeTest(`toy/${id}/two`, 5)],
  }));
  const lab = { ...makeLab([]), folder, reference: join(folder, 'src/toy.ts'), parts };
  const scripted = new ScriptedEngine([lab], ({ name, test }) =>
    name.includes('flawed') && test.endsWith('two') ? 'not-implemented' : 'pass',
  );
  scripted.buildSources = ({ files }) => {
    const code = [...files.values()].join();
    return Promise.resolve(
      code.includes('broken')
        ? { ok: false, code: 'syntax', message: 'toy.ts:1:1: Expected ";".' }
        : { ok: true, bundle: { name: code, hash: code, js: '', map: '' } },
    );
  };
  const real = { ...engine };
  Object.assign(engine, scripted);
  onTestFinished(() => void Object.assign(engine, real));
  return scripted;
}
