import { expect, test } from 'vitest';
import { distinctTexts, joinTexts, mapText, MessageError, msg, packText, pluralize } from '../src/index.ts';
import { templateOf, textOfError, unpackText, withPhrase, type PackedText } from '../src/index.ts';

test('a message has its English, and a template that leaves out its values', () => {
  const message = msg`Wrote ${3} files to ${'out'}`;
  expect(String(message)).toBe('Wrote 3 files to out');
  expect(templateOf(message)).toBe('Wrote {1} files to {2}');
  expect(message.values).toEqual({ 1: 3, 2: 'out' });
});

test('a value that looks like a placeholder stays as it is', () => {
  expect(String(msg`${'{2} $&'} and ${'b'}`)).toBe('{2} $& and b');
});

test('a wrapped template is one line, but other line breaks and those of values stay', () => {
  const message = msg`one
    ${'a\n  b'}\ntwo`;
  expect(templateOf(message)).toBe('one {1}\ntwo');
  expect(String(message)).toBe('one a\n  b\ntwo');
});

test('only a message has a template', () => {
  expect(templateOf(pluralize(1, 'test'))).toBeUndefined();
});

test('a list joins the English of its items', () => {
  expect(String(joinTexts(['a', msg`seed ${1}`], ', '))).toBe('a, seed 1');
  expect(String(joinTexts([], ', '))).toBe('');
});

test('only a count of 1 is singular', () => {
  expect([0, 1, 1.5, 2].map((count) => String(pluralize(count, 'day')))).toEqual([
    '0 days',
    '1 day',
    '1.5 days',
    '2 days',
  ]);
});

test('texts with the same English count as one', () => {
  expect(distinctTexts([msg`seed ${1}`, 'a', msg`seed ${1}`, msg`seed ${2}`, 'a']).map(String)).toEqual([
    'seed 1',
    'a',
    'seed 2',
  ]);
});

test('a packed text survives JSON with its English and its phrase', () => {
  const message = msg`Ran ${pluralize(2, 'test')}`;
  const copy = unpackText(JSON.parse(JSON.stringify(packText(message))) as PackedText);
  expect(String(copy)).toBe('Ran 2 tests');
  expect(JSON.stringify(copy)).toBe(JSON.stringify(message));
  expect(unpackText(packText('fixed'))).toBe('fixed');
});

test('rewriting a text reaches its English and the strings at every depth', () => {
  const change = (part: string): string => part.replaceAll('a.ts', 'src/a.ts');
  const inner = { id: 'lab/place', values: { files: ['a.ts'], line: 3 } };
  const mapped = mapText(
    msg`${'a.ts'}: ${withPhrase('in a.ts', { id: 'lab/in', values: { inner } })}`,
    change,
  );
  expect(String(mapped)).toBe('src/a.ts: in src/a.ts');
  expect(mapped).toMatchObject({
    id: 'message/{1}: {2}',
    values: { 1: 'src/a.ts', 2: { values: { inner: { values: { files: ['src/a.ts'], line: 3 } } } } },
  });
  expect(mapText('a.ts', change)).toBe('src/a.ts');
});

test('an error keeps its text, and anything else that is thrown has its English', () => {
  const message = msg`Can't read ${'a.ts'}`;
  expect(new MessageError(message).message).toBe("Can't read a.ts");
  expect(textOfError(new MessageError(message))).toBe(message);
  expect([new Error('plain'), 7].map(textOfError)).toEqual(['plain', '7']);
});
