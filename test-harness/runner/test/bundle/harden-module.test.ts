import { describe, expect, it } from 'vitest';
import { bundle } from '../run/echo.ts';
import { containersIn, variablesIn } from './module-state.ts';

describe('state that freezing would miss', () => {
  it('is found in a module that has some', async () => {
    const { js } = await bundle(`const tables = { byId: new Map() };
      let count = 0;
      class Numbered { static #last = 0; id = Numbered.#last++; }
      export default () => [tables, count++, new Numbered()];`);
    expect([...containersIn(js), ...variablesIn(js)].toSorted()).toEqual(['#last', 'Map', 'count']);
  });
});

it('hardening reaches every name in a destructuring declaration', async () => {
  const { js } = await bundle(`const [a, , { key: b, c = new Date(), ...d }, ...e] =
      [new Map(), 0, { key: new Set(), more: new WeakMap() }, new WeakSet()];
    export default () => [a, b, c, d, e];`);
  expect(containersIn(js)).toEqual(['Map', 'Set', 'Date', 'WeakMap', 'WeakSet']);
});
