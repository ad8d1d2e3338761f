import type { StoreInput } from '@lockstep/linearizability';
import { expect, it } from 'vitest';
import { watchErrors } from '../src/labs/kv/remarks.ts';
import { freshRun } from '../src/labs/kv/run.ts';

const GET = { op: 'get', key: 'k' } as const;
const put = (version: number): StoreInput => ({ op: 'put-if', key: 'k', value: '', version });

it.each<[string, 'missing' | 'being created' | 'there', StoreInput, number, string[]]>([
  ['OK', 'missing', GET, 1, ['Get of a missing key']],
  ['OK', 'being created', GET, 1, []],
  ['ErrNoKey', 'missing', GET, 1, []],
  ['OK', 'missing', put(0), 1, []],
  ['ErrVersion', 'missing', put(3), 1, ['Put of a missing key']],
  ['ErrVersion', 'being created', put(3), 1, []],
  ['ErrNoKey', 'being created', put(3), 1, []],
  ['ErrNoKey', 'there', put(3), 1, ['Put of another version']],
  ['ErrMaybe', 'there', put(3), 1, ['ErrMaybe without a retry']],
  ['ErrMaybe', 'there', put(3), 2, []],
])('%s for a key that is %s, from %j with %d RPCs, gets the remarks %j', (Err, key, input, rpcs, remarks) => {
  const run = freshRun();
  let calls = 0;
  if (key === 'there') run.versions.set('k', 1);
  const returned = watchErrors(run, input, () => calls);
  if (key !== 'missing') watchErrors(run, put(0), () => calls);
  calls += rpcs;
  returned({ Value: '', Version: 0, Err });
  expect([...run.remarks]).toEqual(remarks);
});
