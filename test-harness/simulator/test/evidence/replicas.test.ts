import { describe, expect, it } from 'vitest';
import { Run, V } from './run.ts';

const LOST = { kind: 'lost', text: V, key: 'k' } as const;
const STALE = { kind: 'stale', text: V, key: 'k' } as const;

describe('a value that a replica is missing', () => {
  it('was confirmed too early if fewer servers than the quorum had stored it by then', () => {
    const run = new Run().write('n1', 'k', V).write('n2', 'k', V);
    const explain = (atMs: number): string | undefined =>
      run.explain({ ...LOST, confirmed: { atMs, quorum: 2 } }, 'n3');
    expect(explain(1)).toBe(
      'When the write was confirmed at 1.0 ms, only n1 had stored <v7>, but the quorum is 2.',
    );
    expect(explain(2)).not.toContain('quorum');
  });

  it('was ignored if it came in the reply that completed the read', () => {
    const run = new Run().write('n1', 'k', V).call('n3 n1 read', 'k', { reply: [V] });
    expect(run.explain(LOST, 'n3')).toContain(
      "n1 sent <v7> in its reply to n3's read call, but n3 left it out",
    );
    expect(run.wait().explain(LOST, 'n3')).toContain('n3 received the value from n1 at 2.0 ms (read)');
  });

  it('is shown with the calls that its holders have made since the replica came back', () => {
    const run = new Run().crash('n3').write('n1', 'k', V).call('n1 n3 sync', 0).wait(900).boot('n3');
    expect(run.explain(LOST, 'n3')).toContain(
      'n3 was down from 1.0 ms to 904.0 ms. Since 904.0 ms, no request from n1 has reached n3.',
    );
    expect(run.call('n1 n3 ping', 0).explain(LOST, 'n3')).toContain(
      'only these kinds of calls from n1: ping.',
    );
  });

  it('is traced to the message that replaced it, and not to an earlier handoff', () => {
    const run = new Run().write('n1', 'k', V).write('n2', 'k', V).write('n1', 'k', undefined);
    run.call('n1 n2 sync', { k: { clock: 2, value: '<v8>' } }, { stores: 'k' });
    expect(run.explain(LOST, 'n1')).toMatch(
      /^n2 was the first to replace <v7> .* That message had this for k: \{clock: 2, value: "<v8>"\}/,
    );
  });

  it('is shown with the servers that were down when its last copy was deleted', () => {
    const run = new Run().crash('n2').crash('n3').boot('n3').write('n1', 'k', V).write('n1', 'k', undefined);
    expect(run.boot('n2').explain(LOST, 'n2')).toContain('were down at that time: n2.');
  });

  it.each([
    [undefined, true],
    ['tombstone', false],
  ])('points to an old context only if the key was deleted in between: %s', (marker, isNamed) => {
    const run = new Run().write('n1', 'k', '<v1>').write('n1', 'k', marker).write('n1', 'k', V);
    run.submit('n1', 'k', '<v8>', 'put(k, <v8>) after reading <v1>').keep();
    expect(run.explain(LOST, 'n1')?.includes('had read <v1> before n1 deleted "k" at 2.0 ms')).toBe(isNamed);
  });
});

describe('a value that should be gone', () => {
  const forgotten = (run: Run): string | undefined =>
    run
      .write('n1', 'k', V)
      .write('n1', 'k', 'gone')
      .wait(99)
      .write('n1', 'k', undefined)
      .write('n1', 'k', V)
      .explain(STALE);

  it('is shown with the deleted tombstone, and with the servers that still had the value', () => {
    expect(forgotten(new Run().write('n2', 'k', V))).toContain(
      'that entry 100.0 ms earlier, as "gone". At the time of the deletion, the value was still on disk on n2.',
    );
    expect(forgotten(new Run())).toContain('an old message can still bring it back');
  });

  it('may have arrived only after the write that replaced it', () => {
    const run = new Run().write('n1', 'k', V).write('n2', 'k', '<v8>').write('n2', 'k', [V, '<v8>']);
    const explain = (atMs: number): string | undefined =>
      run.explain({ ...STALE, replaced: { node: 'n2', atMs } });
    expect(explain(2)).toMatch(/on n2, which hadn't stored that value yet.* whole context/);
    expect(explain(4)).toBe('n1, n2 never dropped <v7> from disk.');
  });

  it('points to the boot only if every server that dropped it has restarted', () => {
    const run = new Run().write('n1', 'k', V).write('n2', 'k', V).write('n2', 'k', 'gone').boot('n1');
    expect(run.explain(STALE)).not.toContain('restarted');
    expect(run.boot('n2').explain(STALE)).toContain('n2 restarted after dropping the value.');
  });
});

it('quotes the disk entry that holds a value', () => {
  const run = new Run().write('n1', 'k', { clock: [1, 2], value: V });
  expect(run.explain({ kind: 'entry', text: V }, 'n1')).toBe(
    'On n1, the disk entry "k" contains {clock: [1, 2], value: "<v7>"}.',
  );
});
