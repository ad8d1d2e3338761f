import { expect, test } from 'vitest';
import { causesOf } from '../../src/failure/told.ts';
import { whyPath } from '../../src/trace/index.ts';
import { TraceWriter } from '../trace/sample-trace.ts';

/** Returns the hints for code that throws on n1 at `atMs`. A node crashes at 100 ms and restarts at 200 ms. */
function hints(restarted: string, atMs: number): string[] {
  const trace = new TraceWriter();
  trace.at(100).add('crash', restarted, 'crash');
  trace.at(200).add('boot', restarted, 'boot 2');
  trace.at(atMs).add('timer', 'n1', 'a timer fires');
  trace.violation('n1', 'n1 crashed', {});
  const events = trace.events.map((one) => (one.kind === 'violation' ? { ...one, property: 'crash' } : one));
  const verdict = {
    status: 'fail',
    kind: 'crash',
    property: 'no crash',
    message: '',
    node: 'n1',
    atMs,
  } as const;
  return causesOf({ verdict, why: whyPath(events, []) }).after.map(String);
}

test('an exception soon after a restart points to the state that the node restored', () => {
  expect(hints('n1', 550)).toEqual([expect.stringMatching(/^n1 had restarted 350.0 ms earlier/)]);
});

test("an exception isn't linked to an old restart, or to that of another node", () => {
  expect([...hints('n1', 9_000), ...hints('n2', 550)]).toEqual([]);
});
