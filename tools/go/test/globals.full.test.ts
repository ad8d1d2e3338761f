import { describeFailure } from '@lockstep/test-harness/trace';
import type { Row } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { adviceFor } from '../src/advice.ts';
import { RSM } from './earlier-years.ts';
import { needGo, PACKAGE, rowsIn, type Edit } from './example.ts';

beforeEach(needGo);

const FIXTURE = readFileSync(join(PACKAGE, 'test/fixtures/globals/globals.go'), 'utf8');

/** One build has all kinds of global variables, and sets the harmless ones in every run. */
const EDITS: Edit[] = [
  ['', FIXTURE, 'kvraft1/rsm/globals.go'],
  ['func StartKVServer', 'func unused', 'kvraft1/server.go'],
  ['"math/rand"', '', RSM],
  ['rand.Int63()', 'nextID()', RSM],
  ['labgob.Register(Op{})', 'labgob.Register(Op{}); setUp(me)', RSM],
];

async function verdictsWith(ids: string, ...tests: string[]): Promise<Row['verdict'][]> {
  return (await rowsIn('kv', tests, EDITS, undefined, {}, [`IDS=${ids}`])).map(({ verdict }) => verdict);
}

it.each(['a struct', 'a pointer', 'an interface', 'a closure', 'an atomic field', 'a slice', 'a countdown'])(
  'ids from %s differ between servers, and between boots',
  async (ids) => {
    const pass = { status: 'pass' };
    expect(await verdictsWith(ids, 'R/leader-partition', 'R/restart')).toEqual([pass, pass]);
  },
);

it.each([
  ["a map's length", 'changed the global variable rsm.registry'],
  ["a slice's length", 'changed the global variable rsm.list'],
  ["a map's entry", 'changed the global variable rsm.named'],
  ['a sync.Map', 'changed the global variable rsm.syncMap'],
  ['a struct that is made later', 'changed the global variable rsm.lazy'],
  ['an array of flags', 'changed the global variable rsm.taken'],
  ['a string', 'changed the global variable rsm.text'],
  ['a float', 'changed the global variable rsm.fraction'],
  ["a library's type", 'changed the global variable rsm.large'],
  ['a channel', 'changed the global variable rsm.generated'],
  ['the environment', 'changed the environment'],
  ['a printed address', "used a pointer's address"],
  ['a converted address', "used a pointer's address"],
  ['a logger that s0 makes', 'had set the global variable rsm.oneLogger'],
  ['a counter whose lock is held for long', 'held the global lock rsm.locked'],
])('the report on a failure with %s says that go test might differ', async (ids, text) => {
  const [verdict] = await verdictsWith(ids, 'R/restart');
  const rows = verdict?.status === 'fail' ? describeFailure({ verdict }).rows : [];
  expect(rows.at(-1)?.text).toMatch(new RegExp(`^go test might not fail here\\. .*${text}`));
});

it('a debug logger, a random source, constants and an unused channel leave a failure certain', async () => {
  const [verdict] = await verdictsWith('nothing', 'R/restart');
  expect(verdict?.status).toBe('fail');
  expect(verdict).not.toHaveProperty('doubt');
});

it('servers that write a global map without a common lock crash, with its name, the line and a doubt', async () => {
  const [verdict] = await verdictsWith('an unlocked map', 'R/restart');
  const line = FIXTURE.slice(0, FIXTURE.indexOf('stats[me]++')).split('\n').length;
  expect(verdict).toMatchObject({
    message: expect.stringContaining('concurrent map writes'),
    stack: expect.stringMatching(`writes the global map rsm.stats[^]*on line kvraft1/rsm/globals.go:${line}`),
    doubt: { message: expect.stringContaining('global map rsm.stats') },
  });
});

it('servers that write a global map under a global lock pass', async () => {
  expect(await verdictsWith('a locked map', 'R/restart')).toEqual([{ status: 'pass' }]);
});

it('a pass with a global map has no doubt, but gets advice', async () => {
  const [row] = await rowsIn('kv', ['R/restart'], EDITS, undefined, {}, [
    'IDS=a global that is right anyway',
  ]);
  expect(row?.verdict).toEqual({ status: 'pass' });
  const advice = row?.bounds.map(({ name }) => adviceFor(row.test, name.slice('remark: '.length)));
  expect(advice).toContainEqual(expect.stringContaining('global variable'));
});
