import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { chooseTests } from '../src/labs/choose.ts';
import { toJUnit } from '../src/testing/report/junit.ts';
import { nearest, suggest } from '../src/terminal/nearest.ts';
import { parseTime } from '../src/terminal/options.ts';
import type { SuiteReport } from '../src/testing/report/suite-report.ts';

describe('names', () => {
  const names = ['raft', 'kv', 'shardkv', 'mapreduce', 'primary-backup'];

  test.each([
    ['rafft', ['raft']],
    ['shardk', ['shardkv']],
    ['map', ['mapreduce']],
    ['zebra', []],
    ['k', []],
  ])('near %s are %j', (typed, expected) => {
    expect(nearest(typed, names)).toEqual(expected);
  });

  test('are all listed if none is similar', () => {
    expect(String(suggest('zebra', names))).toBe('Available: raft, kv, shardkv, mapreduce, primary-backup.');
  });
});

describe('choosing tests', () => {
  const make = (id: string): TestInfo => ({
    id,
    title: '',
    about: '',
    points: 1,
    servers: 3,
    course: [],
    situations: {},
  });
  const lab: LabInfo = {
    id: 'raft',
    title: 'Raft',
    folder: '',
    entry: 'raft.ts',
    contract: 'raft/1',
    reference: '',
    libraries: {},
    scenarios: [],
    layers: [],
    parts: [
      { id: 'A', title: '', tests: ['raft/A/election', 'raft/A/re-election'].map(make) },
      { id: 'B', title: '', tests: ['raft/B/figure-8', 'raft/B/figure-8-unreliable'].map(make) },
    ],
  };
  const chosen = (pattern?: string, part?: string): string[] =>
    chooseTests(lab, {
      ...(pattern === undefined ? {} : { pattern }),
      ...(part === undefined ? {} : { part }),
    }).map(({ id }) => id);

  test('matches only that test for a complete id', () => {
    expect(chosen('raft/B/figure-8')).toEqual(['raft/B/figure-8']);
  });

  test('takes the start of an id if no test has exactly that id', () => {
    expect(chosen('raft/B/fig')).toEqual(['raft/B/figure-8', 'raft/B/figure-8-unreliable']);
    expect(chosen('raft/a/re-')).toEqual(['raft/A/re-election']);
    expect(() => chosen('raft/A/lection')).toThrow('has no test');
  });

  test('matches every id that contains the text, with * as a wildcard', () => {
    expect(chosen('figure')).toEqual(['raft/B/figure-8', 'raft/B/figure-8-unreliable']);
    expect(chosen('raft/*/*election')).toEqual(['raft/A/election', 'raft/A/re-election']);
  });

  test('selects parts by their letters, in either case', () => {
    expect(chosen(undefined, 'b')).toEqual(['raft/B/figure-8', 'raft/B/figure-8-unreliable']);
    expect(() => chosen('figure', 'A')).toThrow('Raft has no test "figure"');
  });

  test("accepts several parts and tests, and keeps the lab's order", () => {
    expect(chosen(undefined, 'B,a')).toEqual(chosen());
    expect(chosen('figure-8,raft/A/election')).toEqual([
      'raft/A/election',
      'raft/B/figure-8',
      'raft/B/figure-8-unreliable',
    ]);
    expect(() => chosen(undefined, 'A,X')).toThrow('Raft has no part "X"');
  });
});

describe('times', () => {
  test.each([
    ['0', 0],
    ['1.25s', 1250],
    ['900ms', 900],
  ])('%s is %i ms', (text, ms) => {
    expect(parseTime(text)).toBe(ms);
  });

  test('need a unit', () => {
    expect(() => parseTime('12')).toThrow('such as 1.25s');
  });
});

describe('JUnit', () => {
  test('is valid XML whatever the code prints', () => {
    const report: SuiteReport = {
      version: 'lockstep-test/1',
      lab: 'raft',
      contract: 'raft/1',
      nodeMajor: 20,
      implementation: { name: 'a<b>"&', hash: '' },
      layers: {},
      seeds: ['1'],
      points: { earned: 0, possible: 1 },
      tests: [
        {
          id: 'raft/A/one',
          part: 'A',
          title: 'One',
          points: 1,
          status: 'fail',
          passed: 0,
          missing: [],
          rare: [],
          runs: [
            {
              seed: '1',
              verdict: {
                status: 'fail',
                kind: 'crash',
                property: 'no crash',
                message: 'x\u0000\u001b]<&\u202e\uffff',
                stack: 'at \u2066a\n  at b',
                atMs: 1,
              },
              void: false,
              traceHash: '',
              simulatedMs: 1500,
              reached: [],
              counters: {},
              faults: {},
              bounds: [],
            },
          ],
        },
      ],
    };
    expect(toJUnit(report)).toMatchInlineSnapshot(`
      "<?xml version="1.0" encoding="UTF-8"?>
      <testsuites>
        <testsuite name="raft part A on a&lt;b&gt;&quot;&amp;" tests="1" failures="1" errors="0" skipped="0">
          <testcase classname="raft/A/one" name="One, seed 1" time="1.500">
            <failure type="crash: no crash" message="x␀␛]&lt;&amp;\u{fffd}\u{fffd}">at \u{fffd}a
        at b</failure>
          </testcase>
        </testsuite>
      </testsuites>
      "
    `);
  });
});
