import type { Host } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { fieldsReadAt } from '../../src/explain/follow/fields.ts';
import { historyOf, lastHandover, lostReplies } from '../../src/explain/index.ts';
import type { Explainer } from '../../src/explain/index.ts';
import { describeFailure } from '../../src/failure/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import type { BootContext, ScriptWorld } from '../../src/suite/index.ts';
import { CallStack } from '../../src/trace/index.ts';
import { toyImplementation, toyRun, type ToyNode } from '../world/toy.ts';

interface Files {
  append(args: { path: string; bytes: Uint8Array }): Promise<void>;
  rename(args: { path: string; to: string }): Promise<void>;
}

interface Stage {
  readonly host: Host;
  readonly context: BootContext;
  readonly files: Files;
  readonly calls: CallStack;
  readonly world: ScriptWorld<ToyNode>;
  /** Asks n2 for a task. */
  readonly ask: (timeoutMs?: number) => Promise<unknown>;
}

const SOURCE = ['this.log.splice(1);', 'this.count++;', ...Array<string>(9).fill(''), 'this.log[5].term;'];

/** Runs `act` on n1, fails the run, and returns the rows of its report. */
async function rowsOf(act: (stage: Stage) => Promise<unknown>, explainer?: Explainer): Promise<string[]> {
  const statements = SOURCE.map((_, i) => ({ line: i + 1 }));
  const calls = new CallStack({ files: [{ path: 'a.ts', text: SOURCE.join('\n') }], statements });
  const boot = (context: BootContext): ToyNode => {
    const { host, deps } = context;
    let task = 0;
    host.serve({ next: () => ({ task: ++task }) });
    const ask = (timeoutMs = 50): Promise<unknown> =>
      host.peer<{ next(args: undefined): unknown }>('n2').next(undefined, { timeoutMs });
    const files = deps['files'] as Files;
    return { start: (world: Stage['world']) => void act({ host, context, files, calls, world, ask }) };
  };
  const script = async (world: Stage['world']): Promise<void> => {
    await world.invoke('n1', 'start', ({ start }) => (start as (world: unknown) => void)(world));
    await world.sleep(9_000);
    world.fail({ kind: 'safety', property: 'output', message: 'wrong' });
  };
  const handlers = { append: () => undefined, rename: () => undefined };
  const describeStack = (): string => 'at read (a.ts:12:1)';
  const implementation = { ...toyImplementation(() => ({})), calls, describeStack };
  const { verdict } = await runSimulation(
    toyRun(() => ({}), script, {
      lab: { boot, explainers: explainer === undefined ? [] : [explainer] },
      options: { record: true, inspect: true, implementation },
      devices: () => ({ files: { handlers } }),
    }),
  );
  if (verdict.status === 'pass') throw new Error('The run passed.');
  return describeFailure({ verdict }).rows.map(({ text }) => text.replace(/\d+\.\d ms/g, 'T'));
}

const bytes = Uint8Array.of(1, 2);

/** The first attempt is abandoned, and appends to the file of the second. */
async function twoAttempts({ host, files, calls, ask }: Stage): Promise<void> {
  const attempt = async (delayMs: number): Promise<void> => {
    const frame = calls.enter(0);
    await frame.pause(host.clock.sleep(delayMs));
    for (let i = 0; i < 3; i++) {
      frame.at(1);
      await frame.pause(files.append({ path: 'tmp', bytes }));
    }
    frame.exit();
  };
  for (const delayMs of [100, 10]) {
    await ask();
    void attempt(delayMs);
  }
  await host.clock.sleep(200);
}

describe("a file's history", () => {
  it('has a row for each attempt that wrote it, also under an earlier name', async () => {
    const act = async (stage: Stage): Promise<void> => {
      await twoAttempts(stage);
      await stage.files.append({ path: 'out-2', bytes });
      await stage.files.rename({ path: 'tmp', to: 'out' });
    };
    const append =
      'n1 called files.append("tmp", 2 bytes) 3 times until T, after the next reply that arrived at T (a.ts:2).';
    expect(await rowsOf(act, (run) => historyOf(run, 'out'))).toEqual([
      "n1 got {task: 1} in n2's next reply.",
      "n1 got {task: 2} in n2's next reply.",
      append,
      append,
      'n1 called files.rename("tmp", "out").',
    ]);
  });
});

describe('a task that never finished', () => {
  const loseSecond = async ({ ask }: Stage): Promise<void> => {
    await ask();
    await ask(0.01).catch(() => undefined);
  };
  const LOST = [
    expect.stringMatching(/^n1 sent next to n2, but the call timed out|before the reply {task: 2} arrived/),
  ];

  it('leads to the last message that had it', async () => {
    const isSecond = (value: unknown): boolean => JSON.stringify(value) === '{"task":2}';
    expect(await rowsOf(loseSecond, (run) => lastHandover(run, isSecond))).toEqual(LOST);
  });

  it('leads to the replies that nobody saw', async () => {
    expect(await rowsOf(loseSecond, lostReplies)).toEqual(LOST);
  });
});

describe('a crash', () => {
  const crash = async ({ host }: Stage): Promise<never> => {
    await host.clock.sleep(10);
    throw new TypeError('oops');
  };

  it("doesn't blame a line that merely ran earlier", async () => {
    const rows = await rowsOf(async (stage) => {
      for (const statement of [0, 1]) {
        await stage.ask();
        stage.calls.enter(statement).exit();
      }
      await crash(stage);
    });
    expect(rows).toEqual([]);
  });

  it('names no line for the reply that the node was handling', async () => {
    const rows = await rowsOf(async ({ ask, calls }) => {
      await ask();
      calls.enter(1).exit();
      throw new TypeError('oops');
    });
    expect(rows).toEqual([expect.stringMatching(/^n1 got the reply {task: 1} from n2[^(]*$/)]);
  });

  it('leads to the line that made a list shorter', async () => {
    const rows = await rowsOf(async (stage) => {
      for (const [before, after] of [
        ['0', '7'],
        ['7', '3'],
        ['3', '4'],
      ]) {
        await stage.ask();
        stage.context.code?.changed([{ file: 'a.ts', line: 1 }], 'len(log)', before, after);
      }
      await crash(stage);
    });
    expect(rows).toEqual(["n1's len(log) changed from 7 to 3 while handling n2's next reply (a.ts:1)."]);
  });
});

it.each([
  [
    ['const entry = this.log[this.next - 1];', 'const other = this.peers;', 'use(entry.term);'],
    'term log next',
  ],
  [['func (r *Raft) apply() {', '\ti := r.applied - r.base', '\tsend(r.log[i], "a.b")'], 'log applied base'],
  [['\ti := r.applied', 'func (r *Raft) at(i int) Entry {', '\treturn r.log[i]'], 'log'],
  [['\tif r.commit > len(r.log) {', '\t\tpanic("gap")'], 'commit log'],
  [['for (const id of this.#ids) {', 'this.sessions.get(id).close();'], 'sessions ids'],
])('the last of the lines %j reads the fields "%s"', (lines, fields) => {
  expect(fieldsReadAt({ textOf: (id) => lines[id] ?? '' }, lines.length - 1).join(' ')).toBe(fields);
});
