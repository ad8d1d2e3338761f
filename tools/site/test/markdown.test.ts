import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { renderHandout } from '../src/build/handout.ts';
import { renderDocument } from '../src/build/markdown.ts';
import { lineOfDeclaration } from '@lockstep/handouts/design';

test.each(['md', 'zh-CN.md'])('the page of limits ends README.%s, and links to it lead there', (ending) => {
  const folder = mkdtempSync(join(tmpdir(), 'handout-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const links = `[own](limits.${ending}#calls) [other](../raft/limits.${ending}#ranges)`;
  writeFileSync(join(folder, `README.${ending}`), `# Toy\n\n${links}\n`);
  writeFileSync(join(folder, `limits.${ending}`), '# Limits\n\n## Calls\n\n6<!-- limit CALLS --> calls\n');
  const { html } = renderDocument(join(folder, `README.${ending}`), {
    route: '#/lab/toy',
    routes: new Map([['raft', '#/lab/raft']]),
    actionOf: () => undefined,
    translate: (text) => text,
  });
  expect(html).toContain('<a href="#/lab/toy/calls">own</a> <a href="#/lab/raft/ranges">other</a>');
  expect(html).toContain('<h3 id="h-calls">Calls</h3><p>6 calls</p>');
});

test("a handout gets the limits that it shares with a lab that the site doesn't have", () => {
  const folder = mkdtempSync(join(tmpdir(), 'handout-'));
  for (const lab of ['toy', 'raft']) mkdirSync(join(folder, lab));
  writeFileSync(join(folder, 'toy/README.md'), '# Toy\n\n[shared](../raft/limits.md)\n');
  writeFileSync(join(folder, 'raft/limits.md'), '# Limits\n\n6 calls\n');
  const setting = { route: '#/lab/toy', routes: new Map(), actionOf: () => undefined, translate: String };
  const { html } = renderDocument(join(folder, 'toy/README.md'), setting);
  expect(html).toMatch(/<a href="#\/lab\/toy\/limits-page">shared[^]*6 calls/);
});

test.each(['hold', '#hold', 'Primary.#hold'])('the name %s leads to a private method', (name) => {
  const source = 'class Primary {\n  send(): void {\n    this.#hold(() => {\n    });\n  }\n  #hold(\n';
  expect(lineOfDeclaration(source, name)).toBe(6);
});

test.each([
  ['One design', false],
  ['一种设计', false],
  ['Hint: where do I start?', true],
])('a fold named "%s" counts as a hint: %s', (name, isHint) => {
  const folder = mkdtempSync(join(tmpdir(), 'handout-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'README.md');
  writeFileSync(path, `**1. Ask.** How?\n\n<details><summary>${name}</summary>\n\n- Retry.\n\n</details>\n`);
  const setting = { route: '#/lab/toy', routes: new Map(), actionOf: () => undefined, translate: String };
  const [page] = renderHandout({ title: 'Toy', path, original: path, parts: [], starter: {} }, setting).pages;
  expect(page?.step?.hasHints).toBe(isHint);
  expect(page?.html.includes('<details class="design">')).toBe(!isHint);
  expect(page?.html).toMatch(/<li>Retry.<\/li>\s*<\/ul>\s*<\/details>/);
});

describe.each([
  ['In the library: ', '.'],
  ['库中的实现：', '。'],
])('the paragraph "%s"', (label, end) => {
  function renderWith(library: string | undefined): ReturnType<typeof renderHandout> {
    const root = mkdtempSync(join(tmpdir(), 'handout-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    for (const folder of ['labs/toy', 'libs/toy/src']) mkdirSync(join(root, folder), { recursive: true });
    if (library !== undefined) writeFileSync(join(root, 'libs/toy/src/clerk.ts'), library);
    const path = join(root, 'labs/toy/README.md');
    const link = `${label}[\`retry\`](../../libs/toy/src/clerk.ts)${end}`;
    writeFileSync(
      path,
      `**1. Ask.** How?\n\n<details><summary>One design</summary>\n\n${link}\n\n</details>\n`,
    );
    const setting = { route: '#/lab/toy', routes: new Map(), actionOf: () => undefined, translate: String };
    return renderHandout({ title: 'Toy', path, original: path, parts: [], starter: {} }, setting);
  }

  test("opens the library's file where it declares the function", () => {
    const library = 'export function get() {\n  retry();\n}\n\nasync function retry() {\n}\n';
    const { pages, linked } = renderWith(library);
    expect(pages[0]?.html).toContain('data-file=".handout/libs/toy/src/clerk.ts" data-line="5"');
    expect(linked).toEqual({ '.handout/libs/toy/src/clerk.ts': library });
  });

  test('is left out of a site without the library', () => {
    expect(renderWith(undefined).pages[0]?.html).not.toContain(label);
  });
});
