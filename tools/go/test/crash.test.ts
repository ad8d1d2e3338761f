import { expect, it } from 'vitest';
import { doubtOnCrash, type Exhausted } from '../src/run/crash.ts';

it.each<[string, string, Exhausted?]>([
  ['fatal error: out of memory', '128 MiB', 'memory'],
  ['fatal error: stack overflow', '256 KiB'],
  [`panic: can't read the reply of KV.Get: gob: name not registered for interface: "kv.Op"`, 'Register'],
])('the crash "%s" may come from a difference to go test', (error, reason, exhausted) => {
  expect(String(doubtOnCrash([error, [], exhausted]))).toContain(reason);
});

it.each([
  'fatal error: concurrent map writes',
  "panic: can't send the arguments of KV.Get: gob: type not registered for interface: kv.Op",
  'panic: runtime error: index out of range [3] with length 3',
])('the crash "%s" is certain', (error) => {
  expect(doubtOnCrash([error, []])).toBeUndefined();
});
