import { expect, it } from 'vitest';
import { GobSizes, sizeInGob } from '../src/run/gob-size.ts';

const COMMAND = 'round 7#0123456789abcdef';
const saved = (value: unknown): string => `term int=2\nvalue any=${JSON.stringify(value)}\n`;
const logOf = (command: (i: number) => unknown): string =>
  saved(Array.from({ length: 100 }, (_, i) => ({ Term: 2, Command: command(i) })));
const put = (Version: number): unknown => ({
  'rsm.Op': { ID: '4000000000000000000', Request: { 'rpc.PutArgs': { Key: 'x', Value: '0', Version } } },
});
const clerks = Array.from({ length: 30 }, (_, i) => [1e12 + i, { Value: 'x', Version: i }]);

// Go 1.26's gob gave these sizes, with a random int for each of Raft's commands.
it.each([
  ["Raft's log", 2065, logOf(() => COMMAND)],
  ["a store's log", 8051, logOf(put)],
  ['a table of clerks', 450, saved(Object.fromEntries(clerks))],
])("the size of %s is at most 3 percent below gob's %i bytes", (_, bytes, text) => {
  expect(sizeInGob(text)).toBeLessThanOrEqual(bytes);
  expect(sizeInGob(text)).toBeGreaterThan(0.97 * bytes);
});

it("a snapshot inside Raft's state counts with all its commands", () => {
  expect(sizeInGob(saved(`${COMMAND},`.repeat(150)))).toBeGreaterThan(2000);
});

it("a solution's own format gets a low estimate", () => {
  expect([sizeInGob(''), sizeInGob('12345678'), sizeInGob('log=a bc\n')]).toEqual([0, 2, 2]);
});

it('only empty data has size 0, because solutions test for that at boot', () => {
  expect([sizeInGob('x'), sizeInGob('term gob=\n')]).toEqual([1, 1]);
});

it('a log has the same size whichever states were measured before it', () => {
  const sizes = new GobSizes();
  for (const [from, to] of [
    [0, 1],
    [0, 3],
    [0, 3],
    [0, 200],
    [0, 150],
    [140, 160],
    [140, 161],
  ] as const) {
    const entries = Array.from({ length: to - from }, (_, i) => ({ Term: 2, Command: put(from + i) }));
    const list = `[\t${entries.map((entry) => JSON.stringify(entry)).join(',\t')}\r]`;
    const marked = `term int=2\nvalue any={"Base":${from},"Log":${list}}\n`;
    expect(sizes.of(Buffer.from(marked))).toBe(sizeInGob(saved({ Base: from, Log: entries })));
  }
});
