/* The lists of docs/language.md come from the sandbox's. UPDATE_DOCS=1 rewrites them. */
import { CHINESE } from '@lockstep/cli/language/zh-cn';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LANGUAGE, namesIn, PLATFORM, REFUSED } from '../../../../test-harness/runner/src/solution/list.ts';
import { MODULES } from '../../../../test-harness/runner/src/solution/modules/names.ts';
import { REFUSALS } from '../../../../test-harness/runner/src/solution/words.ts';
import { ROOT } from '../../src/files.ts';

const PAGES = [
  {
    path: 'docs/language.md',
    refusals: REFUSALS.english,
    opening: /^.*?, because /,
    comma: ', ',
    colon: ': ',
    period: '.',
    without: (names: string) => `, without ${names}`,
  },
  {
    path: 'docs/zh-CN/language.md',
    refusals: CHINESE.tables['refused'] ?? {},
    opening: /^.*?，因为\s?/,
    comma: '、',
    colon: '：',
    period: '。',
    without: (names: string) => `，但没有 ${names}`,
  },
];

function listsFor({
  refusals,
  opening,
  comma,
  colon,
  period,
  without,
}: (typeof PAGES)[number]): Record<string, string> {
  const quoted = (names: readonly string[]): string =>
    names.map((name) => (name.includes('`') ? `\`\` ${name} \`\`` : `\`${name}\``)).join(comma);
  const modules = Object.entries(MODULES).map(
    ([name, { lacks }]) =>
      `- ${quoted([name])}${lacks === undefined ? '' : without(quoted(Object.keys(lacks)))}`,
  );
  const rows = Object.entries(REFUSED).map(([reason, names]) => {
    const why = [Reflect.get(refusals, reason)].flat().join('').replace(opening, '');
    return `- ${quoted(namesIn(names))}${colon}${why}${period}`;
  });
  return {
    modules: modules.join('\n'),
    refused: rows.join('\n'),
    globals: quoted(Object.keys({ ...LANGUAGE, ...PLATFORM }).toSorted()),
  };
}

test.each(PAGES)('$path lists what the sandbox has', (page) => {
  const [path, lists] = [join(ROOT, page.path), listsFor(page)];
  const text = readFileSync(path, 'utf8');
  const blocks = /<!-- (\w+) -->[^]*?<!-- \/\1 -->/g;
  const wanted = text.replace(
    blocks,
    (_, name: string) => `<!-- ${name} -->\n\n${lists[name]}\n\n<!-- /${name} -->`,
  );
  if (process.env['UPDATE_DOCS'] === '1') writeFileSync(path, wanted);
  expect(text.match(blocks)).toHaveLength(3);
  expect(readFileSync(path, 'utf8')).toBe(wanted);
});
