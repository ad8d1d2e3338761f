import { expect, test } from 'vitest';
import type { HandoutPage } from '../src/formats.ts';
import { changedBy } from '../src/functions.ts';
import { startOfWork } from '../src/page/lab/places.ts';

const code = (body: string): string => `class Server {
  save(): Value {
    throw new NotImplemented('part A: save()');
  }
  ask(): void {
  }
}
class Clerk {
  async ask(): Promise<void> {
    ${body}
  }
}`;
const before = { 'kv.ts': code('') };
const page = (html: string, step: object): HandoutPage => ({ html, actions: [], step }) as never;

test.each(['\n', '\r\n'])(
  "a step opens at the learner's version of a function that we change (%j)",
  (end) => {
    const opensAt = changedBy({ id: '2', before, after: { 'kv.ts': code('retry();') } });
    const own = { 'kv.ts': `// Mine\n${code('other(')}`.replaceAll('\n', end) };
    expect(startOfWork(page('', { opensAt }), own)).toEqual({ path: 'kv.ts', line: 10 });
  },
);

test('without our solution, a step opens only at a stub that it names', () => {
  expect(startOfWork(page('<code>save()</code>', {}), before)).toEqual({ path: 'kv.ts', line: 2 });
  expect(startOfWork(page('<code>ask</code>', {}), before)).toBeUndefined();
});
