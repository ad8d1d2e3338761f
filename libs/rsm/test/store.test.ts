import { describe, expect, it } from 'vitest';
import { Store, SWEEP } from '../src/index.ts';

/** Returns a store that has received these puts. */
function after(...puts: (readonly [key: string, value: string])[]): Store {
  const store = new Store();
  for (const [key, value] of puts) store.write({ op: 'put', key, value });
  return store;
}

function restarted(store: Store): Store {
  const restored = new Store();
  restored.restore(structuredClone(store.save()));
  return restored;
}

describe('a sweep', () => {
  it('drops the empty keys, and keeps one that was written again', () => {
    const store = after(['gone', 'a'], ['gone', ''], ['back', ''], ['back', 'b'], ['back', 'c']);
    store.write(SWEEP);
    expect(store.save()).toEqual({ floor: 2, rows: [['back', 'c', 3]] });
  });

  it('drops the empty keys of a snapshot', () => {
    const store = restarted(after(['gone', '']));
    store.write(SWEEP);
    expect(store.save()).toEqual({ floor: 1, rows: [] });
  });

  it.each([0, 1])(
    "doesn't let a write with the stale version %i through, even after a restart",
    (version) => {
      const swept = after(['x', 'a'], ['x', ''], ['other', '']);
      swept.write(SWEEP);
      const store = restarted(swept);
      const stale = { op: 'put-if', key: 'x', value: 'stale', version } as const;
      expect(store.write(stale)).toBeUndefined();
      expect(store.write({ op: 'put', key: 'x', value: 'b' })).toBe(3);
      expect(store.write(stale)).toBeUndefined();
    },
  );
});
