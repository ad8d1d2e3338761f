import { store, withKeys } from '@lockstep/linearizability';
import { sentences } from '@lockstep/sentences';
import { describe, expect, test } from 'vitest';
import { refused } from '../../src/boot/refused.ts';
import { copyValue } from '../../src/world/copy.ts';

const hashOf = (value: unknown): number => copyValue(value, 'the value').hash;
const { say } = sentences('ours', { gives: '{call} returns {value}' }, { gives: '{call} gives {value}' });
const reworded = say('gives', { call: 'get(k)', value: 1 });

describe('a reworded sentence', () => {
  test('shows the new wording and keeps the hash of the old one', () => {
    expect(String(reworded)).toBe('get(k) returns 1');
    expect(hashOf(reworded)).toBe(hashOf('get(k) gives 1'));
  });

  test("keeps that hash inside a teacher's sentence", () => {
    const theirs = sentences('theirs', { saw: 'saw {all, }' }).say('saw', { all: [reworded, 2] });
    expect(hashOf(theirs)).toBe(hashOf('saw get(k) gives 1, 2'));
  });

  test('keeps the old wording in an error that code under test can catch and send', () => {
    expect(refused(reworded).message).toBe('get(k) gives 1');
  });
});

describe('the empty key', () => {
  test('prints as "" in an operation, and keeps its hash', () => {
    const put = store.describe?.({ op: 'put', key: '', value: 'v' }, 1);
    expect(String(put)).toContain('put("", "v")');
    expect(hashOf(put)).toBe(hashOf('put(, "v") made version 1'));
    expect(withKeys((name) => `get(${name('k')})`)).toBe('get(k)');
  });

  test('prints as "" in a sentence, whether or not the sentence quotes it', () => {
    const table = sentences('lab', { bare: 'lost {key}', quoted: 'lost "{key}"' });
    expect(String(table.say('bare', { key: '' }))).toBe('lost ""');
    expect(String(table.say('quoted', { key: '' }))).toBe('lost ""');
    expect(hashOf(table.say('bare', { key: '' }))).toBe(hashOf('lost '));
  });
});
