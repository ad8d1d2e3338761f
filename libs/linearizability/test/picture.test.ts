import { expect, it } from 'vitest';
import { kv, renderPicture } from '../src/index.ts';

it('escapes the values that clients wrote', () => {
  const input = { op: 'put', key: '</script><b>', value: '<img src=x onerror="alert(1)">' } as const;
  const page = renderPicture(kv, [{ client: '<b>1</b>', call: 0, ret: 1, input }], { title: '<b>title</b>' });
  expect(page).not.toMatch(/<img|<\/script><b>|<b>1|<b>title/);
  expect(page).toContain('&lt;img src=x onerror=');
});
