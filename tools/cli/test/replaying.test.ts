import { Phrases } from '@lockstep/test-harness/trace';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { replay } from '../src/commands/replay/replay.ts';
import { describeShrunk } from '../src/commands/replay/shrink.ts';
import { interruptible } from '../src/terminal/interrupt.ts';
import { rowColumns } from '../src/terminal/io.ts';
import { showWindow } from '../src/failures/listing.ts';
import { lockstep, makeFolder, quietIo, ROOT, writeFiles, type Outcome } from './run-cli.ts';

/** A run with interesting messages, crashes and elections. It's the same on every machine. */
const PERSIST = 'raft/C/persist-3';
const BUG = join(ROOT, 'labs/raft/bugs/log-not-persisted.json');
const FILE = 'failure.json';

let recorded = '';

beforeAll(async () => {
  const cwd = makeFolder();
  await lockstep(['test', 'raft', '--patch', BUG, '--test', PERSIST, '--seed', '1'], { cwd });
  recorded = readFileSync(join(cwd, '.lockstep/failures/raft-C-persist-3-1.json'), 'utf8');
});

function folder(): string {
  return makeFolder({ [FILE]: recorded });
}

function replayFile(args: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<Outcome> {
  return lockstep(['replay', FILE, ...args], { cwd: folder(), env });
}

/** The times of a listing's rows, in ms. */
function timesIn(text: string): number[] {
  return [...text.matchAll(/^ +(\d+\.\d\d) /gm)].map(([, ms]) => Number(ms));
}

test("a report's command also works in a folder further down", async () => {
  const cwd = makeFolder({ [`.lockstep/failures/${FILE}`]: recorded, 'work/raft/notes.txt': '' });
  const { out } = await lockstep(['replay', `.lockstep/failures/${FILE}`], { cwd: join(cwd, 'work/raft') });
  expect(out).toContain('the same as when it was recorded');
});

describe('a window of a replay', () => {
  test('lists the events between two times, inclusive', async () => {
    const { status, out } = await replayFile(['--from', '351ms', '--to', '0.91100s']);
    expect(out).toContain('  From 351 ms to 911 ms:');
    const times = timesIn(out);
    expect(times[0]).toBe(351);
    expect(times.at(-1)).toBe(911);
    expect(out).toContain('n1 crash');
    expect(out).toContain('the same as when it was recorded');
    expect(status).toBe(1);
  });

  test('is offered by the report, around the step that went wrong and on its node', async () => {
    const report = (await replayFile([])).out;
    const [, options = ''] = /^ {2}Zoom in +.* replay failure\.json (.*)$/m.exec(report) ?? [];
    const { node, atMs } = JSON.parse(recorded).verdict.explanation;
    expect(options).toMatch(new RegExp(`^--node ${node} --from [\\d.]+ms --to [\\d.]+ms$`));
    const { out } = await replayFile(options.split(' '));
    expect(timesIn(out)).toContain(Number(atMs.toFixed(2)));
    expect(out).not.toContain('Zoom in');
  });

  test('starts at 0 if it has no start, and runs to the end if it has no end', async () => {
    const begin = await replayFile(['--to', '330ms']);
    expect(timesIn(begin.out)[0]).toBe(0);
    expect(Math.max(...timesIn(begin.out))).toBeLessThanOrEqual(330);
    const end = await replayFile(['--from', '1.19s']);
    expect(end.out).toMatch(/From 1190 ms to the end \(down at first: n2\):/);
    expect(Math.min(...timesIn(end.out))).toBeGreaterThanOrEqual(1190);
    expect(end.out).toMatch(/╳ +n3 committed index reused: start\(\) returned index 2/);
  });

  test('says so when nothing happens in it', async () => {
    const { out } = await replayFile(['--from', '99s']);
    expect(out).toMatch(
      /From 99000 ms to the end, nothing happens; the last event of the run is at \d+\.\d ms\./,
    );
  });

  test('lists the first 500 events without a gap, and says how to go on', () => {
    const letters = (i: number): string =>
      String(i).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)));
    const trace = Array.from({ length: 2000 }, (_, sequence) => {
      return { sequence, atUs: sequence * 1000, kind: 'log', node: 'n1', text: letters(sequence) } as const;
    });
    const { io, said } = quietIo();
    showWindow(io, trace, { fromMs: 100, toMs: 1500 }, { nodes: ['n1'], phrases: new Phrases() });
    expect(timesIn(said.join('\n'))).toEqual(Array.from({ length: 500 }, (_, i) => 100 + i));
    expect(said.at(-1)).toBe('  The list stops after 500 events. To go on: --from 599.01ms');
    showWindow(io, trace.slice(300), { fromMs: 0, toMs: 400 }, { nodes: ['n1'], phrases: new Phrases() });
    expect(said.join()).toContain('its recording begins at 300.0 ms');
  });

  test.each([
    [['--from', '1s', '--last', '5'], "--last can't be combined with --from or --to"],
    [['--from', '2s', '--to', '1s'], '--from must not be later than --to.'],
    [['--to', '1s', '--shrink'], '--shrink, which looks for a different run.'],
    [['--to', '1s', '--inspect-brk'], 'Use --from to choose where the debugger stops'],
    [['--from', '1s', '--node', 'n9'], 'This run has no node n9. Its nodes are n1, n2, n3.'],
  ])('is refused in one sentence with %j', async (args, sentence) => {
    const { status, out, err } = await replayFile(args);
    expect(err.trimEnd().split('\n')).toHaveLength(1);
    expect(err).toContain(sentence);
    expect(out).toBe('');
    expect(status).toBe(2);
  });
});

