import { expect, test } from 'vitest';
import { createColors } from '../src/terminal/colors.ts';
import { processIo } from '../src/terminal/io.ts';

/** Writes the escape codes as `<31>`. */
const shown = (text: string): string => text.replaceAll('\u001b[', '<').replace(/(?<=<\d+)m/g, '>');

test('an outer style goes on after an inner one', () => {
  const { red, green, bold, dim } = createColors(true);
  expect(shown(red(`a${green('b')}c`))).toBe('<31>a<32>b<31>c<39>');
  // Bold and dim end with the same code.
  expect(shown(bold(`a${dim('b')}c`))).toBe('<1>a<2>b<22><1>c<22>');
});

test.each([
  [{}, true, false],
  [{ NO_COLOR: '1' }, false, false],
  [{ NO_COLOR: '' }, true, false],
  [{ TERM: 'dumb' }, false, false],
  [{ FORCE_COLOR: '1' }, true, true],
  [{ FORCE_COLOR: '0' }, true, false],
  [{ FORCE_COLOR: '1', NO_COLOR: '1' }, false, false],
])('with the variables %j, colour on a terminal is %s, and in a pipe %s', (env, onTerminal, inPipe) => {
  const write = (): void => undefined;
  const { colors, errColors } = processIo({ env, stdout: { write, isTTY: true }, stderr: { write } });
  const red = (isOn: boolean): string => (isOn ? '<31>a<39>' : 'a');
  expect([colors.red('a'), errColors.red('a')].map(shown)).toEqual([red(onTerminal), red(inPipe)]);
});
