/* `lockstep check`. Its floor is a program that only parses the same file. */
import { asLines, historyOf, type HistoryLine } from '../../history.ts';
import type { Scenario, Trial } from '../trial.ts';

const SIZE = [20_000, 'operations'] as const;
const PARSE = `fs.readFileSync(process.argv[1], 'utf8').trim().split('\\n').map((line) => JSON.parse(line))`;

function generate(
  { size, random }: Trial,
  model: 'kv' | 'register' | 'queue' | 'counter',
  keys: number,
): HistoryLine[] {
  // A history without a read is refused, so even the warm-up needs some operations.
  return historyOf({ model, operations: Math.max(size, 100), clients: 10, keys, values: Infinity }, random);
}

async function check(
  trial: Trial,
  feature: string,
  text: string,
  args: readonly string[],
  status = 0,
): Promise<void> {
  const file = `${trial.measured.size}.json`;
  trial.write(file, text);
  await trial.time(feature, trial.lockstep('check', file, ...args), status);
  await trial.timePeer('JSON.parse', [process.execPath, '--eval', PARSE, file]);
}

/** Makes a read near the end return the first value that was written to its key. */
function withStaleRead(history: readonly HistoryLine[]): HistoryLine[] {
  const read = history.findLast(({ op }) => op === 'get');
  const first = history.find(({ op, key }) => op === 'put' && key === read?.key);
  return history.map((operation) => (operation === read ? { ...operation, out: first?.arg } : operation));
}

/** Jepsen records the start and the end of an operation separately. */
function asJepsen(history: readonly HistoryLine[]): string {
  const entries = history.flatMap(({ client, op, arg, out, call, ret }) => {
    const entry = (type: string, value: unknown): string =>
      `{:type :${type}, :process ${client}, :f :${op}, :value ${typeof value === 'number' ? value : 'nil'}}\n`;
    return [
      { time: call, text: entry('invoke', arg) },
      { time: ret, text: entry('ok', arg ?? out) },
    ];
  });
  return entries
    .sort((a, b) => a.time - b.time)
    .map(({ text }) => text)
    .join('');
}

/** The scenarios of the linearizability checker. */
export const HISTORIES: readonly Scenario[] = [
  {
    name: 'check/kv',
    size: SIZE,
    async run(trial) {
      const history = generate(trial, 'kv', 3);
      await check(trial, 'JSON lines', asLines(history), []);
      await check(trial, 'one long line', JSON.stringify(history), []);
      await check(
        trial,
        'a stale read, `--html`',
        asLines(withStaleRead(history)),
        ['--html', 'page.html'],
        1,
      );
    },
  },
  {
    name: 'check/models',
    size: SIZE,
    async run(trial) {
      for (const model of ['queue', 'counter'] as const)
        await check(trial, model, asLines(generate(trial, model, 1)), ['--model', model]);
    },
  },
  {
    name: 'check/jepsen',
    size: SIZE,
    async run(trial) {
      trial.write('history.edn', asJepsen(generate(trial, 'register', 1)));
      await trial.time('a register in EDN', trial.lockstep('check', 'history.edn'));
    },
  },
];
