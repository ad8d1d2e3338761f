/* A stored mistake is alone in its solution, but a student's code has several. */
import { engine } from '@lockstep/runs';
import { afterAll, expect, test } from 'vitest';
import { findLab } from '../../cli/src/labs/choose.ts';
import { Children, reportOn } from '../src/reports/report.ts';
import type { Subject } from '../src/reports/subjects.ts';
import { readLessons, withMistake } from '../src/solutions/lessons.ts';
import { Trials } from '../src/solutions/trials.ts';

const labs = await engine.discoverLabs();
const children = new Children();
afterAll(() => children.close());

/** Puts both mistakes into the solution of the first one's step, for the test that catches the first one. */
function pairOf(labId: string, ids: readonly string[]): Subject {
  const lab = findLab(labs, labId);
  const all = readLessons(lab).lessons.flatMap((lesson) =>
    lesson.mistakes.map((mistake) => ({ lesson, mistake })),
  );
  const [first, second] = ids.map((id) => all.find(({ mistake }) => mistake.id === id));
  if (first === undefined || second === undefined) throw new Error(`${labId} lacks ${ids.join(' or ')}.`);
  const { lesson, mistake } = first;
  const files = withMistake(lesson, { ...mistake, changes: [...mistake.changes, ...second.mistake.changes] });
  return {
    id: ids.join('+'),
    runs: lesson.tests.filter(({ id }) => id === mistake.caughtBy).map((one) => ({ test: one, seed: '1' })),
    breaks: [],
    load: async () => ({ loaded: await new Trials(engine, labs, lab).load(files), files: {}, changed: [] }),
  };
}

test.each([
  ['raft', 'sorted-as-text', 'heartbeat-term-ignored', /^n\d got a message of term .* but stayed in term/],
  ['raft', 'longest-log-wins', 'vote-not-recorded', /^n\d voted for n\d, whose log ends at/],
  ['raft', 'vote-forgotten', 'length-ignored', /^n\d voted for both/],
  ['kv', 'index-not-awaited', 'keys-in-an-object', /^n\d answered .* before it had applied/],
])('a report on %s with %s and %s opens with the cause', async (lab, first, second, opening) => {
  const { row } = await reportOn(pairOf(lab, [first, second]), children);
  expect(row.sentence).toMatch(opening);
});
