import { CallStack, FieldName, type HistoryQuery, type Statement } from '@lockstep/simulator/trace';
import * as fc from 'fast-check';
import { compileFunction } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { HistoryRecorder } from '../../../simulator/src/trace/history.ts';
import { Recorder } from '../../../simulator/src/trace/recorder.ts';
import { instrumentLines } from '../../src/bundle/line-calls.ts';

/** The body of a step is on line 7, and `setTerm` on line 5. */
function programOf(body: string): string {
  return `(() => { let count = 0;
    class Log { #items = []; append(item) { this.#items.push(item); } }
    const server = new (class { term = 0; election = { votes: 1 }; log = [7]; entries = new Map();
      find() { return this.election; }
      setTerm(term) { this.term = term; }
      step() {
        ${body}
      } })();
    return () => server.step(); })()`;
}

/** Runs steps that a thin trace leaves out, one in each ms. */
function historyOf(
  body: string,
  query: Partial<HistoryQuery>,
  steps = 1,
  isHelper?: (line: number) => boolean,
) {
  const statements: Statement[] = [];
  const { js, enterName } = instrumentLines(programOf(body), ({ line }) => line, statements);
  const stack = new CallStack({ files: [], statements });
  const history = new HistoryRecorder({ limit: 5000, ...query }, [], undefined, isHelper);
  const recorder = new Recorder(stack, undefined, history);
  const step = compileFunction(`return ${js}`, [enterName])(stack.enter) as () => void;
  for (let ms = 0; ms < steps; ms++) {
    recorder.begin('n1', ms, true);
    step();
    recorder.end();
  }
  return history.recorded;
}

