import { describe, expect, it } from 'vitest';
import { logsOfBody } from '../run/echo.ts';

describe('the language of a submission', () => {
  it('is ES2023', async () => {
    const later = [
      `Object.groupBy`,
      `Promise.withResolvers`,
      `Array.fromAsync`,
      `new Set().union`,
      `[].values().map`,
      `new Map().getOrInsert`,
      `(globalThis as any).Iterator`,
      `(globalThis as any).Temporal`,
    ];
    const kept = [`[].toSorted`, `[].findLast`, `'a'.at`, `Object.hasOwn`, `[].values()[Symbol.iterator]`];
    const kinds = [...later, ...kept].map(
      (value) => `typeof (${value.replace(/^(\w+|.*\))\./, '($1 as any).')})`,
    );
    const [line] = await logsOfBody(`console.log([${kinds.join(', ')}].join(' '));`);
    expect(line).toBe([...later.map(() => 'undefined'), ...kept.map(() => 'function')].join(' '));
  });

  it('computes a power with our own function, written as an operator or as a call', async () => {
    const [line] = await logsOfBody(
      `const x = 0.1;
      let y = 3;
      y **= 4;
      console.log(x ** 0.7 === Math.pow(x, 0.7), 3n ** 40n, y);`,
    );
    expect(line).toBe('true 12157665459056928801n 81');
  });
});