describe('the rows of a listing', () => {
  const widest = (text: string): number => {
    const rows = text.split('\n').filter((line) => /^ {2}.* │ /.test(line));
    return Math.max(...rows.map((line) => line.length));
  };

  test('are as wide as COLUMNS says, and wrap less', async () => {
    const [narrow, wide] = [
      await replayFile(['--last', '40'], { COLUMNS: '80' }),
      await replayFile(['--last', '40'], { COLUMNS: '240' }),
    ];
    expect(widest(narrow.out)).toBeLessThanOrEqual(80);
    expect(widest(wide.out)).toBeGreaterThan(160);
    expect(wide.out.split('\n').length).toBeLessThan(narrow.out.split('\n').length);
  });

  test('are at most 160 columns wide on a terminal, or 240 if COLUMNS asks for more', () => {
    expect(rowColumns({ columns: 120 })).toBe(120);
    expect(rowColumns({ columns: 300 })).toBe(160);
    expect(rowColumns({ columns: 300, hasAskedForColumns: true })).toBe(240);
  });
});

test('a run is called shrunk only if one of the printed numbers has changed', () => {
  const size = { rows: 22, events: 40, faults: 1, simulatedMs: 1200, nodes: 2 };
  expect(String(describeShrunk(size, { ...size, simulatedMs: 1199 }, 9))).toMatch(
    /^Found nothing smaller in 9 runs/,
  );
  expect(String(describeShrunk(size, { ...size, rows: 21 }, 9))).toMatch(/^Shrunk: 22 rows.*21 rows/);
});

describe('shrinking that is interrupted', () => {
  /** Presses Ctrl-C once, as soon as the expected output appears. */
  async function interrupted(cwd: string, isTime: (text: string) => boolean): Promise<Outcome> {
    let isPressed = false;
    return lockstep(['replay', FILE, '--shrink'], {
      cwd,
      onOutput: (text, interrupt) => {
        if (isPressed || !isTime(text)) return;
        isPressed = true;
        interrupt();
      },
    });
  }

  test('keeps the smallest run that it has found', { tags: 'full' }, async () => {
    const cwd = folder();
    const isSmaller = /shrinking: \d+ runs, (.*) → (?!\1;).*\(Ctrl-C keeps the smallest so far\)/;
    const { status, out, err } = await interrupted(cwd, (text) => isSmaller.test(text));
    expect(err).toContain('Ctrl-C stops early and keeps the smallest run so far.');
    expect(out).toContain(`✗ ${PERSIST}, seed `);
    expect(out).toMatch(/Shrunk: .* before; .* now \(\d+ runs\)\./);
    expect(out).toMatch(/Shrink it .* replay failure\.shrunk\.json --shrink/);
    expect(err).toContain('lockstep: interrupted; the smallest run so far is in failure.shrunk.json');
    expect(status).toBe(130);
    const { seed } = JSON.parse(readFileSync(join(cwd, 'failure.shrunk.json'), 'utf8')) as { seed: string };
    writeFiles(cwd, { [FILE]: readFileSync(join(cwd, 'failure.shrunk.json'), 'utf8') });
    const again = await lockstep(['replay', FILE], { cwd });
    expect(again.out).toContain(`✗ ${PERSIST}, seed ${seed}: committed index reused`);
    expect(again.out).toContain('the same as when it was recorded');
  });

  test('says so when it has found nothing smaller, and writes nothing', async () => {
    const cwd = folder();
    const { io, said } = quietIo();
    const errors: string[] = [];
    const err = (line: string): void => {
      errors.push(line);
      // Run in this process, so that the interrupt arrives before the first run.
      if (errors.length === 1) process.emit('SIGINT');
    };
    expect(await replay({ ...io, err }, join(cwd, FILE), { shrink: true })).toBe(130);
    expect(errors).toEqual([
      'shrinking for up to a minute; Ctrl-C stops early and keeps the smallest run so far.',
      'lockstep: interrupted; nothing smaller has been found yet, so nothing was written.',
    ]);
    expect(said).toEqual([]);
    expect(existsSync(join(cwd, 'failure.shrunk.json'))).toBe(false);
  });

  test('exits immediately on a second Ctrl-C, but not if one key press is delivered twice', async () => {
    const exit = vi.spyOn(process, 'exit').mockImplementation(() => undefined as never);
    let now = 0;
    const pressAt = (ms: number): void => {
      now = ms;
      process.emit('SIGINT');
    };
    const work = (signal: AbortSignal): Promise<void> => {
      pressAt(1000);
      pressAt(1100);
      expect(signal.aborted).toBe(true);
      expect(exit).not.toHaveBeenCalled();
      pressAt(1250);
      return Promise.resolve();
    };
    await interruptible(work, () => now);
    expect(exit).toHaveBeenCalledExactlyOnceWith(130);
    exit.mockRestore();
  });
});
