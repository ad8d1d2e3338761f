import { expect, it } from 'vitest';
import { missingName } from '../../src/compartment/missing-name.ts';

/** Returns the diagnosis for code that throws at the marked position. */
function missingIn(marked: string, message: string): string | undefined {
  const column = marked.indexOf('¦') + 1;
  return missingName(new TypeError(message), marked.replace('¦', ''), { line: 1, column });
}

it.each([
  ['process.¦env.DEBUG', "Cannot read properties of undefined (reading 'env')", 'process'],
  ['global.¦x = 1', "Cannot set properties of undefined (setting 'x')", 'global'],
  ['global.x ¦= 1', "Cannot set properties of undefined (setting 'x')", 'global'],
  ["localStorage¦['a']", "Cannot read properties of undefined (reading 'a')", 'localStorage'],
  [
    'class A extends ¦ReadableStream {}',
    'Class extends value undefined is not a constructor or null',
    'ReadableStream',
  ],
  ['if (a ¦instanceof Buffer) b();', "Right-hand side of 'instanceof' is not an object", 'Buffer'],
  ['globalThis.process.¦env', "Cannot read properties of undefined (reading 'env')", 'process'],
  ['log("process", a.fetch, a.b.¦c)', "Cannot read properties of undefined (reading 'c')", undefined],
  ['typeof process === a.b.¦c', "Cannot read properties of undefined (reading 'c')", undefined],
  ['this.timer.¦refresh()', 'this.timer.refresh is not a function', 'Timeout.prototype.refresh'],
  ['this.timer.¦reset()', 'this.timer.reset is not a function', undefined],
  ['new ¦Worker()', 'Worker is not a constructor', 'Worker'],
  ['let vote; vote.¦term', "Cannot read properties of undefined (reading 'term')", undefined],
  ['let first = 0, vote; vote.¦term', "Cannot read properties of undefined (reading 'term')", undefined],
  ['a.vote.¦term', "Cannot read properties of undefined (reading 'term')", undefined],
])('%s', (code, message, name) => {
  expect(missingIn(code, message)).toBe(name);
});
