import { describe, expect, test } from 'vitest';
import { siteText, terminalLines, withRunnableCommands } from '../src/site-text.ts';
import { sectionsOf, stepsOf, testsWithoutStep } from '../src/steps.ts';

const part = (id: string, ...names: string[]) => ({
  id,
  tests: names.map((name) => ({ id: `toy/${id}/${name}` })),
});
const PARTS = [part('0', 'hello'), part('A', 'one', 'two', 'three', 'unnamed'), part('B', 'four')];

const HANDOUT = `# Toy

## First steps

<!-- step: Say hello. Tests: \`toy/0/hello\` -->

Paste this.

## Part A

About A.

**1. Count.** Leave \`toy/A/two\` and \`toy/B/four\` for later. Tests: \`toy/A/three\` and
\`toy/A/one\`.

\`\`\`text
**9. Not a step.**
## Not a section
\`\`\`

**2. Survive a crash**, or two. Tests: \`toy/A/two\`.

## Part B

**3. Rest.** Your code already passes \`toy/B/four\`.
`;

describe('the steps of a handout', () => {
  test('have the tests that they list, in that order, or else the tests that they mention', () => {
    expect(
      stepsOf(HANDOUT, PARTS).map(({ id, title, part, line, tests }) => [id, title, part, line, tests]),
    ).toEqual([
      ['0.1', 'Say hello', '0', 5, ['toy/0/hello']],
      ['1', 'Count', 'A', 13, ['toy/A/three', 'toy/A/one']],
      ['2', 'Survive a crash', 'A', 21, ['toy/A/two']],
      ['3', 'Rest', 'B', 25, ['toy/B/four']],
    ]);
    expect(testsWithoutStep(stepsOf(HANDOUT, PARTS), PARTS)).toEqual(['toy/A/unnamed']);
  });

  test('keep a title in the text only if it starts a sentence', () => {
    const { text, steps } = sectionsOf(HANDOUT, PARTS)[2] ?? {};
    expect(text?.trim()).toBe('About A.');
    expect(steps?.map((step) => step.text.slice(0, 18))).toEqual([
      'Leave `toy/A/two` ',
      'Survive a crash, o',
    ]);
  });

  test('are the same in a file with a byte order mark and Windows line ends', () => {
    expect(sectionsOf(`\uFEFF${HANDOUT.replaceAll('\n', '\r\n')}`, PARTS)).toEqual(
      sectionsOf(HANDOUT, PARTS),
    );
  });

  test('are found in Chinese', () => {
    const handout =
      '**1. 计数。** 先别管 `toy/A/two`。对应测试：`toy/A/one`。\n\n**2. 崩溃。** 对应测试：`toy/A/two`。';
    expect(stepsOf(handout, PARTS).map(({ title, tests }) => [title, ...tests])).toEqual([
      ['计数', 'toy/A/one'],
      ['崩溃', 'toy/A/two'],
    ]);
  });
});

describe("the site's text", () => {
  test.each([
    [
      'Try it.<!-- terminal --> Add `--x`.<!-- /terminal --><!-- site: Click. --> Done.',
      'Try it. Click. Done.',
    ],
    ['试试。<!-- site: 点击。 -->', '试试。点击。'],
    ['One.\n\nTwo\nlines. <!-- terminal only -->\n\nThree.', 'One.\n\n\nThree.'],
    ['- a\n- b\n  c <!-- terminal only -->\n- d', '- a\n- d'],
  ])('of %j is %j', (document, shown) => expect(siteText(document)).toBe(shown));

  test("loses the sentences and rows whose commands the site can't run", () => {
    const text =
      'A. Run `npx lockstep demo a.b`. See `npx lockstep demo ok`.\n\n| x |\n| `npx lockstep no` |\n| y |';
    expect(withRunnableCommands(text, (command) => command === 'demo ok')).toBe(
      'A. See `npx lockstep demo ok`.\n\n| x |\n| y |',
    );
  });

  test('is reported where it mentions the terminal, or where a marker would break the Markdown', () => {
    const marker = '<!-- terminal -->Hidden.<!-- /terminal -->';
    const document = `Run \`npx lockstep new toy\`.\nRun \`npx lockstep demo x\`.\nAdd \`--shrink\`.\n${marker}`;
    expect(terminalLines(document)).toEqual([marker, 'Run `npx lockstep new toy`.', 'Add `--shrink`.']);
  });
});
