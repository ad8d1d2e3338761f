import { describe, expect, test } from 'vitest';
import { nextBallot } from '../src/ballots.ts';
import type { Accepted } from '../src/messages.ts';
import { commandIn, NO_OP, valueToPropose } from '../src/rules.ts';

describe('ballots', () => {
  const servers = ['n1', 'n2', 'n3'];
  const ballotsOf = (self: string): number[] => {
    const peers = servers.filter((id) => id !== self);
    const ballots = [0];
    for (let i = 0; i < 20; i++) ballots.push(nextBallot(ballots.at(-1) ?? 0, self, peers));
    return ballots.slice(1);
  };

  test('belong to one server each', () => {
    const all = servers.flatMap(ballotsOf);
    expect(new Set(all).size).toBe(all.length);
  });

  test('are the lowest possible ones after the latest known ballot', () => {
    for (const self of servers) {
      for (let latest = 0; latest < 20; latest++) {
        const next = nextBallot(
          latest,
          self,
          servers.filter((id) => id !== self),
        );
        expect(next).toBeGreaterThan(latest);
        expect(next).toBeLessThanOrEqual(latest + servers.length);
      }
    }
  });
});

describe('the value that a new leader proposes', () => {
  test('is the one with the highest ballot, no matter who reports first', () => {
    const old: Accepted = [3, ['old', 3, 0, 0]];
    const late: Accepted = [7, ['late', 7, 0, 0]];
    expect(valueToPropose([old, late])).toEqual(['late', 7, 0, 0]);
    expect(valueToPropose([late, old])).toEqual(['late', 7, 0, 0]);
  });

  test('is a no-op if nothing was accepted', () => {
    expect(valueToPropose([])).toBe(NO_OP);
  });
});

describe('a chosen command', () => {
  const last = { position: 9, index: 5, term: 4 };

  test('is delivered if it follows the same command as it did at its leader', () => {
    expect(commandIn(['x', 7, 5, 4], last)).toEqual({ term: 7, command: 'x' });
  });

  test('is dropped if its predecessor is missing or different', () => {
    expect(commandIn(['x', 7, 6, 7], last)).toBeUndefined();
    expect(commandIn(['x', 7, 5, 2], last)).toBeUndefined();
  });
});
