import { describeFailure } from '@lockstep/simulator/failure';
import { expect, test } from 'vitest';
import { runOne } from './echo.ts';

/** Reports on code that runs this statement, and later fails for another reason. */
async function reportAfter(statement: string): Promise<string> {
  const code = `const slip = async (log: any = []) => log[0].term;
export default function make(host: any): object {
  host.clock.after(1, async () => { ${statement} });
  host.clock.after(5, () => { throw new Error('later'); });
  return {};
}`;
  const { verdict, traceHash } = await runOne(code, { recordLines: true, inspect: true });
  expect(traceHash).toBe((await runOne(code)).traceHash);
  if (verdict.status === 'pass') throw new Error('the run passed');
  return JSON.stringify(describeFailure({ verdict }));
}

test.each([
  'try { await slip(); } catch {}',
  'try { await slip(); } catch ({ message }) { return message; }',
  'slip().catch(() => undefined);',
  'slip().then(String, String);',
  'await Promise.allSettled([slip()]);',
])('the error that `%s` swallows is reported with both lines', async (statement) => {
  expect(await reportAfter(statement)).toMatch(/"At echo\.ts:3, n\d caught TypeError.*\(echo\.ts:1\)/);
});

test.each([
  'slip().catch((error) => { throw error; });',
  "try { throw new RangeError('full'); } catch {}",
  "try { JSON.parse('{'); } catch {}",
  "host.peer('n2').vote(1, { timeoutMs: 1 }).catch(() => undefined);",
])('`%s` swallows no bug', async (statement) => {
  expect(await reportAfter(statement)).not.toMatch(/n\d caught/);
});
