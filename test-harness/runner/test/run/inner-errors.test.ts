import { describeFailure } from '@lockstep/simulator/failure';
import { expect, test } from 'vitest';
import { logsOfBody, runOne } from './echo.ts';

/** Runs a statement on line 4, and returns the failed run's report. */
async function reportOn(statement: string): Promise<string> {
  const code = `import { EventEmitter, once } from 'node:events'; import PQueue from 'p-queue';
    export default (host: any) => {
      host.clock.after(1, async () => {
        ${statement}
      });
      return {};
    };`;
  const { verdict } = await runOne(code, { recordLines: true, inspect: true });
  if (verdict.status === 'pass') throw new Error('the run passed');
  return JSON.stringify(describeFailure({ verdict }));
}

test.each([
  ["throw new Error('outer', { cause: new TypeError('inner') });", '[cause: TypeError: inner]'],
  [
    "using lock = { [Symbol.dispose]() { throw new Error('late'); } }; throw new Error('first');",
    '[error: Error: late] [suppressed: Error: first]',
  ],
  ["await Promise.any([Promise.reject(new Error('no vote'))]);", '[error: Error: no vote]'],
  ["await once(new EventEmitter(), 'x', { signal: AbortSignal.timeout(1) });", '[cause: TimeoutError: '],
  ['await new PQueue().add(async () => { throw new Error("task"); });', 'Error: task'],
])('the report on `%s` shows the inner errors and the line', async (statement, inner) => {
  const report = await reportOn(statement);
  expect(report).toContain(inner);
  expect(report).toContain('echo.ts:4');
  expect(report).not.toContain('__lockstep');
});

test('a refused name is explained even if the code catches its error', async () => {
  const report = await reportOn(`try { Buffer.from('x'); } catch {} setTimeout(() => { throw 1; }, 2);`);
  expect(report).toMatch(/caught TypeError.*`Buffer` isn't available in a solution/);
});

test('console prints a cause, also in a cycle', async () => {
  const logs = await logsOfBody(`const error: any = new Error('a', { cause: 7 }); console.log(error);
    error.cause = { error }; console.log(error);`);
  expect(logs[0]).toMatch(/^Error: a \(echo.ts:\S+\) \[cause: 7\]$/);
  expect(logs[1]).toContain('[cause: { error: Error: a');
});

test('an iterator in a message is named, with its remedy', async () => {
  expect(await reportOn(`host.disk.write({ peers: [1].values().map(String) });`)).toContain(
    'call its toArray',
  );
});