describe("a field's history", () => {
  test.each<[field: string, code: string, ...changes: string[]]>([
    ['COUNT', 'count++; this.term++;', 'count 0 1'],
    ['rf.term', 'this.term = 2; this.term = 2;', 'term 0 2'],
    ['election.votes', 'this.election.votes++; this.other = { votes: 0 };', 'election.votes 1 2'],
    ['votes', 'this.election = { ...this.election, votes: 5 };', 'election.votes 1 5'],
    ['term', 'Object.assign(this, { term: 3, log: [] });', 'term 0 3'],
    ['log', 'this.log.push(8, 9); this.log.shift();', 'log[1] - 8', 'log[2] - 9', 'log.length 3 2'],
    ['log[1]', 'this.log.push(8, 9); this.log = [7];', 'log[1] - 8', 'log[1] 8 -'],
    ['len(log)', 'this.log.push(8);', 'log.length 1 2'],
    ['log', 'this.log = [7, 8, 9, 10]; this.log = [...this.log];', 'log[1] - 8', 'log[2] - 9', 'log[3] - 10'],
    [
      'entries[k]',
      'this.entries.set("k", 1); this.entries.set("j", 2); this.entries.clear();',
      'entries["k"] - 1',
      'entries["k"] 1 -',
    ],
    [
      'entries',
      'this.entries.set("k", { n: 1 }); const one = this.entries.get("k"); one.n++; this.entries.delete("k"); one.n++;',
      'entries["k"] - {n: 1}',
      'entries["k"].n 1 2',
      'entries["k"] {n: 2} -',
    ],
    ['own', 'this.own = new Log(); this.own.append(4);', 'own - Log {…}', 'own.items[0] - 4'],
    ['votes', 'this.find().votes = 3;', 'unreadable'],
    ['bytes', 'this.bytes = new Uint8Array(2); this.bytes.fill(1);', 'bytes - <2 bytes>', 'unreadable'],
    [
      'box',
      'this.box = { log: new Log(), server: this }; this.box.log.append(4); this.term++;',
      expect.stringMatching(/^box - /),
      'box.log.items[0] - 4',
    ],
    [
      'tasks',
      'const tasks = [{ n: 0 }]; const first = () => tasks[0]; const one = first(); one.n++;',
      'initial',
      'tasks[0].n 0 1',
    ],
    [
      'inner',
      'const all = { inner: { n: 0 } }; const get = () => all.inner; const one = get(); one.n++;',
      'all.inner.n 0 1',
    ],
    [
      'peers',
      'new (class { #peers = [{ n: 0 }]; run() { for (const one of this.#peers) one.n++; } })().run();',
      'initial',
      'peers[0].n 0 1',
    ],
    [
      'kept',
      'const log = new Log(); new (class { constructor(kept) { this.kept = kept; } })(log); log.append(4);',
      'initial',
      'kept.items[0] - 4',
    ],
    [
      'jobs[…].n',
      'this.jobs = [{ n: 0, m: 0 }]; this.jobs[0].n++; this.jobs[0].m++; this.election.n = 1;',
      'jobs[0].n - 0',
      'jobs[0].n 0 1',
    ],
    ['entries[*]', 'this.entries.set("k", 1); this.term++;', 'entries["k"] - 1'],
    ['entries["*"]', 'this.entries.set("k", 1); this.entries.set("*", 2);', 'entries["*"] - 2'],
    [
      'seen',
      'this.all = { clerks: [{ seen: 0 }] }; this.all = { clerks: [{ seen: 5 }] }; this.all.clerks.push({ seen: 6 });',
      'all.clerks[0].seen - 0',
      'all.clerks[0].seen 0 5',
      'all.clerks[1].seen - 6',
    ],
    ['term', 'this.log = [{ term: 1 }]; this.log.push({ term: 2 }); this.term++;', 'term 0 1'],
    ['entries', 'this.host = { disk: { entries() {} } }; this.entries.set("k", 1);', 'entries["k"] - 1'],
    [
      'ids',
      'this.ids = new Set([1, 2, 3, 4]); this.ids = new Set([1, 2, 3, 5]);',
      'ids - [4 items]',
      'ids.has(4) true false',
      'ids.has(5) false true',
    ],
    [
      'bytes',
      'this.bytes = Uint8Array.of(1); this.bytes = Uint8Array.of(2);',
      'bytes - <1 bytes>',
      'unreadable',
    ],
    ['term', 'const term = this.term; (() => this.setTerm(term + 1))();', 'term 0 1'],
  ])('of %s after `%s` has exactly its changes', (field, code, ...changes) => {
    const texts = historyOf(code, { field }).entries.map(({ kind, name, before = '-', after = '-' }) =>
      kind === 'change' ? `${name} ${before} ${after}` : kind,
    );
    expect(texts).toEqual(changes);
  });

  test('has the value that a variable starts with, and its line', () => {
    expect(historyOf('let known = { a: 3 }; (() => known)();', { field: 'known.a' }).entries).toMatchObject([
      { kind: 'initial', name: 'known.a', after: '3', stack: [7] },
    ]);
  });

  test.each([
    ['election', 'this.election.votes++;', true],
    ['log', 'this.log.push(1);', true],
    ['term', 'this.term = {};', true],
    ['votes', 'this.election.votes++; this.election = { votes: 0 };', undefined],
  ])('of %s after `%s` knows whether objects could hide a change', (field, code, hasObjects) => {
    expect(historyOf(code, { field }).hasObjects).toBe(hasObjects);
  });

  test.each([40, 400])('shows where two strings differ, with %i equal characters on each side', (count) => {
    const code = `const side = "x".repeat(${count}); this.text = side + "old" + side; this.text = side + "new" + side;`;
    expect(historyOf(code, { field: 'text' }).entries[1]).toMatchObject({
      before: expect.stringMatching(/^.{1,50}xoldx.{1,50}$/),
      after: expect.stringMatching(/^.{1,50}xnewx.{1,50}$/),
    });
  });

  test('misses no change of a flood, and knows the caller of each', () => {
    const { entries } = historyOf('this.setTerm(this.term + 1);', { field: 'term' }, 500);
    expect(entries.map(({ after }) => Number(after))).toEqual(Array.from({ length: 500 }, (_, i) => i + 1));
    expect(new Set(entries.map(({ stack }) => stack.join()))).toEqual(new Set(['5,7']));
  });

  test('keeps the end of a range, and counts the rest', () => {
    const { entries, total } = historyOf('count++;', { field: 'count', fromMs: 10, toMs: 99, limit: 3 }, 200);
    expect([total, ...entries.map(({ atUs }) => atUs)]).toEqual([90, 97_000, 98_000, 99_000]);
  });

  test('says where a loop has made too many changes to list', () => {
    const { entries } = historyOf('while (count < 5000) count++;', { field: 'count' });
    expect(entries.slice(999).map(({ kind }) => kind)).toEqual(['change', 'repeated']);
  });

  test("doesn't take a lower layer's state for a part of the variable that holds that layer", () => {
    const code = 'let raft = {}; const deps = { raft }; (() => [raft, deps])();';
    expect(historyOf(code, { field: 'raft/role' }).isKnown).toBe(false);
    expect(historyOf(code, { field: 'raft' }).isKnown).toBe(true);
  });

  test('tells an unknown field from one that keeps its value', () => {
    expect(historyOf('this.term = 0;', { field: 'term' })).toMatchObject({ isKnown: true, total: 0 });
    expect(historyOf('this.log[0] = 1;', { field: 'lg' })).toMatchObject({ isKnown: false, fields: ['log'] });
  });
});

