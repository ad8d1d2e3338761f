import fc from 'fast-check';
import { expect, test } from 'vitest';
import { prefixAt, Versions, type Store } from '../src/versions.ts';
import EARLIER from './samples/storage-6d09c285.json' with { type: 'json' };

/** A fake browser storage with room for this many characters. */
function storeOf(room = Infinity): Store {
  const items = new Map<string, string>();
  return {
    get length() {
      return items.size;
    },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (key) => items.get(key) ?? null,
    removeItem: (key) => void items.delete(key),
    setItem: (key, value) => {
      if ([...new Map(items).set(key, value).values()].join('').length > room) throw new Error('quota');
      items.set(key, value);
    },
  };
}

let ids = 0;
const tabOn = (local: Store, now = () => 1000, session = storeOf(0)) =>
  new Versions(
    [
      ['stored', local],
      ['tab', session],
    ],
    now,
    () => `id${ids++}`,
    prefixAt('https://example.org/'),
  );
const code = (text: string) => ({ 'raft.ts': text });
const texts = (tab: Versions, lab = 'raft') => tab.list(lab).map(({ files }) => files['raft.ts']);

test('typing changes one version, and a new one begins after five minutes', () => {
  let now = 0;
  const tab = tabOn(storeOf(), () => now);
  for (const text of ['a', 'ab', 'abc']) tab.save('raft', code(text));
  now += 301_000;
  tab.save('raft', code('abcd'));
  expect(texts(tab)).toEqual(['abcd', 'abc']);
});

test('deleting a lot at once keeps the previous text', () => {
  const tab = tabOn(storeOf());
  tab.save('raft', code('x'.repeat(600)));
  tab.save('raft', code(''));
  expect(texts(tab)).toEqual(['', 'x'.repeat(600)]);
});

test("a second tab never overwrites the first one's text, even if its clock is behind", () => {
  const local = storeOf();
  const [first, second] = [tabOn(local), tabOn(local, () => 5)];
  first.save('raft', code('first'));
  second.save('raft', code('second'));
  first.save('raft', code('first again'));
  expect(texts(tabOn(local))).toEqual(['first again', 'second', 'first']);
});

test('code that was edited while its tests ran is kept as the version that passed', () => {
  const tab = tabOn(storeOf());
  tab.save('raft', code('tested'));
  tab.save('raft', code('edited'));
  tab.markPassed('raft', code('tested'), ['A']);
  expect(tab.list('raft')).toMatchObject([
    { files: code('edited'), passed: [] },
    { files: code('tested'), passed: ['A'] },
  ]);
});

test(
  "a full storage falls back to the tab's storage and then to memory, reports that, and keeps its " +
    'history',
  () => {
    const local = storeOf(500);
    const tab = tabOn(local, undefined, storeOf(1500));
    for (const text of ['old', 'small']) tab.save('raft', code(text), true);
    tab.save('raft', code('x'.repeat(1000)));
    expect([tab.safety(), texts(tabOn(local))]).toEqual(['tab', ['small', 'old']]);
    tab.save('raft', code('x'.repeat(2000)));
    expect([tab.safety(), texts(tab)[0]?.length]).toEqual(['memory', 2000]);
    tab.save('raft', code('small again'));
    expect(tab.safety()).toBe('stored');
  },
);

test("each lab's latest text and the last one that passed survive any sequence of changes in any storage", () => {
  const change = fc.record({
    lab: fc.constantFrom('raft', 'kv'),
    size: fc.nat(700),
    isNew: fc.boolean(),
    passes: fc.nat(7),
  });
  fc.assert(
    fc.property(fc.array(change, { maxLength: 60, size: 'max' }), fc.nat(6000), (changes, room) => {
      const tab = tabOn(storeOf(room));
      const [latest, passed] = [new Map<string, string>(), new Map<string, string>()];
      for (const [i, { lab, size, isNew, passes }] of changes.entries()) {
        const text = String(i).padEnd(size);
        tab.save(lab, code(text), isNew);
        latest.set(lab, text);
        if (passes > 0) continue;
        tab.markPassed(lab, code(text), ['A']);
        passed.set(lab, text);
      }
      for (const [lab, text] of latest) expect(texts(tab, lab)[0]).toBe(text);
      for (const [lab, text] of passed)
        expect(tab.list(lab).find((one) => one.passed.includes('A'))?.files).toEqual(code(text));
    }),
    { seed: 1, numRuns: 100 },
  );
});

const courseAt = (path: string, local: Store) =>
  new Versions(
    [['stored', local]],
    () => 1000,
    () => `id${ids++}`,
    prefixAt(`https://example.org${path}`),
  );

function earlierStore(): Store {
  const local = storeOf();
  for (const [key, text] of Object.entries(EARLIER)) local.setItem(key, text);
  return local;
}

test('courses on one host have their own work and notes, even if one is inside the other', () => {
  const local = storeOf();
  const paths = ['/', '/2026/', '/2026/spring/', '/2027/'];
  for (const path of paths) {
    courseAt(path, local).save('raft', code(path));
    courseAt(path, local).setNote('place', path);
  }
  for (const path of paths) {
    const later = courseAt(`${path}index.html?lang=en#/lab/raft`, local);
    expect([texts(later), later.note('place')]).toEqual([[path], path]);
  }
});

test('work that an earlier site saved opens whole', () => {
  const course = courseAt('/2026/', earlierStore());
  expect(course.list('raft')).toMatchObject([
    { files: { 'raft.ts': '// 日志复制\n', 'log.ts': 'export {};\n' }, passed: [] },
    { files: code('// elections\n'), passed: ['0', 'A'] },
  ]);
  expect(course.list('kv')).toMatchObject([{ files: { 'kv.ts': '// a store\n' } }]);
});

test("one course's changes leave that work as it was for the others", () => {
  const local = earlierStore();
  const before = courseAt('/2026/', local).list();
  const course = courseAt('/2027/', local);
  course.markPassed('raft', code('// elections\n'), ['B']);
  expect(texts(course)[0]).toBe('// 日志复制\n');
  for (let i = 0; i < 20; i++) course.save('raft', code(`new ${i}`), true);
  expect(texts(course)[0]).toBe('new 19');
  expect(courseAt('/2026/', local).list()).toEqual(before);
});

test('kept code outlasts any number of later versions, also in a full storage', () => {
  const tab = tabOn(storeOf(600));
  tab.save('raft', code('mine'));
  tab.keep('raft');
  tab.save('raft', code('ours'));
  for (let i = 0; i < 30; i++) tab.save('raft', code(`edit ${i}`), true);
  expect([texts(tab)[0], texts(tab).at(-1)]).toEqual(['edit 29', 'mine']);
  expect(texts(tab)).not.toContain('ours');
});
