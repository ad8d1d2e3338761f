import { describe, expect, it } from 'vitest';
import { JobState } from '../src/ledger.ts';
import type { MappedReport } from '../src/messages.ts';
import { Suspicion } from '../src/suspicion.ts';
import { Phase } from '../src/tasks.ts';

const options = { backupTasks: true, skipBadRecords: false };

function ledger(maps: number, reduces: number, committed: readonly number[] = []): JobState {
  const splits = Array.from({ length: maps }, (_, i) => ({ path: 'in', start: i * 10, end: i * 10 + 10 }));
  return new JobState(splits, reduces, new Set(committed), options);
}

/** Assigns the next task to a worker and returns it. */
function assign(book: JobState, worker: string, id: string, now = 0): string | undefined {
  const choice = book.choose(worker, now);
  if (choice === undefined) return undefined;
  book.begin(choice, { id, worker, startedAt: now });
  return `${choice.kind} ${choice.task.index}`;
}

const mapped = (task: number, attempt: string, records = 1): MappedReport => ({
  kind: 'mapped',
  task,
  attempt,
  file: attempt,
  runs: [[0, 5, 9]],
  // A name that every object inherits.
  counters: { constructor: records },
  skipped: 0,
});

describe('the ledger', () => {
  it('hands out reduce tasks only after all map tasks are done', () => {
    const book = ledger(2, 1);
    expect([assign(book, 'n1', 'a'), assign(book, 'n2', 'b'), assign(book, 'n3', 'c')]).toEqual([
      'map 0',
      'map 1',
      undefined,
    ]);
    book.applyReport(mapped(0, 'a'), 'n1', 5);
    expect(assign(book, 'n1', 'd')).toBeUndefined();
    book.applyReport(mapped(1, 'b'), 'n2', 5);
    expect(assign(book, 'n1', 'e')).toBe('reduce 0');
  });

  it('reruns tasks whose output was on a lost disk, and counts them once', () => {
    const book = ledger(2, 1);
    assign(book, 'n1', 'a');
    assign(book, 'n1', 'b');
    book.applyReport(mapped(0, 'a', 3), 'n1', 5);
    book.applyReport(mapped(1, 'b', 4), 'n2', 5);
    book.loseWorker('n1');
    expect(book.progress(1)).toMatchObject({ map: { done: 1 }, counters: { constructor: 7 } });
    expect(assign(book, 'n2', 'c')).toBe('map 0');
    book.applyReport(mapped(0, 'c', 3), 'n2', 9);
    expect(book.progress(1)).toMatchObject({ map: { done: 2 }, counters: { constructor: 7 } });
  });

  it('ignores reports about a finished task', () => {
    const book = ledger(1, 2);
    assign(book, 'n1', 'a');
    book.applyReport(mapped(0, 'a', 3), 'n1', 5);
    book.applyReport(mapped(0, 'z', 9), 'n2', 6);
    expect(book.progress(2)).toMatchObject({ map: { done: 1 }, counters: { constructor: 3 } });
    const choice = book.choose('n1', 6);
    if (choice === undefined) throw new Error('there is a reduce task to do');
    expect(book.sources(choice.task)).toEqual([
      { map: 0, attempt: 'a', node: 'n1', file: 'a', ranges: [{ offset: 0, length: 5 }] },
    ]);
  });

  it('starts one backup on another worker when a task takes twice as long as the others', () => {
    const book = ledger(3, 1);
    for (const [i, id] of ['a', 'b', 'c'].entries()) assign(book, `n${i + 1}`, id, 0);
    book.applyReport(mapped(0, 'a'), 'n1', 2_000);
    book.applyReport(mapped(1, 'b'), 'n2', 2_000);
    expect(assign(book, 'n1', 'd', 3_900)).toBeUndefined();
    expect(assign(book, 'n3', 'd', 4_100)).toBeUndefined();
    expect(assign(book, 'n1', 'd', 4_100)).toBe('map 2');
    expect(assign(book, 'n2', 'e', 9_000)).toBeUndefined();
    expect(book.progress(3).map).toMatchObject({ attempts: 4, backups: 1 });
  });

  it('skips outputs that are already committed', () => {
    const book = ledger(0, 3, [0, 2]);
    expect(assign(book, 'n1', 'a')).toBe('reduce 1');
    book.applyReport({ kind: 'reduced', task: 1, attempt: 'a', counters: {}, skipped: 0 }, 'n1', 1);
    expect(book.progress(1).state).toBe('succeeded');
  });

  it('fails the job after the application throws four times in one task', () => {
    const book = ledger(1, 1);
    for (const attempt of ['a', 'b', 'c', 'd']) {
      expect(book.isOver).toBe(false);
      assign(book, 'n1', attempt);
      book.applyReport({ kind: 'failed', phase: 'map', task: 0, attempt, message: 'no', record: 7 }, 'n1', 1);
    }
    expect(book.progress(1)).toMatchObject({
      state: 'failed',
      failure: 'map task 0 failed too often on record 7: no',
    });
  });
});