describe('a range', () => {
  test("has two rows for a loop over a buffer's bytes, and all rows of a short loop", () => {
    const code = (count: number): string => `for (let i = 0; i < ${count}; i++) this.log.push(i);`;
    expect(historyOf(code(256), {}).entries.map(({ kind }) => kind)).toEqual(['change', 'repeated']);
    expect(historyOf(code(7), {}).entries).toHaveLength(7);
  });

  test('leaves out a list of callbacks', () => {
    const code = 'this.log[0] = () => 1; this.log.push(() => 2); this.log.splice(0); this.term++;';
    const names = historyOf(code, {}).entries.map(({ name }) => name);
    expect(names).toEqual(['term']);
  });

  test('gives a write that a helper has batched the line that asked for it', () => {
    const history = new HistoryRecorder({ limit: 10 }, [], undefined, (line) => line === 5);
    history.begin('n1', 0);
    history.queued('k', [5, 7]);
    history.disks?.wrote({ node: 'n1', atUs: 1, stack: [5] }, [['k', 1]]);
    expect(history.recorded.entries).toMatchObject([{ kind: 'write', name: 'k', stack: [7] }]);
  });

  test("leaves out a helper's changes, unless their field is asked for", () => {
    const namesIn = (query: Partial<HistoryQuery>): string[] =>
      historyOf('this.setTerm(1); count++;', query, 1, (line) => line === 5).entries.map(({ name }) => name);
    expect(namesIn({})).toEqual(['count']);
    expect(namesIn({ field: 'term' })).toEqual(['term']);
  });
});

test('a name covers itself and its parts, whatever its keys contain, and no other key', async () => {
  const field = fc
    .stringMatching(/^[a-z][A-Za-z]{2,6}$/)
    .filter((name) => !['size', 'length'].includes(name));
  await fc.assert(
    fc.property(field, fc.string(), (own, key) => {
      const name = `${own}[${JSON.stringify(key)}]`;
      expect(FieldName.parse(name).covers(`state.${name}.version`)).toBe(true);
      expect(FieldName.parse(`this.${own.toUpperCase()}`).covers(name)).toBe(true);
      expect(FieldName.parse(name).covers(`${own}[${JSON.stringify(`${key}x`)}]`)).toBe(false);
      expect(FieldName.parse(own).covers(`${own}Count`)).toBe(false);
    }),
    { seed: 1 },
  );
});
