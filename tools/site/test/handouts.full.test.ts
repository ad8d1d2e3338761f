import { discoverLabs } from '@lockstep/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Document, LabContent } from '../src/formats.ts';
import { siteText } from '@lockstep/handouts/site-text';
import { destinationOf, limitsPage } from '../src/page/lab/outline.ts';
import { hostSite } from './visit.ts';

const labs = await discoverLabs();
const site = await hostSite();
afterAll(() => site.close());

describe.each(['en', 'zh-CN'])('the pages in %s', (language) => {
  const contentOf = (id: string) => site.asset<LabContent>(`${language}/${id}.json`);
  const htmlOf = ({ pages }: LabContent) =>
    pages.map(({ html, step }) => `${step?.preface ?? ''}${html}${step?.whenDone ?? ''}`).join('');
  const TERMINAL = /npx |npm |<code>--|\bterminal\b|终端|work\/[a-z]/;

  test.each(labs)('of $id have each test in one step, 100 points and no word of the terminal', (lab) => {
    const content = contentOf(lab.id);
    const steps = content.pages.flatMap(({ step }) => step ?? []);
    const tests = content.parts.flatMap((part) => part.tests.map(({ id }) => id));
    expect(steps.flatMap((step) => step.tests).sort()).toEqual(tests.sort());
    expect(steps.reduce((sum, { points }) => sum + points, 0)).toBeCloseTo(100);
    expect(
      htmlOf(content)
        .split('\n')
        .filter((line) => TERMINAL.test(line)),
    ).toEqual([]);
    expect(content.pages.map(({ id }) => id)).toEqual(
      site.asset<LabContent>(`en/${lab.id}.json`).pages.map(({ id }) => id),
    );
    const first = content.pages.find(({ step }) => step !== undefined);
    expect(first?.actions).toHaveLength(first?.html.match(/<figure/g)?.length ?? NaN);
  });

  test.each(labs)("of $id keep all of the handout's links, and each one leads somewhere", (lab) => {
    const html = htmlOf(contentOf(lab.id));
    const plain = (text = '') =>
      text
        .replace(/<[^>]*>|[`*]/g, '')
        .replaceAll('&#39;', "'")
        .replace(/\s+/g, ' ');
    const alive = [...html.matchAll(/<(a|button) [^>]*>([^]*?)<\/\1>/g)].map(([, , label]) => plain(label));
    const handout = readFileSync(
      join(lab.folder, language === 'en' ? 'README.md' : `README.${language}.md`),
      'utf8',
    );
    const labels = [...siteText(handout).matchAll(/(?<!!)\[([^\]]+)\]\(/g)].map(([, label]) => plain(label));
    expect(labels.filter((label) => !alive.includes(label))).toEqual([]);
    const links = [...html.matchAll(/href="#\/lab\/([\w-]+)\/([^"]+)"/g)];
    expect(
      links.filter(([, id = '', anchor]) => !destinationOf(contentOf(id), anchor)).map(([all]) => all),
    ).toEqual([]);
  });

  test.each(labs)('of $id have the limits, and a solution to each step', ({ id }) => {
    const content = contentOf(id);
    expect(limitsPage(content)?.html).toMatch(/\d/);
    expect(content.solved).toEqual(content.pages.flatMap(({ step }) => step?.id ?? []));
  });

  test('of the course have no word of the terminal, and link to the mistakes and the solution', () => {
    const { html } = site.asset<Document>(`${language}/course.json`);
    expect(html).not.toMatch(TERMINAL);
    expect(html).toMatch(/href="#\/lab\/raft\/mistakes"[^]*href="#\/lab\/raft\/solution"/);
  });
});
