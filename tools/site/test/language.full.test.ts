import { afterAll, beforeAll, onTestFinished, test, vi } from 'vitest';
import { whyNot } from '../../viewer/test/browser.ts';
import { expectLanguageOfNode } from './hashes.ts';
import { hostSite, testIn } from './visit.ts';
import { WebKit } from './webkit.ts';

const TITLE =
  'a solution that uses the whole language has the same trace as in the terminal, in any time zone';

// The browsers inherit the zone. This one is half an hour off, and has summer time.
beforeAll(() => void vi.stubEnv('TZ', 'America/St_Johns'));
afterAll(() => void vi.unstubAllEnvs());

testIn('chromium', 'firefox')(TITLE, async ({ open }) => {
  await expectLanguageOfNode((await open('#/course')).page);
});

// oxlint-disable-next-line no-restricted-properties -- the browser is optional; the title says when it is missing
test.runIf(whyNot('webkit') === '')(`webkit: ${TITLE}${whyNot('webkit')}`, async () => {
  const [site, page] = [await hostSite(), new WebKit()];
  onTestFinished(() => (site.close(), page.close()));
  await page.start();
  await page.send('url', { url: `${site.url}#/course` });
  await expectLanguageOfNode(page);
});
