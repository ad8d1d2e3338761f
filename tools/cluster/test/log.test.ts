import { expect, test } from 'vitest';
import { Clusters } from './support/clusters.ts';

const clusters = new Clusters();
const LOG = { system: 'raft', servers: 3 } as const;

test('a log matches the list examples in the Redis documentation', async () => {
  const { redis, stop } = await clusters.start('log', LOG);
  expect([await redis.llen('mylist'), await redis.lrange('mylist', 0, -1)]).toEqual([0, []]);
  expect([await redis.rpush('mylist', 'one'), await redis.rpush('mylist', 'two', 'three')]).toEqual([1, 3]);
  const ranges = [
    [0, 0],
    [-3, 2],
    [-100, 100],
    [5, 10],
    [0, -4],
  ] as const;
  const read = await Promise.all(ranges.map(([first, last]) => redis.lrange('mylist', first, last)));
  expect(read.map((lines) => lines.join())).toEqual(['one', 'one,two,three', 'one,two,three', '', '']);
  const places = await Promise.all([0, -1, 3, -4].map((place) => redis.lindex('mylist', place)));
  expect([await redis.llen('mylist'), ...places]).toEqual([3, 'one', 'three', null, null]);
  await expect(redis.call('LINDEX', 'mylist', 'x')).rejects.toThrow(
    'value is not an integer or out of range',
  );
  await expect(redis.set('k', 'v')).rejects.toThrow("unknown command 'set'");
  await stop();

  const again = await clusters.start('log', LOG);
  expect(await again.redis.rpush('mylist', 'four')).toBe(4);
});
