import { existsSync, readdirSync, rmSync, utimesSync } from 'node:fs';
import { hostname } from 'node:os';
import { beforeEach, describe, expect, test } from 'vitest';
import { readResults } from '../src/index.ts';
import { lockFolder } from '../src/publish/folder/folder-lock.ts';
import { makeLab, makeTest, rowOf, ToyClass, type How, type Script } from './helpers.ts';
import { inEnglish } from './in-english.ts';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann', 'bob', 'cyd');
});

const onlyFixedPasses: Script = ({ name }) => (name === 'fixed' ? 'pass' : 'fail');
const savedPoints = (): unknown =>
  readResults(toy.in('out/results.json'))?.submissions.map(({ points }) => points);
const locks = (): string[] => readdirSync(toy.in('out')).filter((name) => name.startsWith('.lock'));

describe('the next assignment in the same folder', () => {
  test('moves the results of another lab aside, and says so', async () => {
    await toy.grade();
    const first = toy.read('out/results.json');
    for (const name of ['ann', 'bob', 'cyd']) toy.write(`next/${name}/kv.ts`);
    await toy.grade({ paths: ['next'], labs: [makeLab([makeTest('kv/A/one', 1)], 'kv')] });
    expect(toy.read('out/earlier/1/results.json')).toBe(first);
    expect(toy.said).toEqual([expect.stringMatching(/are for toy, not for kv\..*earlier.1\.$/)]);
  });

  test("moves the results of another part aside, along with that part's corrections", async () => {
    const part = (id: string): How => ({
      script: onlyFixedPasses,
      config: { labs: { toy: { tests: [id] } } },
    });
    toy.handIn('fixed');
    await toy.grade(part('toy/A/one'));
    await toy.grade({ ...part('toy/A/one'), paths: ['fixed'], students: ['ann'] });
    const first = toy.read('out/results.json');
    expect(rowOf(await toy.grade(part('toy/A/two')), 'ann').points).toBe(0);
    expect(toy.read('out/earlier/2/results.json')).toBe(first);
  });

  test('is not assumed when only the points change', async () => {
    await toy.grade();
    await toy.grade({ config: { labs: { toy: { weight: 40 } } } });
    expect(toy.said).toEqual([]);
  });
});

test("one student can't be regraded if the results don't record their secret", async () => {
  const config = { secret: { env: 'COURSE_SECRET' } };
  const { secretCheck: _, ...results } = (await toy.grade({ config })).results;
  toy.write('out/results.json', JSON.stringify(results));
  await expect(toy.grade({ config, students: ['ann'] })).rejects.toThrow("don't record their course secret");
});

describe('another course secret', () => {
  const config = { secret: { file: 'secret.txt' } };
  beforeEach(async () => {
    toy.write('secret.txt', 'the secret of the course');
    await toy.grade({ config });
    toy.write('secret.txt', 'the secret of a substitute');
  });

  test.each<How>([{ students: ['ann'] }, { paths: ['class/ann'] }])(
    'is refused for one student: %j',
    async (how) => {
      const before = toy.read('out/results.json');
      await expect(toy.grade({ config, ...how })).rejects.toThrow('another course secret');
      expect(toy.read('out/results.json')).toBe(before);
    },
  );

  test('is reported for the whole class, whose results are moved aside', async () => {
    await toy.grade({ config });
    expect(toy.said).toEqual([expect.stringContaining('another course secret')]);
    expect(existsSync(toy.in('out/earlier/1/results.json'))).toBe(true);
  });
});

describe('gradings that run at the same time', () => {
  test('all count', async () => {
    toy.handIn('fixed');
    await toy.grade({ script: onlyFixedPasses });
    await Promise.all(
      ['ann', 'bob'].map((name) =>
        toy.grade({ script: onlyFixedPasses, paths: ['fixed'], students: [name] }),
      ),
    );
    expect(savedPoints()).toEqual([15, 15, 0]);
    expect(locks()).toEqual([]);
  });

  test('name the holder of the lock, and can be interrupted while they wait', async () => {
    await toy.grade();
    toy.write('out/.lock-7-0123abcd-elsewhere');
    const stop = new AbortController();
    const graded = await toy.grade({
      script: () => 'fail',
      signal: stop.signal,
      onWait: (text) => stop.abort(text),
    });
    expect(inEnglish(stop.signal.reason)).toContain('process 7 on elsewhere');
    expect([graded.hasKeptEarlier, savedPoints()]).toEqual([true, [15, 15, 15]]);
  });

  test('ignore the lock of a killed process, and a lock without a heartbeat', async () => {
    toy.write(`out/.lock-${2 ** 30}-0123abcd-${hostname()}`);
    utimesSync(toy.write('out/.lock-7-0123abcd-elsewhere'), 1, 1);
    await toy.grade();
    expect([savedPoints(), locks()]).toEqual([[15, 15, 15], []]);
  });

  test('notice that they have lost the lock', async () => {
    const lock = await lockFolder(toy.in('out'));
    for (const name of locks()) rmSync(toy.in(`out/${name}`));
    expect(() => lock?.assertHeld()).toThrow('Another grading took over');
    lock?.release();
  });
});
