import { LineIndex, readMessage, type TraceEvent } from '@lockstep/simulator/trace';
import { beforeAll, expect, test } from 'vitest';
import { buildReference, type Row } from '../../src/index.ts';
import { builtOrThrow } from '../../src/bundle/reference-bundles.ts';
import { bundle, echoLab, runOne } from './echo.ts';

const CODE = {
  'echo.ts': `import { save } from './save.ts';
export default function make(host: any): object {
  async function vote(term: number): Promise<string> {
    if (term === 0) return 'stale';
    await save(host, term);
    if (term === 1) {
      return 'first';
    } else if (term === 2) return 'second';
    return String(term).trim().missing();
  }
  host.serve({ vote: (term: number) => vote(term) });
  if (host.id === 'n2')
    host.clock.after(5, () => {
      for (const term of [0, 1, 2, 3])
        host.peer('n1').vote(term).catch(() => undefined);
    });
  return {};
}`,
  'save.ts': `export function save(host: any, term: number): Promise<void> {
  return host.disk.write({ term });
}`,
};

let row: Row;
let index: LineIndex;
beforeAll(async () => {
  row = await runOne(CODE, { recordLines: true });
  index = new LineIndex(row.lines);
});

function eventOf(kind: TraceEvent['kind'], body?: string): number {
  const matches = (event: TraceEvent): boolean => body === undefined || readMessage(event)?.body === body;
  return row.trace?.find((event) => event.kind === kind && matches(event))?.sequence ?? 0;
}

const names = (ids: readonly number[] = []): string[] => ids.map((id) => index.nameOf(id));
const stackOf = (sequence: number): string[] => names(index.actionOf(sequence)?.stack);

test('recording lines changes neither the hash nor the message and place of an error', async () => {
  const plain = await runOne(CODE);
  expect(plain.lines).toBeUndefined();
  expect(plain.trace?.find(({ kind }) => kind === 'threw')?.text).toContain('echo.ts:9:');
  expect(row).toMatchObject({ traceHash: plain.traceHash, trace: plain.trace });
  expect(await runOne(CODE, { recordLines: true, tellLoops: true })).toMatchObject({
    trace: plain.trace,
    lines: row.lines,
  });
});

test('a request, a write and a timer lead to their line and its callers', () => {
  expect(stackOf(eventOf('send', '0'))).toEqual(['echo.ts:15']);
  expect(stackOf(eventOf('disk-write'))).toEqual(['save.ts:2', 'echo.ts:5', 'echo.ts:11']);
  expect(stackOf(eventOf('timer'))).toEqual(['echo.ts:13']);
});

test.each([
  ['0', '"stale"', 4],
  ['1', '"first"', 7],
  ['2', '"second"', 8],
])(
  'among overlapping handlers, request %s and its reply %s lead to the return on line %i',
  (request, reply, line) => {
    for (const event of [eventOf('deliver', request), eventOf('send', reply)])
      expect(stackOf(event)).toEqual([`echo.ts:${line}`, 'echo.ts:11']);
  },
);

test('a request has the lines that its handler ran before and after an await, and the skipped branches', () => {
  const step = index.stepOf(eventOf('deliver', '1'));
  expect(names(step?.ran).join(' ').replaceAll('echo.ts:', '')).toBe('11 3 4 5 save.ts:1 save.ts:2 6 7');
  expect(index.stepOf(eventOf('send', '"first"'))).toEqual(step);
  expect(names(step?.partly)).toEqual(['echo.ts:4']);
});

test('a handler that throws has no return', () => {
  expect(index.actionOf(eventOf('deliver', '3'))).toBeUndefined();
  expect(names(index.stepOf(eventOf('deliver', '3'))?.ran).at(-1)).toBe('echo.ts:9');
});

test("a reference's bundle has no sources, and a lower layer's are never recorded", async () => {
  expect(builtOrThrow(await buildReference(await echoLab())).map).not.toContain('sourcesContent');
  const text = `export default (host: any, layer: any) => layer('below').default(host);`;
  const { lines, verdict } = await runOne(text, { recordLines: true, layers: { below: await bundle(CODE) } });
  expect(verdict.status).toBe('pass');
  expect(lines?.files).toEqual([{ path: 'echo.ts', text }]);
});
