import { expect, onTestFinished, test } from 'vitest';
import { whyNot } from '../../viewer/test/browser.ts';
import { sourcesIn } from './tab.ts';
import { hostSite, RAFTS, testWithFirefox } from './visit.ts';
import { WebKit } from './webkit.ts';

const [ROUTE, EXAMPLE] = ['#/lab/raft/step-1', 'any-answer'];
const TITLE = "the steps that led to a failure name the student's lines";
/** The return of a handler, and a line after an `await`. A reply doesn't get the line of the next call, 44. */
const LINES = /^(?!.*raft\.ts:44\b).*raft\.ts:32\b.*raft\.ts:63\b/s;

testWithFirefox()(TITLE, async ({ openLab }) => {
  const tab = await openLab(ROUTE, EXAMPLE);
  await tab.run('raft/A/initial-election');
  const why = await tab.text('.why', '', await tab.timeline());
  expect(why).toMatch(LINES);
});

test(`webkit: ${TITLE}`, async (context) => {
  context.skip(whyNot('webkit') !== '', whyNot('webkit'));
  const [site, page] = [await hostSite(), new WebKit()];
  onTestFinished(() => (site.close(), page.close()));
  await page.start();
  await page.send('url', { url: site.url + ROUTE });
  await page.upload(sourcesIn(`${RAFTS}/${EXAMPLE}`));
  await page.click('Test this step');
  // The buttons are replaced while the tests run.
  await page.text('.summary', ' failed in ');
  await page.click('Show the timeline');
  await page.text('.viewer iframe');
  await page.send('frame', { id: await page.evaluate(`document.querySelector('.viewer iframe')`) });
  const why = await page.text('.why');
  expect(why).toMatch(LINES);
});
