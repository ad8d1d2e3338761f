import { expect, it } from 'vitest';
import { earlyRegistrations } from '../src/source/registrations.ts';
import { applyEdits, tokensOf } from '../src/source/tokens.ts';

const file = (call: string): string => `package p\nfunc Start() {\n${call}\n}\n`;
const rewritten = (text: string): string =>
  applyEdits(text, earlyRegistrations(tokensOf(text), new Set(['Op', 'next'])));

it.each([
  'Op{}',
  '&rpc.Args{}',
  'map[int][]Op{}',
  '[]interface{}{}',
  'struct{Op int}{}',
  'new(Op)',
  'make(map[string]int)',
  'Op("")',
])('the type of %s is registered at boot, on the same line', (value) => {
  const call = `labgob.Register(${value})`;
  expect(rewritten(file(call))).toBe(file(call).replace('func', `func init() { ${call} }; func`));
});

it.each([
  'gob.Register(Local{})',
  'gob.Register(kv.state)',
  'gob.Register(next())',
  'gob.Register(Op{Id: me})',
  'rpc.Register(Op{})',
  '// gob.Register(Op{})',
  'gob.Register(Op{',
])("%s isn't repeated at boot", (call) => expect(rewritten(file(call))).toBe(file(call)));
