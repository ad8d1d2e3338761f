import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { click, startBrowser, textOf, textsOf, whyNot } from '../../viewer/test/browser.ts';
import { renderReport, type Results, type SubmissionResult } from '../src/index.ts';
import { ANY_TERMS } from './helpers.ts';

const COUNT = 100;
const tests = ['toy/A/one', 'toy/A/two'];

/** Each student has one point more than the previous one. The names are in a different order. */
function student(place: number): SubmissionResult {
  const name = `Zoë ${((place * 37) % COUNT) + 100}`;
  const failure = { kind: 'safety', property: 'order', message: `--><b>of ${name}</b>` } as const;
  return {
    name: `s${place}`,
    students: [{ id: `s${place}`, name, email: `mail${place}@example.edu` }],
    ...(place === 7 && { aliases: ['łukasz'] }),
    status: 'graded',
    points: place,
    possible: COUNT,
    labs: [
      {
        lab: 'toy',
        status: 'graded',
        points: place,
        possible: COUNT,
        tests: tests.map((id) => ({
          id,
          status: 'fail',
          points: 0,
          possible: 1,
          runs: 2,
          passed: 1,
          failed: 1,
          void: 0,
          skipped: 0,
          interval: { low: 0, high: 1 },
          failure,
        })),
      },
    ],
  };
}

const CLASS: Results = {
  version: 'lockstep-results/2',
  lockstepVersion: '2.0.0',
  nodeMajor: 20,
  credit: 'share',
  seeds: 2,
  hasSecretSeeds: false,
  labs: [
    {
      id: 'toy',
      title: 'Toy',
      contract: 'toy/1',
      ...ANY_TERMS,
      possible: COUNT,
      tests: tests.map((id) => ({ id, part: 'A', title: id, about: '', points: 1 })),
    },
  ],
  submissions: Array.from({ length: COUNT }, (_, place) => student(place)),
};

// oxlint-disable-next-line no-restricted-properties -- the browser is optional; the title says when it is missing
test.runIf(whyNot() === '')(
  `the page of a large class finds, sorts and shows its students${whyNot()}`,
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-class-page-'));
    const browser = await startBrowser();
    try {
      writeFileSync(join(folder, 'report.html'), renderReport(CLASS));
      const page = await browser.newPage();
      await page.goto(pathToFileURL(join(folder, 'report.html')).href);
      const points = (): Promise<string[]> => textsOf(page, 'tbody tr .total');

      expect(await textOf(page, 'figcaption')).toBe(
        'Mean 49.5, median 49.5 of 100 points; 100 whose tests ran',
      );
      await click(page, 'Points');
      expect((await points()).slice(0, 3)).toEqual(['99', '98', '97']);
      // After Back, a browser restores the box's text without an input event.
      const restore = (text: string): Promise<unknown> =>
        page.evaluate(
          `document.querySelector('[type=search]').value = '${text}'; dispatchEvent(new Event('pageshow')); ` +
            'new Promise((done) => setTimeout(done))',
        );
      for (const typed of ['lukasz', 'mail7@example.edu', '159, Zoë']) {
        await restore(typed);
        expect(await points()).toEqual(['7']);
      }
      await restore('');
      await page.type('[type=search]', 'zoe 137');
      expect(await points()).toEqual(['1']);
      await page.waitForSelector('tbody tr:not([hidden]) .part-way');

      await click(page, 'Zoë 137', '//tbody');
      await expect
        .poll(() => textsOf(page, '.submission'))
        .toEqual([expect.stringContaining('--><b>of Zoë 137</b>')]);
    } finally {
      await browser.close();
      rmSync(folder, { recursive: true });
    }
  },
);
