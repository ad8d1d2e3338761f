import { describe, expect, it } from 'vitest';
import { broken } from '../../src/suite/words.ts';
import { headline } from '../../src/failure/index.ts';
import { visibleLines, visibleText, wrap } from '../../src/trace/index.ts';

describe('text that is safe to show', () => {
  it('keeps ordinary text', () => {
    const text = 'Zoë, 李小明: «naïve» – 😀 👩‍💻 x²';
    expect(visibleText(text)).toBe(text);
  });

  it.each([
    ['moves the cursor', '\u001b[2J', '␛[2J'],
    ['does so in one character', '\u009b2J', '\u{fffd}2J'],
    ['turns text around', '\u202e\u2066\u200f\u061c', '\u{fffd}\u{fffd}\u{fffd}\u{fffd}'],
    ['is not seen', '\u00ad\u180e\u200b\u2060\ufeff\u{e0041}', '\u{fffd}'.repeat(6)],
    ['breaks lines', 'a\nb\rc\u2028', 'a b c\u{fffd}'],
    ['is no text', '\ud800\uffff\u0000', '\u{fffd}\u{fffd}␀'],
  ])('shows what %s', (_, text, shown) => {
    expect(visibleText(text)).toBe(shown);
  });

  it('keeps the lines of a stack apart', () => {
    expect(visibleLines('at a\u001b\n  at b')).toBe('at a␛\n  at b');
  });

  it("is used for headlines, whatever the property's name is", () => {
    expect(headline({ kind: 'safety', property: '\u202eno' })).toBe('\u{fffd}no');
    expect(headline({ kind: 'crash', property: '\u001bno' })).toBe('crash (␛no)');
  });

  it('heads a duplicate with "exactly once", but not a missing write', () => {
    const values = { key: 'k', client: 'c1', span: '', token: '<a>', append: '' };
    expect(headline(broken('exactly once/twice', values))).toBe('repeated or reordered write');
    expect(headline(broken('exactly once/lacking', values))).toBe('lost write or stale read');
  });

  it.each([
    ['crash', 'crash'],
    ['safety', 'crash'],
    ['budget', 'out of memory'],
  ])('never calls a failure of kind %s "no crash"', (kind, name) => {
    expect(headline({ kind, property: 'no crash' })).toBe(name);
  });
});

describe('wrapped lines', () => {
  it('break between words, or else anywhere except before closing punctuation', () => {
    expect(wrap('one two three', 7)).toEqual(['one two', 'three']);
    // No line may begin with a full stop, so this is one word. It once took minutes.
    expect(wrap('。'.repeat(156_000), 80)).toEqual(Array(4000).fill('。'.repeat(39)));
    expect(wrap('它回来之后，另一台来要选票', 10)).toEqual(['它回来之', '后，另一台', '来要选票']);
    expect(wrap('n2 在 10 ms 起就在领导它，重启之后', 20)).toEqual([
      'n2 在 10 ms 起就在领',
      '导它，重启之后',
    ]);
  });
});
