/* All these runs share one build. fixtures/locks/locks.go has the bugs. */
import { describeFailure, firstMistake, headline, LineIndex } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { needGo, outcomes, PACKAGE, rowsIn, type Edit } from './example.ts';

beforeEach(needGo);

const BUGS = readFileSync(join(PACKAGE, 'test/fixtures/locks/locks.go'), 'utf8');
const EDITS: Edit[] = [
  ['', BUGS, 'raft1/locks.go'],
  ['go r.tick()', 'go r.tick(); plant(r)'],
  ['r.isKilled = true', 'r.isKilled = true; inKill(r)'],
  ['r.toOthers(r.replicate)', 'r.toOthers(r.replicate); afterHeartbeats()'],
];
const RECORDED = { record: true, recordLines: true, inspect: true };

const rowsWith = (bug: string, options = {}) =>
  rowsIn('raft', ['A/initial-election'], EDITS, undefined, options, [`BUG=${bug}`]);

/** Returns the place of the line with this comment. */
const at = (comment: string): string =>
  `raft1/locks.go:${BUGS.split('\n').findIndex((line) => line.endsWith(`// ${comment}`)) + 1}`;

async function reportOn(bug: string) {
  const [row] = await rowsWith(bug, RECORDED);
  if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
  const { verdict, lines } = row;
  const { summary, rows } = describeFailure({ verdict });
  return {
    title: headline(firstMistake(verdict) ?? verdict),
    summary,
    text: rows.map(({ text }) => text).join('\n'),
    quoted: rows.flatMap(({ line }) => line ?? []).map((line) => new LineIndex(lines).nameOf(line)),
  };
}

it('a leader that sleeps with its lock held, and takes it again at once, is no deadlock', async () => {
  expect(outcomes(await rowsWith('slow'))).toEqual(['pass']);
});

it.each([
  ['self', 'in a loop', 'in a loop'],
  ['upgrade', 'before the upgrade', 'the upgrade'],
])('a goroutine that waits for its own lock opens the report: %s', async (bug, taken, waits) => {
  const { title, summary, text } = await reportOn(bug);
  expect(title).toBe('stuck on a lock');
  expect(summary).toContain(`at ${at(taken)} and never unlocked it, so it waits for itself at ${at(waits)}`);
  expect(text).not.toContain('never resumed');
});

it('a Kill that waits for its own lock names the line that took it', async () => {
  const { summary, text } = await reportOn('kill');
  expect(summary).toContain('waits for itself');
  expect(text).toContain(at('from Kill'));
});

it.each([
  ['returned', 'leaked'],
  ['condition', 'locks again'],
])('a holder that has returned without unlocking is named as such: %s', async (bug, taken) => {
  const { summary, quoted } = await reportOn(bug);
  expect(summary).toContain(`took it at ${at(taken)}, and returned without unlocking`);
  expect(quoted[0]).toBe(at(taken));
});

it('a cycle has the lines that took its locks, also through an interface and an embedded field', async () => {
  const { summary, quoted } = await reportOn('cycle');
  expect(summary).toContain('2 goroutines wait for each other');
  const lines = ["Raft's lock first", 'the other lock first', 'the other lock second'].map(at);
  expect(quoted).toEqual(expect.arrayContaining(lines));
});

it('a second RLock behind a waiting writer is a cycle', async () => {
  const { text, quoted } = await reportOn('reads-twice');
  expect(quoted).toEqual(['the first read', 'the queued writer', 'the second read'].map(at));
  expect(text).toContain('a pending Lock blocks RLock too');
});

it('a chain of waits leads to the reader that is still there, and not to those that have left', async () => {
  const { summary, quoted } = await reportOn('released');
  expect(summary).toContain(
    `took it at ${at('the reader that stays')}, and holds it while it waits in a select`,
  );
  expect(quoted).toContain(at('behind the reader'));
});

it('a holder that is blocked on a channel has both of its lines in the report', async () => {
  const { title, summary, text, quoted } = await reportOn('send');
  expect(title).toBe('stuck on a lock');
  expect(summary).toContain(`took it at ${at('before the send')}, and holds it while it waits to send`);
  expect(quoted.filter((place) => place === at('nobody receives'))).toHaveLength(1);
  expect(text).not.toContain('is nil');
});

it.each([
  ['nil-send', 'before the nil send', 'sends on nil'],
  ['nil-receive', 'before the nil receive', 'receives from nil'],
])("a holder's nil channel opens the report: %s", async (bug, taken, waits) => {
  const { title, summary, quoted } = await reportOn(bug);
  expect(title).toBe('nil channel');
  expect(summary).toContain('is nil');
  expect(quoted).toEqual(expect.arrayContaining([at(taken), at(waits)]));
});

it('recording the holders leaves a run as it is', async () => {
  const [[plain], [recorded]] = [await rowsWith('cycle'), await rowsWith('cycle', RECORDED)];
  expect(plain?.traceHash).toMatch(/\w/);
  expect(recorded?.traceHash).toBe(plain?.traceHash);
});
