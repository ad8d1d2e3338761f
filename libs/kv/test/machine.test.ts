import { describe, expect, it } from 'vitest';
import { KvMachine } from '../src/machine.ts';
import type { Command } from '../src/messages.ts';

const open = (nonce: string): Command => ({ kind: 'open', nonce });

/** A write that appends to the key x. Its clerk has received the results of all writes before `settledBelow`. */
function append(value: string, { session = 1, sequence = 0, settledBelow = 0 } = {}): Command {
  return { kind: 'write', session, sequence, settledBelow, write: { op: 'append', key: 'x', value } };
}

/** Returns a machine that has applied a log. */
function after(log: readonly Command[], maxSessions = Infinity): KvMachine {
  const machine = new KvMachine(maxSessions);
  for (const command of log) machine.apply(command);
  return machine;
}

/** Returns a new machine that starts from another's snapshot. */
function restarted(machine: KvMachine, maxSessions = Infinity): KvMachine {
  const restored = new KvMachine(maxSessions);
  restored.restore(structuredClone(machine.snapshot()));
  return restored;
}

describe('a write', () => {
  it('that is in the log twice runs once, and returns its first result again', () => {
    const machine = after([open('alice'), append('a'), append('b', { sequence: 1 })]);
    expect(machine.apply(append('a'))).toEqual({ kind: 'written', version: 1 });
    expect(machine.get('x')).toEqual({ value: 'ab', version: 2 });
  });

  it('runs even if a later write of its clerk overtook it', () => {
    const machine = after([open('alice'), append('b', { sequence: 1 }), append('a', { sequence: 0 })]);
    expect(machine.get('x').value).toBe('ba');
  });

  it("isn't mistaken for another clerk's write with the same sequence number", () => {
    const machine = after([open('alice'), open('bob'), append('a'), append('b', { session: 2 })]);
    expect(machine.get('x').value).toBe('ab');
  });

  it("loses its stored result once its clerk has it, and still doesn't run again", () => {
    const machine = after([open('alice'), append('a'), append('b', { sequence: 1, settledBelow: 1 })]);
    expect(machine.apply(append('a'))).toEqual({ kind: 'settled' });
    expect(machine.get('x').value).toBe('ab');
  });
});

describe('a session', () => {
  it('opens once, even if its clerk asks twice', () => {
    const machine = after([open('alice'), open('bob')]);
    expect(machine.apply(open('alice'))).toEqual({ kind: 'session', session: 1 });
  });

  it('is forgotten when the table is full and its last write is the oldest', () => {
    const machine = after([open('alice'), open('bob'), append('a', { session: 1 }), open('carol')], 2);
    expect(machine.apply(append('b', { session: 2 }))).toEqual({ kind: 'forgotten' });
    expect(machine.apply(append('a', { session: 1 }))).toEqual({ kind: 'written', version: 1 });
    expect(machine.get('x').value).toBe('a');
  });

  it("never gets a forgotten session's number, which late requests may still carry", () => {
    const machine = after([open('alice'), open('bob')], 1);
    expect(machine.apply(open('alice'))).toEqual({ kind: 'session', session: 3 });
  });
});

describe('a snapshot', () => {
  it('has the keys, and the results that keep a retry from running again', () => {
    const machine = restarted(after([open('alice'), append('a')]));
    expect(machine.apply(append('a'))).toEqual({ kind: 'written', version: 1 });
    expect(machine.get('x')).toEqual({ value: 'a', version: 1 });
  });

  it('keeps the numbers and the order of the sessions, so every server forgets the same one', () => {
    const machine = restarted(after([open('alice'), open('bob'), append('a', { session: 1 })]), 2);
    expect(machine.apply(open('carol'))).toEqual({ kind: 'session', session: 3 });
    expect(machine.apply(append('b', { session: 2 }))).toEqual({ kind: 'forgotten' });
  });
});
