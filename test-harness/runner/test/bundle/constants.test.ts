import { expect, test } from 'vitest';
import { constantsOf } from '../../src/bundle/constants.ts';

test.each([
  ['a literal', 'if (batch.length > 100) flush();', 100],
  ['a shift', 'const most = 1 << 20;', 1_048_576],
  ['a product of named numbers', 'var KIB = 1024, PIECE = 48 * KIB;', 49_152],
  ['a power, as the bundler writes it', 'var most = __pow(2, 16);', 65_536],
  ['the first number that is too long for a padded name', 'String(n).padStart(3, "0");', 1000],
])('the constants of a program include %s', (_, js, expected) => {
  expect(constantsOf(js)).toContain(expected);
});

test('the constants of a program leave out fractions, tiny numbers and digits in strings', () => {
  expect(constantsOf('f(0, 1, 0.5, 1 / 0, "700", 20, 20, x * 9);')).toEqual([9, 20]);
});

test("code that can't be parsed has no constants", () => {
  expect(constantsOf('let 100 =')).toEqual([]);
});
