import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { checkTranslations } from '../src/translations/pages.ts';

const ORIGINAL = `# Raft

Read §5.2, and run \`lockstep labs\`. See [the course](course.md#labs).

| part | points |
|---|---|
| A | 14 |

\`\`\`sh
npx lockstep test raft   # all of it
\`\`\`
`;

const TRANSLATED = `# Raft

先读 §5.2，再运行 \`lockstep labs\`。见[课程](zh-CN/course.md#实验)。

| 部分 | 分数 |
|---|---|
| A | 14 |

\`\`\`sh
npx lockstep test raft   # 全部
\`\`\`
`;

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-translations-'));
  mkdirSync(join(root, 'zh-CN'));
  for (const path of ['course.md', 'zh-CN/course.md']) writeFileSync(join(root, path), '');
  writeFileSync(join(root, 'raft.md'), ORIGINAL);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function check(translation: string): string[] {
  const path = join(root, 'raft.zh-CN.md');
  writeFileSync(path, translation);
  return checkTranslations(root, [join(root, 'raft.md'), path]);
}

describe('a translation', () => {
  test('may use other words, and may link to translated documents', () => {
    expect(check(TRANSLATED)).toEqual([]);
  });

  test.each([
    ['another number', '§5.2', '§5.3', 'numbers in "Raft": the translation lacks 5.2 and has extra 5.3'],
    [
      'a command that has changed',
      'test raft ',
      'test kv ',
      'code in "Raft": the translation lacks npx lockstep test raft',
    ],
    [
      'a name that is missing',
      '`lockstep labs`',
      '它',
      'names in "Raft": the translation lacks lockstep labs',
    ],
    [
      'a row that is missing',
      '| A | 14 |\n',
      '',
      'tables in "Raft": the translation lacks one of 2 columns and 1 rows',
    ],
    ['a link to the original', 'zh-CN/course.md', 'course.md', 'links in "Raft"'],
    ['an extra heading', '| 部分', '## 分数\n\n| 部分', 'The headings differ from here on'],
  ])('is reported for %s', (_, before, after, problem) => {
    const problems = check(TRANSLATED.replace(before, after));
    expect(problems.join('\n')).toContain(problem);
    expect(problems[0]).toMatch(/^raft\.zh-CN\.md:\d+ {2}/);
  });
});
