import type { MapContext, ReduceContext } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { makeApplication } from '../src/app-setup.ts';

/** Maps the line to the key `k`, combines and reduces, with some of the functions replaced. Returns the output. */
async function outputOf(replaced: object, line = 'a'): Promise<string[]> {
  const plain = {
    map: (text: string, { emit }: MapContext) => emit('k', text),
    reduce: (key: string, _: unknown, { write }: ReduceContext) => write(key),
  };
  const app = makeApplication({ app: { ...plain, ...replaced } }, { options: {}, sample: [] });
  const output: string[] = [];
  const add = (text: string): void => void output.push(text);
  await app.map(line, { path: 'in', emit: add, count: () => undefined });
  app.combine?.('k', [1, 2]);
  await app.reduce('k', [1, 2], { write: add, count: () => undefined });
  return output;
}

function* generator(): Generator<number> {
  yield 1;
}

async function* asyncGenerator(): AsyncGenerator<number> {
  yield await Promise.resolve(1);
}

describe('an application whose output would be lost', () => {
  it.each([
    [{ map: () => [['a', 1]] }, 'map returned a result, but it must call emit(key, value)'],
    [{ map: () => Promise.resolve([{ key: 'a', value: 1 }]) }, 'map returned a result'],
    [{ map: () => new Map([['a', 1]]) }, 'map returned a result'],
    [{ map: generator }, 'map is a generator'],
    [{ reduce: () => 'a 2' }, 'reduce returned a result, but it must call write(line)'],
    [{ reduce: () => Promise.resolve(2) }, 'reduce returned a result'],
    [{ reduce: asyncGenerator }, 'reduce is a generator'],
    [{ combine: generator }, 'combine is a generator'],
    [{ combine: () => Promise.resolve(3) }, 'combine is async'],
  ])('fails, and the message says why (%#)', async (replaced, message) => {
    await expect(outputOf(replaced)).rejects.toThrow(message);
  });
});

describe('a value that a function returns by accident', () => {
  it('is ignored if the function produced output', async () => {
    const reduce = async (key: string, _: unknown, { write }: ReduceContext): Promise<string> => {
      write(await Promise.resolve(key));
      return key;
    };
    expect(await outputOf({ reduce })).toEqual(['k', 'k']);
  });

  it('is ignored if it is empty', async () => {
    const map = (line: string, { emit }: MapContext): unknown =>
      line.split(' ').map((word) => word && emit(word, 1));
    expect(await outputOf({ map, reduce: () => false }, '')).toEqual([]);
  });
});
