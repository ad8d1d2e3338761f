import { describe, expect, test } from 'vitest';
import type { DiskWrite } from '../../src/trace/disk-log.ts';
import { HistoryRecorder, type HistoryQuery } from '../../src/trace/history.ts';
import { previewOfStored } from '../../src/trace/recoveries.ts';

const TOKEN = '<2f5a90e1f00c144e>';

/** A node whose every action is a step of its own. An action's line is the time in ms. */
class Node {
  readonly #history: HistoryRecorder;
  readonly #disk = new Map<string, unknown>();
  #ms = 0;

  constructor(query: Partial<HistoryQuery>) {
    this.#history = new HistoryRecorder({ limit: 100, ...query }, []);
    this.#history.lifeChanged('boot', 'n1', 0);
  }

  set(name: string, before: string | undefined, after: string): void {
    this.#history.add({ kind: 'change', name, before, after, stack: this.#step().stack });
  }

  write(batch: Record<string, unknown>): DiskWrite[] {
    for (const [key, value] of Object.entries(batch)) this.#disk.set(key, value);
    return this.#history.disks?.wrote(this.#step(), Object.entries(batch)) ?? [];
  }

  /** The answer begins the next step. */
  read(key: string): void {
    const value = this.#disk.get(key);
    const read = this.#history.disks?.read(this.#step(), key, value === undefined ? [] : [[key, value]]);
    if (read !== undefined) read.answeredUs = (this.#ms + 1) * 1000;
  }

  useFile(method: string, path: string, more: { to?: string; bytes?: Uint8Array } = {}): void {
    this.#history.disks?.usedFile(this.#step(), 'files', method, { path, ...more }, (this.#ms + 1) * 1000);
  }

  restart(): void {
    const { atUs } = this.#step();
    this.#history.lifeChanged('crash', 'n1', atUs);
    this.#history.lifeChanged('boot', 'n1', atUs);
  }

  /** Each row that isn't about the field or the node, with the key and the line of its write. */
  get rows(): string[] {
    return this.#history.recorded.entries
      .filter(({ kind }) => !['change', 'crash', 'restart'].includes(kind))
      .map(({ kind, name, write }) => `${kind} ${write ? `${write.key}:${write.stack.join()}` : name}`);
  }

  #step(): { node: string; atUs: number; stack: number[] } {
    this.#history.begin('n1', ++this.#ms);
    return { node: 'n1', atUs: this.#ms * 1000, stack: [this.#ms] };
  }
}

describe("after a restart, a field's history", () => {
  function withTerm(): Node {
    const node = new Node({ field: 'term' });
    node.set('term', '0', '2');
    return node;
  }

  test('names the read that a value came from, and the write behind it', () => {
    const node = withTerm();
    node.write({ state: [2, 'n3'] });
    node.restart();
    node.read('state');
    node.set('term', '0', '2');
    expect(node.rows).toEqual(['read state:2']);
  });

  test("doesn't take a log entry with the same number for the source", () => {
    const node = withTerm();
    node.write({ state: [2, 'n3'], 'log/1': [2, 'x'] });
    node.restart();
    node.read('state');
    node.read('log/1');
    node.set('saved.term', '0', '2');
    expect(node.rows).toEqual(['read state:2']);
  });

  test("doesn't credit a read with a value that the node learns later", () => {
    const node = withTerm();
    node.write({ state: { term: 2 } });
    node.restart();
    node.read('state');
    node.set('term', '0', '1');
    node.set('term', '1', '2');
    expect(node.rows).toEqual(['loaded state:2']);
  });

  test.each<[string, (node: Node) => unknown]>([
    ['never saved term', () => undefined],
    ['never loaded state:2', (node) => node.write({ state: { term: 2 } })],
    ['save removed term:3', (node) => [node.write({ term: 2 }), node.write({ term: undefined })]],
    ['save replaced term:3', (node) => [node.write({ term: 2 }), node.write({ term: 0 })]],
    ['save lost term:2', (node) => Object.assign(node.write({ term: 2 })[0] ?? {}, { isLost: true })],
  ])('tells "%s" from the other ways to lose a value', (row, act) => {
    const node = withTerm();
    act(node);
    node.restart();
    node.read('other');
    expect(node.rows).toEqual([row]);
  });

  test.each([
    ['is binary', { state: Uint8Array.of(0, 2) }],
    ['has the number, perhaps by chance', { 'log/1': [2, 'x'] }],
  ])('says nothing if a write %s', (_, batch) => {
    const node = withTerm();
    node.write(batch);
    node.restart();
    expect(node.rows).toEqual([]);
  });

  test("lists the reads, and doesn't take a write with the same small words for a save", () => {
    const node = new Node({ field: 'known' });
    node.set('known', '{}', '{n1: 2}');
    node.write({ 'key/k': { by: 'n1', number: 2 } });
    node.restart();
    node.read('known');
    node.read('key/k');
    expect(node.rows).toEqual(['read known', 'read key/k:2']);
  });

  test.each([
    ['a number that the log implies', '7', []],
    ['a text whose pieces are in several writes', `"${TOKEN}<91c7d3b2a4e65f08>"`, []],
    ['a command that no write has', '"<5b1e7c9d02f4a638>"', ['never saved value']],
  ])('calls only what is surely missing "never saved": %s', (_, value, rows) => {
    const node = new Node({ field: 'value' });
    node.write({ 'log/1': TOKEN, 'log/2': '<91c7d3b2a4e65f08>' });
    node.set('value', undefined, value);
    node.restart();
    expect(node.rows).toEqual(rows);
  });

  test('has one row for many values that were lost in the same way', () => {
    const node = new Node({ field: 'data' });
    for (const key of ['a', 'b', 'c']) node.set(`data["${key}"]`, undefined, `"${TOKEN}"`);
    node.restart();
    expect(node.rows).toEqual(['never saved data["c"]']);
  });

  test('follows a file that was renamed', () => {
    const node = new Node({ field: 'owner' });
    node.useFile('append', 'tmp', { bytes: new TextEncoder().encode(`${TOKEN}\n`) });
    node.useFile('rename', 'tmp', { to: 'done' });
    node.restart();
    node.useFile('read', 'done');
    node.set('owner', undefined, `"${TOKEN}"`);
    expect(node.rows).toEqual(['read done:1']);
  });
});

describe('a range', () => {
  test('shows a small saved value whole, and the parts of a large tuple', () => {
    expect(previewOfStored([0, [[1, [2]]], 'a', 4])).toBe('[0, [[1, [2]]], "a", 4]');
    expect(previewOfStored([7, Array(99).fill('a long text'), 'a', 4])).toBe('[7, [99 items], "a", 4]');
  });

  test('lists writes, removals and reads', () => {
    const node = new Node({});
    node.write({ a: 1, b: undefined });
    node.read('b');
    expect(node.rows).toEqual(['write a', 'removal b', 'read b']);
  });

  test("counts the later keys of a large batch, and doesn't list them", () => {
    const node = new Node({});
    node.write(Object.fromEntries(Array.from({ length: 50 }, (_, i) => [`log/${i}`, i])));
    expect(node.rows.slice(5)).toEqual(['write log/5', 'more keys log/49']);
  });
});