describe('suspicion', () => {
  it('falls temporarily on the worker with the most complaints, unless it is the only one left', () => {
    const suspicion = new Suspicion(1_000);
    suspicion.complain('n2', 'n1', 0);
    expect(suspicion.isSuspended('n1', ['n2', 'n3'], 1)).toBe(false);
    suspicion.complain('n3', 'n1', 5);
    expect(suspicion.isSuspended('n1', ['n2', 'n3'], 6)).toBe(true);
    expect(suspicion.isSuspended('n2', ['n1', 'n3'], 6)).toBe(false);
    expect(suspicion.isSuspended('n1', [], 6)).toBe(false);
    expect(suspicion.isSuspended('n1', ['n2', 'n3'], 60_000)).toBe(false);
  });

  it('outlasts a rerun of long map tasks once two workers have failed each other again', () => {
    const suspicion = new Suspicion(1_000);
    for (const now of [0, 1, 60_000, 60_001]) suspicion.complain('n1', 'n2', now);
    expect([150_000, 200_000].map((now) => suspicion.isSuspended('n2', ['n1'], now))).toEqual([true, false]);
  });

  it('stays short if an earlier complaint was between other workers', () => {
    const suspicion = new Suspicion(1_000);
    suspicion.complain('n3', 'n4', 0);
    for (const now of [60_000, 60_001]) suspicion.complain('n1', 'n2', now);
    expect([65_000, 75_000].map((now) => suspicion.isSuspended('n2', ['n1'], now))).toEqual([true, false]);
  });

  it('outlasts the wait between two complaints if the worker timeout is long', () => {
    const suspicion = new Suspicion(30_000);
    suspicion.complain('n2', 'n1', 30_000);
    suspicion.complain('n3', 'n1', 60_000);
    expect(suspicion.isSuspended('n1', ['n2', 'n3'], 60_001)).toBe(true);
  });
});

describe('a phase', () => {
  it('looks at each task only a few times, however many there are', () => {
    const phase = new Phase(1_000);
    let looks = 0;
    for (const task of phase.tasks) {
      const { attempts } = task;
      Object.defineProperty(task, 'attempts', { get: () => (looks++, attempts) });
    }
    for (let task = phase.idle(); task !== undefined; task = phase.idle()) {
      phase.begin(task, { id: 'a', worker: 'n1', startedAt: 0 });
      expect(phase.straggler(0, 'n2')).toBeUndefined();
      expect(phase.progress().running).toBe(1);
      phase.complete(task, 'a', { counters: {}, skipped: 0 }, 0);
      phase.endAttemptsOf('n1');
    }
    expect(phase.isDone).toBe(true);
    expect(looks).toBeLessThan(20 * phase.tasks.length);
  });
});
