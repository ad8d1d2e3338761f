import { moduleSources } from '@lockstep/runner';
import { mayImportModule } from '@lockstep/runner/modules';
import { expect, test } from 'vitest';
import { compile } from '../src/compiler/compile.ts';
import { useModules } from '../src/compiler/imported-modules.ts';

const SOURCE = `import { setTimeout } from 'node:timers/promises';\nexport default () => setTimeout(1);`;
const TIMERS = '.lockstep-modules/node/timers-promises.ts';

useModules(moduleSources());

test('only the imported modules are compiled, and only once for all saves', () => {
  const [first, second] = [SOURCE, `${SOURCE} // saved`].map(
    (text) => compile('', { 'a.ts': text }, 'a.ts').modules,
  );
  expect(Object.keys(first ?? {}).join()).not.toMatch(/assert|events|p-queue/);
  expect(first?.[TIMERS]?.js).toContain('setTimeout');
  expect(second?.[TIMERS]).toBe(first?.[TIMERS]);
});

test('a module counts its steps, but has no lines and no place in a stack', () => {
  const { modules, lines } = compile('', { 'a.ts': SOURCE }, 'a.ts', true);
  expect(lines?.files.map(({ path }) => path)).toEqual(['a.ts']);
  expect(modules[TIMERS]?.js).toContain(modules[TIMERS]?.counted?.stepName);
  expect(modules[TIMERS]).not.toHaveProperty('map');
});

test.each([
  [SOURCE, true],
  ['import"p-queue"', true],
  [`export * from\n  'assert/strict';`, true],
  [`import { Host } from '@lockstep/api'; import './events'; log('events');`, false],
])('the page knows whether %j needs the modules', (source, isNeeded) => {
  expect(mayImportModule(source)).toBe(isNeeded);
});
