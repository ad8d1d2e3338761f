/* MIT's tests of memory, with fewer clerks and smaller values. */
import type { Script, Stage } from './run.ts';
import { broken, say } from './words.ts';

/**
 * Go's maps double in size. After each of these batches, a map of clerks is as full as with MIT's 100,000. A server
 * fails only if it exceeds the limit in every batch, because a table of a fixed size is small among that many clerks.
 */
const BATCHES = [390, 390, 780];
const [VALUE_BYTES, LARGE_BYTES] = [1000, 100_000];
const BYTES_PER_READER = 10;
/** MIT's tests of many clerks take seconds, in which a server may forget the earlier ones. */
const FORGET_MS = 3000;
/** The time for an acknowledgement that a clerk sends in the background. */
const SETTLE_MS = 10;
/** MIT's test of many appends waits this long before it measures. Its other tests of large values don't wait. */
const SWEEP_MS = 1000;
const BUDGET = { kind: 'budget' } as const;

/** Measures what the server keeps of its clerks and of their results. */
export const memory: Script = async (stage) => {
  const { clients, token } = stage;
  const { hasVersions, bytesPerClerk = 0 } = clients.run.year;
  let value = '';
  let version = 0;
  const put = (clerk: number): Promise<unknown> => {
    value = token().padStart(VALUE_BYTES, '.');
    const why = say('at version', { version });
    return hasVersions
      ? clients.expect({ clerk, op: 'put-if', key: 'k', value, version: version++ }, [{}], why)
      : clients.call({ clerk, op: 'put', key: 'k', value });
  };
  const get = (clerk: number): Promise<unknown> =>
    clients.expect({ clerk, op: 'get', key: 'k' }, [{ Value: value }], say('latest write', {}));
  const first = await clients.clerk();
  await put(first);
  await get(first);
  if (!hasVersions) {
    await checkLargeValues(stage);
    await checkClerks(stage, 'Get', BYTES_PER_READER, get);
  }
  await checkClerks(stage, 'Put', bytesPerClerk, put);
  await get(first);
  if (hasVersions)
    await clients.expect(
      { clerk: first, op: 'put-if', key: 'absent', value: '', version: 1 },
      [{ Err: 'ErrNoKey' }],
      say('no key', {}),
    );
};

async function checkClerks(
  { clients, heap }: Stage,
  method: string,
  limit: number,
  call: (clerk: number) => Promise<unknown>,
): Promise<void> {
  let bytes = Infinity;
  for (const count of BATCHES) {
    const clerks = await clients.clerks(count);
    // From 2025, MIT doesn't count what the server keeps of a clerk's first Put, which it rejects.
    for (const clerk of clients.run.year.hasVersions ? clerks : [])
      await clients.call({ clerk, op: 'put-if', key: 'absent', value: '', version: 1 });
    const before = await heap();
    for (const clerk of clerks) await call(clerk);
    await clients.sleep(FORGET_MS);
    bytes = Math.min(bytes, Math.floor(((await heap()) - before) / count));
    if (bytes <= limit) return;
  }
  const why = say(clients.run.year.hasVersions ? 'needs no table' : 'needs no result', {});
  await clients.fail(broken('too much memory/clerks', { method, bytes, limit, why }, BUDGET));
}

async function checkLargeValues({ clients, heap, token }: Stage): Promise<void> {
  const check = async (
    key: 'get' | 'put' | 'append' | 'appends',
    copies: number,
    steps: readonly (readonly [clerk: 0 | 1, op: 'get' | 'put' | 'append', bytes?: number])[],
  ): Promise<void> => {
    const clerks = [await clients.clerk(), await clients.clerk()] as const;
    const before = await heap();
    for (const [i, op, bytes = 0] of steps) {
      const call = { clerk: clerks[i], key };
      await clients.call(
        op === 'get' ? { ...call, op } : { ...call, op, value: token().padStart(bytes, '.') },
      );
    }
    await clients.sleep(SETTLE_MS);
    const limit = copies * LARGE_BYTES;
    let bytes = (await heap()) - before;
    if (bytes > limit && key === 'appends') bytes = (await clients.sleep(SWEEP_MS).then(heap)) - before;
    if (bytes > limit)
      await clients.fail(
        broken('too much memory/values', { bytes, limit, why: say(`large ${key}`, {}) }, BUDGET),
      );
  };
  // Each limit is between the number of copies that MIT allows and the next.
  await check('put', 0.75, [
    [0, 'put', LARGE_BYTES],
    [1, 'put'],
  ]);
  await check('get', 0.75, [
    [0, 'put', LARGE_BYTES],
    [0, 'get'],
    [1, 'get'],
    [0, 'put'],
  ]);
  await check('append', 3.75, [
    [0, 'append', LARGE_BYTES],
    [1, 'append', LARGE_BYTES],
  ]);
  await check(
    'appends',
    2.75,
    Array.from({ length: 20 }, () => [0, 'append', LARGE_BYTES / 20]),
  );
}
