import { discoverLabs } from '@lockstep/runner';
import { expect } from 'vitest';
import type { Document, LabContent } from '../src/formats.ts';
import { sourcesIn } from './tab.ts';
import { RAFTS, testIn, testWithFirefox } from './visit.ts';

const test = testWithFirefox();

// This checks the handouts, and not the browser.
testIn('chromium')(
  "every button for a command shows a run, and a failure unless it's a plain reference",
  async ({ open, site }) => {
    for (const name of ['course', ...(await discoverLabs()).map(({ id }) => id)]) {
      const content = site.asset<LabContent | Document>(`en/${name}.json`);
      const pages =
        'pages' in content
          ? content.pages.map((page) => [`lab/${name}/${page.id}`, page] as const)
          : [[name, content] as const];
      const playable = pages.filter(([, { actions }]) => actions.some((action) => 'show' in action));
      expect(playable.length, name).toBeGreaterThan(0);
      for (const [route, { actions }] of playable) {
        const tab = await open(`#/${route}`);
        for (const [i, action] of actions.entries()) {
          if (!('show' in action)) continue;
          await tab.page.locator(`.reading [data-action="${i}"]`).click();
          const passes = (await (await tab.timeline()).$('.verdict.good')) !== null;
          expect(passes, `${route} ${i}`).toBe((action.show.bug ?? action.show.title) === undefined);
          await tab.click('Close');
          await tab.page.waitForSelector('dialog', { hidden: true });
        }
        await tab.page.close();
      }
    }
  },
);

test('in Chinese, the page, the handout and a failure are translated', async ({ open }) => {
  const tab = await open('?lang=zh-CN#/lab/raft');
  expect(await tab.text('.reading')).toMatch(/\p{Script=Han}/u);
  await tab.upload(...sourcesIn(`${RAFTS}/any-answer`));
  await tab.page.select('.controls > select', 'A');
  await tab.click('运行测试');
  expect(await tab.text('.verdict', '', await tab.timeline())).toContain('任期');
  expect(await tab.text('.results .failure')).toContain('任期');
});

test('the mistakes, the API, linked files and, after a warning, the solution all open', async ({
  openLab,
  site,
}) => {
  const tab = await openLab('#/lab/raft/step-2');
  await tab.page.locator('.stuck summary').click();
  await tab.text('.mistakes', 'raft/A/re-election');
  await tab.click('Common mistakes');
  await tab.text('.sheet', 'Step down');
  await tab.click('Back to');
  await tab.click('The API and the editor');
  await tab.click('host.ts');
  await tab.text('.file-tabs', 'host.ts (read-only)');
  await tab.page.goto(`${site.url}#/lab/raft/solution`);
  await tab.text('.warning');
  expect(await tab.page.$('.files')).toBeNull();
  await tab.click('Show the solution anyway');
  await tab.click('rules.ts');
  await tab.page.waitForSelector('.cm-content[aria-label$="rules.ts"]:focus');
  await tab.page.keyboard.type('x');
  expect(await tab.read(`lockstepWorkspaces.history('raft')`)).toEqual([]);
  await tab.page.goto(`${site.url}#/lab/mapreduce/the-contract`);
  await tab.click('sequential.ts');
  await tab.text('.file-tabs', 'sequential.ts (read-only)');
});
