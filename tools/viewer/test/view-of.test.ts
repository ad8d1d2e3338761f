import { expect, test } from 'vitest';
import { viewOf } from '../src/view-of.ts';
import { sampleView } from './sample-run.ts';

test('the fields that the first releases gave a failure still hold its whole report', async () => {
  const { failure } = await sampleView();
  if (failure === undefined) throw new Error('the run passed');
  const { summary, earlier = [], hints, report, mistake } = failure;
  expect(summary).toBe(report.summary);
  expect(earlier.length).toBeGreaterThan(0);
  expect([...earlier, ...hints].map(({ message }) => message)).toEqual(
    report.rows.filter(({ isViolation }) => !isViolation).map(({ text }) => text),
  );
  expect(mistake).toMatchObject({ headline: expect.any(String), message: expect.stringContaining('term') });
});

test.each([
  ['', /crashed its process/],
  ['abc', /^This run has no recording/],
])('a page without a recording blames a crash only if the hash %j is empty', (traceHash, note) => {
  const verdict = { status: 'fail', kind: 'budget', property: 'p', message: 'no', atMs: 1 } as const;
  expect(viewOf({}, { seed: '1' } as never, { verdict, traceHash }).notes.join()).toMatch(note);
});
