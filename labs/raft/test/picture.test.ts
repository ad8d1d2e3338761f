import { expect, test } from 'vitest';
import { picture } from '../picture/index.ts';

test.each([
  ['the failing index', { index: 12 }, 7],
  ['their end, if the failure names no index', {}, 93],
])('the logs open at %s', (_, values, first) => {
  const painter = picture({ nodes: ['n1'], servers: ['n1'], violation: { phrase: { values } } } as never);
  painter.see({ kind: 'seen', node: 'n1', seen: { kind: 'compacted', index: 100 } } as never);
  expect(String(painter.draw().find((part) => part.kind === 'row')?.note)).toContain(`index ${first}`);
});
