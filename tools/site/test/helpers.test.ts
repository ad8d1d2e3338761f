import { SimPromise } from '@lockstep/simulator/browser';
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { drain } from '../../../test-harness/simulator/src/browser/promise.ts';
import { compile } from '../src/compiler/compile.ts';
import { HELPERS } from '../src/worker/helpers.ts';

const PROGRAMS = {
  'a value, a promise and a thenable':
    'await 1; await Promise.resolve(); return await { then: (go) => go(2) };',
  'a rejection': 'try { await Promise.reject(3); } catch (error) { return error; } finally { await 0; }',
  "a subclass's instance": 'class Sub extends Promise {} return await Sub.resolve(4);',
  'a subclass that takes no executor':
    'class Deferred extends Promise { constructor() { super((go) => go(5)); } } await new Deferred();',
  'an unbound Promise.resolve': 'await Promise.all([1, 2].map(Promise.resolve));',
  'an unbound Promise.reject': 'await Promise.reject(6).catch(Promise.reject);',
};

test.each(Object.entries(PROGRAMS))('awaiting %s ends as on Node, after as many jobs', async (_, body) => {
  const source = `
    let jobs = 0;
    for (let i = 0, clock = Promise.resolve(); i < 30; i++) clock = clock.then(() => jobs++);
    const report = (outcome) => log([jobs, String(outcome)]);
    (async () => { ${body} })().then(report, report);`;
  const { js, counted } = compile('mine', { 'raft.ts': source }, 'raft.ts').modules['raft.ts'] ?? {};
  const ours: unknown[] = [];
  const lowered = runInThisContext(`(function (Promise, log, ${counted?.stepName}) { ${js}\n})`);
  lowered.call(
    HELPERS,
    SimPromise,
    (line: unknown) => ours.push(line),
    () => undefined,
  );
  drain();
  expect(ours).toEqual([await new Promise(runInThisContext(`(log) => { ${source} }`))]);
});
