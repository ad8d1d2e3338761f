import { describe, expect, it } from 'vitest';
import { stateOf, StoredState } from '../src/run/state.ts';

const state = (entries: readonly string[], term = 2): string =>
  `term int=${term}\nvotedFor int=0\nlog []{Term:int;}=[${entries.length === 0 ? '' : `\t${entries.join(',\t')}\r`}]\n`;

describe('persisted state', () => {
  it('writes only the log entry that is new', () => {
    const stored = new StoredState();
    stored.changeTo(state(['{"Term":0}']));
    expect(stored.changeTo(state(['{"Term":0}', '{"Term":2}']))).toEqual({ 'log/1': { Term: 2 } });
  });

  it('comes back from the disk unchanged, after any series of saves', () => {
    const choices = ['1', '12', '{"Term":1}', String.raw`{"Term":2,"Command":"\u00e9"}`];
    const [stored, disk, log] = [new StoredState(), new Map<string, unknown>(), [] as string[]];
    let seed = 1;
    const below = (n: number): number => (seed = (seed * 48_271) % 2_147_483_647) % n;
    for (let save = 0; save < 1000; save++) {
      if (below(4) === 0) log.splice(below(log.length + 1), below(8));
      for (let count = below(3); count > 0; count--)
        log[log.length - below(Math.min(log.length + 1, 2))] = choices[below(4)] ?? '';
      const saved =
        [state(log, below(2)), 'a int=1\na uint=2\n', 'term=1\nlog=a b\n', 'from=another\nencoder\n', ''][
          Math.max(0, below(30) - 25)
        ] ?? '';
      for (const [name, value] of Object.entries(stored.changeTo(saved))) {
        expect(value).not.toEqual(disk.get(name));
        if (value === undefined) disk.delete(name);
        else disk.set(name, value);
      }
      expect(stateOf(disk)).toBe(saved);
    }
  });
});
