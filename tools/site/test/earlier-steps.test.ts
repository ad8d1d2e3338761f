import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { renderHandout } from '../src/build/handout.ts';
import { stepsNeededBy } from '../src/page/lab/outline.ts';

const SETTING = { route: '#/lab/kv', routes: new Map(), actionOf: () => undefined, translate: String };

test.for(['README.md', 'README.zh-CN.md'])(
  "with %s, the store's step 8 rechecks the edge cases, but not the harder faults",
  (name) => {
    const inLab = (file: string): string =>
      fileURLToPath(new URL(`../../../labs/kv/${file}`, import.meta.url));
    const ids = ['kv/A/odd-strings', 'kv/A/lost-reply', 'kv/B/power-failure', 'kv/C/recover'];
    const tests = ids.map((id) => ({ id, title: '', about: '', points: 0, avoidable: [] }));
    const parts = [{ id: 'A', title: '', tests }];
    const handout = { title: '', path: inLab(name), original: inLab('README.md'), parts, starter: {} };
    const content = { ...renderHandout(handout, SETTING), parts, starter: {} };
    expect(stepsNeededBy(content, '8').map(({ id }) => id)).toEqual(['1', '2.2']);
  },
);
