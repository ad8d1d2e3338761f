import { stepsOf } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { plainBlocks } from '../src/terminal/markdown.ts';
import { explainPass } from '../src/testing/steps/milestones.ts';
import { makeFolder, quietIo, writeFiles } from './run-cli.ts';

const DESIGN = `<details><summary>One design</summary>

- Retry.

**Why it works.** A copy arrives.

In the library: [\`retry\`](../../libs/toy/src/clerk.ts).

</details>`;
const LIBRARY = { 'libs/toy/src/clerk.ts': '/* A clerk. */\nexport function retry() {\n}\n' };

/** Returns what a learner sees after passing a step with this text. */
function explain(text: string, files: Record<string, string> = {}): string {
  const root = makeFolder();
  const handout = `**1. Ask.** How?\n\n<details><summary>Hint: stuck?</summary>\n\nWait.\n\n</details>\n\n${text}\n`;
  writeFiles(root, { 'labs/toy/README.md': handout, ...files });
  const lab = { id: 'toy', folder: join(root, 'labs/toy') } as LabInfo;
  const { io, said } = quietIo();
  explainPass(io, lab, stepsOf(handout, []));
  return said.join('\n');
}

function printed(markdown: string, columns: number): string {
  return plainBlocks(quietIo(columns).io, markdown, 'README.md').join('\n\n');
}

test('a passed step shows our design, and the line of the library that does it', () => {
  expect(explain(DESIGN, LIBRARY)).toMatch(
    /^\nOne design for step 1\..*\n\n- Retry\.\n\nWhy it works\. A copy arrives\.\n\n.*retry \(\S*clerk\.ts:2\)\n$/,
  );
});

test("an edition without the library doesn't name it", () => {
  expect(explain(DESIGN)).toMatch(/A copy arrives\.\n$/);
});

test('a step without a design shows nothing', () => {
  expect(explain('')).toBe('');
});

test('a list is wrapped item by item, and code keeps its stars', () => {
  expect(printed('- Wait for *all* of\n  the writes.\n- Use `2 * n`.', 20)).toBe(
    '- Wait for all of\n  the writes.\n- Use `2 * n`.',
  );
});

test('a sample that fits keeps its lines', () => {
  expect(printed('Try:\n\n```ts\nif (a) {\n\n  b(c * d);\n}\n```\n\nDone.', 13)).toBe(
    'Try:\n\n  if (a) {\n\n    b(c * d);\n  }\n\nDone.',
  );
});

test('a table that is too wide wraps its cells, or else becomes a list', () => {
  const table = '| owner | what happens |\n|---|---|\n| group 1 | it creates the shard and serves it |';
  expect(printed(table, 80)).toBe('owner    what happens\ngroup 1  it creates the shard and serves it');
  expect(printed(table, 30)).toBe(
    'owner    what happens\ngroup 1  it creates the shard\n         and serves it',
  );
  expect(printed(table, 22)).toBe(
    '- owner: group 1\n  what happens: it\n  creates the shard\n  and serves it',
  );
});

test('Chinese gets no space where a line of the handout ends', () => {
  expect(printed('先等待，\n再回复。', 80)).toBe('先等待，再回复。');
});

test.each([
  ['on one line', '<details><summary>Ours</summary>secret</details>'],
  ['with attributes', '<DETAILS open>\n<summary>Ours</summary>\n\nsecret\n\n</DETAILS>'],
  ['around another', '<details>\n\n<details>\n\nsecret\n\n</details>\n\nsecret\n\n</details>'],
  ['after a comment', '<!-- needs demo --><details>\n\nsecret\n\n</details>'],
  ['inside other HTML', '<div><details>\n\nsecret\n\n</details></div>'],
  ["with Windows' line endings", '<details>\r\n\r\nsecret\r\n\r\n</details>\r\n'],
])('a fold %s is left out', (_, fold) => {
  expect(printed(`Before.\n\n${fold}\n\nAfter.`, 80)).toBe('Before.\n\nAfter.');
});

test('so is a fold in a list, in a sentence, or without an end', () => {
  expect(printed('1. Why?\n\n   <details>\n\n   secret\n\n   </details>\n2. How?', 80)).toBe(
    '1. Why?\n2. How?',
  );
  expect(printed('Why? <details>\n\nsecret\n\n</details>', 80)).toBe('Why?');
  expect(printed('Why?\n\n<details>\n\nsecret', 80)).toBe('Why?');
});

test('markers vanish, and only the text for the site goes with them', () => {
  const text =
    '<!-- /needs -->Wait 5<!-- limit MS --> ms for <!--value a-->7<!--/value--> points.<!-- site: Click. -->';
  expect(printed(text, 80)).toBe('Wait 5 ms for 7 points.');
});

test('code that looks like markup stays', () => {
  expect(printed('Use `<details>`.\n\n```\n<!-- a --> <details>\n```', 80)).toBe(
    'Use `<details>`.\n\n  <!-- a --> <details>',
  );
});

test('links and pictures name their targets, and a long target stays whole', () => {
  expect(printed('See [the limits](limits.md), ![a map](map.svg) and [this](#traps).', 80)).toBe(
    'See the limits (limits.md), a map (map.svg) and this (README.md#traps).',
  );
  expect(printed('Read [it](https://example.org/a/long/path) now.', 20)).toBe(
    'Read it\n(https://example.org/a/long/path)\nnow.',
  );
});
