import { inThisTurn } from '@lockstep/runner/vitest';
import { discoverLabs } from '@lockstep/runner';
import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNot } from '../../viewer/test/browser.ts';
import { expectHashesOfNode } from './hashes.ts';
import { CRASHES } from './student.ts';
import { sourcesIn } from './tab.ts';
import { hostSite, RAFTS } from './visit.ts';
import { WebKit } from './webkit.ts';

const labs = await discoverLabs();

async function open(route: string): Promise<WebKit> {
  const [site, page] = [await hostSite(), new WebKit()];
  onTestFinished(() => (site.close(), page.close()));
  await page.start();
  await page.send('url', { url: site.url + route });
  return page;
}

async function failWith(example: string): Promise<WebKit> {
  const page = await open('#/lab/raft/step-1');
  await page.upload(sourcesIn(`${RAFTS}/${example}`));
  await page.click('Test this step');
  await page.text('.summary', ' failed in ');
  return page;
}

// oxlint-disable-next-line no-restricted-properties -- the browser is optional; the title says when it is missing
describe.runIf(whyNot('webkit') === '')(`in WebKit${whyNot('webkit')}`, () => {
  test.each(labs)('the tests of $id have the same trace hash as on Node', async (lab) => {
    await expectHashesOfNode(await open('#/course'), lab);
  });

  test.each(inThisTurn(CRASHES, 2))('%s is reported with its line', async (example, shown) => {
    expect(await (await failWith(example)).text('.failure')).toMatch(shown);
  });

  test('the first click copies the link to a run', async () => {
    const page = await failWith('any-answer');
    // The upload has loaded the module that makes links.
    await page.send('refresh', {});
    await page.click('Show the timeline');
    await page.click('Copy a link to this run');
    await page.text('.run-pane .bar', 'Copied.');
  });
});
