import { testIn } from '../visit.ts';
import { playInBrowser } from './in-browser.ts';

const test = testIn('chromium', 'firefox');

for (const seed of [129, 2])
  test(`two tabs agree, keep History and show true ticks after the actions of seed ${seed}`, (visit) =>
    playInBrowser(visit, seed, 20));
