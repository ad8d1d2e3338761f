import { SizeLimitError } from '@lockstep/files';
import { designIn } from '@lockstep/handouts/design';
import { questionIn } from '@lockstep/handouts/question';
import {
  limitsPages,
  siteText,
  withoutWatchCommands,
  withRunnableCommands,
} from '@lockstep/handouts/site-text';
import { sectionsOf, stepsOf } from '@lockstep/handouts/steps';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { damagedText } from '../../../test-harness/test/damage.ts';
import { fuzz } from '../../../test-harness/test/fuzz.ts';
import { foldsIn } from '../src/terminal/folds.ts';
import { plainBlocks } from '../src/terminal/markdown.ts';
import { quietIo } from './run-cli.ts';

const TESTS = ['kv/A/one', 'kv/A/two', 'kv/A/three'];
const PARTS = [{ id: 'A', tests: TESTS.map((id) => ({ id })) }];

const HANDOUT = `# A store

| [our code](../../libs/kv/README.md) | [the suite](suite/README.md) | [limits](../raft/limits.md) |

## Part A <!--value points-->(10 points)<!--/value-->

**1. Answer a get.** Run \`npx lockstep test kv\`. <!-- site: Press Run. -->

**Question:** What if the key is missing?

<details><summary>Hint 1: the map</summary>

Use a map. Tests: \`kv/A/one\`.

</details>

<!-- step: Retry. Tests: \`kv/A/two\` -->
- Add \`--watch\`. <!-- terminal only -->

Then <!-- terminal -->type it --watch<!-- /terminal --> and pass \`kv/A/three\`.

<details><summary>One design</summary>

Number the calls.

</details>

<!-- npx lockstep demo lost -->
\`\`\`text
lost
\`\`\`
`;

// prettier-ignore
const WORDS = [
  ...'`*#|a. \n\r。>-[<'.split(''),
  '\n```\n', '\n```sh\n', '\n```text\n', '\n## a\n', '\n**2. A.**\n', '**2. ', 'Tests:', '`kv/A/two`', '**Question:**',
  '<!-- terminal -->', '<!-- /terminal -->', '<!-- terminal only -->\n', '<!-- site: ', '<!-- step: ', '<!--value',
  ' -->', '<details>', '</details>', '<summary>', '</summary>', '<!-- npx lockstep ', '`npx ', '/libs/a/README.md)',
  '\n```ts\n', ' ? ',
];

const handouts = damagedText(fc.constant(HANDOUT), WORDS);

fuzz('in a damaged handout, the steps are in order, and no test is in two', handouts, ({ text }) => {
  const steps = stepsOf(text, PARTS);
  expect(steps.every(({ line }, i) => line > (steps[i - 1]?.line ?? 0))).toBe(true);
  const tests = steps.flatMap((step) => step.tests);
  expect(tests).toEqual([...new Set(tests)]);
});

fuzz('a damaged step is printed, or refused at a limit', handouts, (handout) => {
  for (const { text } of sectionsOf(handout.text, PARTS).flatMap(({ steps }) => steps.slice(0, 5))) {
    try {
      const passages = [text, questionIn(text), designIn(text)?.text, foldsIn(text)[0]?.text];
      const printed = passages.flatMap((one = '') => plainBlocks(quietIo().io, one, 'README.md'));
      expect(printed).not.toContain('');
    } catch (error) {
      if (!(error instanceof SizeLimitError)) throw error;
    }
  }
});

test('a step may nest 50 quotes, and have a paragraph of 30,000 characters and a picture, but no more', () => {
  expect(
    foldsIn(`${'> '.repeat(50)}a\n\n${'a '.repeat(14_000)}![](data:image/png;base64,${'A'.repeat(1e5)})`),
  ).toEqual([]);
  expect(() => foldsIn(`${'> '.repeat(51)}a`)).toThrow('nested more than 50 levels deep');
  expect(() => foldsIn('a'.repeat(30_001))).toThrow('more than 30000 characters');
});

test("a sample's line stays whole if it can only break before its first word", () => {
  const line = `  ? ${'a'.repeat(200)}`;
  expect(plainBlocks(quietIo().io, `\`\`\`ts\n${line}\n\`\`\``, 'README.md')).toEqual([`  ${line}`]);
});

fuzz("the site's text of a damaged handout only loses passages", handouts, ({ text }) => {
  const shown = withRunnableCommands(siteText(text), () => false);
  expect(shown.length).toBeLessThanOrEqual(text.length);
  expect(withoutWatchCommands(text).length).toBeLessThanOrEqual(text.length);
  expect(limitsPages('README.md', text)).toContain('limits.md');
});
