import { describe, expect, it } from 'vitest';
import { inspector } from '../../src/services/index.ts';
import { condensedStates } from '../../src/trace/condensed-states.ts';
import { detailOf } from '../../src/trace/detail.ts';
import { Recorder } from '../../src/trace/recorder.ts';
import { shortenOldValues, StateRecorder, type StateChange } from '../../src/trace/states.ts';
import { say } from '../../src/trace/words.ts';

describe('values for the page', () => {
  it('include nested data, maps and sets', () => {
    const value = { a: [{ b: { c: new Map([['k', new Set([1n])]]) } }], bytes: Uint8Array.of(1, 255) };
    expect(detailOf(value)).toBe('{a: [{b: {c: {k: [1n]}}}], bytes: <2 bytes: 01ff>}');
  });

  it('keep the end of a long array', () => {
    expect(detailOf(Array.from({ length: 100 }, (_, i) => i))).toMatch(
      /^\[0, 1, 2, … 77 more …, 80, .*, 99\]$/,
    );
  });

  it('end even if they contain themselves', () => {
    const value: Record<string, unknown> = {};
    for (const key of 'abcdefgh') value[key] = value;
    expect(detailOf(value, 500)).toHaveLength(500);
  });

  it('are shortened oldest first', () => {
    const changes = [1, 2, 3].map((i): StateChange => [i, i, 'n1', 'disk/k', 'x'.repeat(1_000)]);
    shortenOldValues(changes, 2_000);
    expect(changes.map((change) => change[4]?.length)).toEqual([200, 1_000, 1_000]);
  });

  it('include the disk at the failure, even if the run wrote too much to keep it all', () => {
    const changes = Array.from({ length: 5_000 }, (_, i): StateChange => [i, i, 'n1', 'disk/k', `${i}`]);
    const events = changes.map(([sequence, atUs]) => ({ sequence, atUs }));
    expect(condensedStates(changes, events)).toEqual([[4_999, 4_999, 'n1', 'disk/k', '4999']]);
  });

  it("include every node's role, term and vote where the page opens, however long the logs are", () => {
    const changes = ['n1', 'n2', 'n3'].flatMap((node): StateChange[] => [
      ...['raft/role', 'raft/term', 'disk/vote', 'timers/1'].map((name): StateChange => [
        1,
        1,
        node,
        name,
        'x',
      ]),
      ...['log', 'disk/log'].flatMap((group) =>
        Array.from({ length: 1_400 }, (_, i): StateChange => [1, 1, node, `${group}/${i}`, 'x']),
      ),
    ]);
    const events = [1, 2, 3, 4].map((sequence) => ({ sequence, atUs: sequence }));
    const kept = condensedStates(changes, events, 3);
    const early = kept.filter(([sequence]) => sequence < 3).map(([, , node, name]) => `${node} ${name}`);
    for (const name of ['raft/role', 'raft/term', 'disk/vote', 'timers/1', 'log/1399', 'disk/log/1399'])
      expect(early).toEqual(expect.arrayContaining([`n1 ${name}`, `n2 ${name}`, `n3 ${name}`]));
    expect(kept.length).toBeLessThan(1_100);
  });

  it('keep the index of a long entry, so that equal entries get their own translations', () => {
    const recorder = new Recorder();
    const states = new StateRecorder(recorder, () => 0);
    const entry = 'x'.repeat(300);
    for (const index of [1, 2]) states.set('n1', `log/${index}`, entry, say('stores', { entry, index }));
    const news = states.changesSince([]).map((change) => change[5] ?? '');
    expect(news).toEqual([expect.stringMatching(/… at index 1$/), expect.stringMatching(/… at index 2$/)]);
    expect(recorder.phrases.entries(news).map(([, { values }]) => values['index'])).toEqual([1, 2]);
  });

  it(
    'of a very long run keep the present values, the latest changes and only their phrases',
    { tags: 'ci' },
    () => {
      const recorder = new Recorder();
      const states = new StateRecorder(recorder, () => 0);
      states.crash('n2');
      for (let index = 1; index <= 210_000; index++) {
        states.begin();
        recorder.add({ atUs: 0, kind: 'timer', parent: 0, text: '' });
        states.set('n1', 'raft/commitIndex', index, say('commits', { index }));
      }
      const changes = states.changesSince([]);
      expect(changes.length).toBeLessThan(120_000);
      expect(changes[0]?.slice(2, 4)).toEqual(['n2', 'machine/down']);
      const texts = changes
        .map(([, , , , value, news]) => news ?? value ?? '')
        .filter((text) => !/^\d/.test(text));
      expect(recorder.phrases.entries().map(([text]) => text)).toEqual(texts);
    },
  );

  it('follow inspect(), and show its error if it throws', () => {
    const shown: unknown[] = [];
    const answers = [{ keys: new Map([['k', 1]]) }, { keys: new Map([['k', 1]]) }];
    const subject = { inspect: () => answers.shift() ?? JSON.parse('{') };
    const look = inspector(subject, (name, value) => shown.push([name, value]));
    for (let i = 0; i < 3; i++) look();
    expect(shown).toEqual([
      ['inspect/keys', '{k: 1}'],
      ['inspect/keys', undefined],
      ['inspect/inspect() threw', expect.stringContaining('JSON')],
    ]);
  });
});
