import { sentences } from '@lockstep/linearizability';
import { describe, expect, test } from 'vitest';
import { refused } from '../../src/services/refused.ts';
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
