import { readMessage, visibleText, type TraceEvent } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Overrides, Rerunner } from '../what-if.ts';
import type { Cursor } from './cursor.ts';
import { formatTime } from './drawing.ts';
import { openRun, type Run } from './run.ts';
import { say } from './words.ts';

/** One change to the run. */
interface Change {
  readonly text: string;
  readonly name: string;
  readonly value: number;
}

/** The default duration of a crash or a message delay, in ms. */
const DEFAULT_MS = 200;

interface Props {
  readonly rerunner: Rerunner;
  /** The run without any changes. */
  readonly original: Run;
  readonly run: Run;
  readonly cursor: Cursor;
  /** Shows another run, starting where it diverges from the original. */
  readonly onRun: (run: Run, partsAtUs: number | undefined) => void;
}

/** Lets the user change single events and repeat the run with the same code. */
export function WhatIf({ rerunner, original, run, cursor, onRun }: Props): VNode {
  const [changes, setChanges] = useState<readonly Change[]>([]);
  const [ms, setMs] = useState(DEFAULT_MS);
  const [said, setSaid] = useState('');
  const options = useMemo(() => changesAt(run, cursor, ms), [run, cursor, ms]);
  const overrides = (of: readonly Change[]): Overrides =>
    Object.fromEntries(of.map(({ name, value }) => [name, value]));
  const apply = async (wanted: readonly Change[]): Promise<void> => {
    setSaid(say('Running…'));
    try {
      const answer = await rerunner.run(overrides(wanted));
      const next = openRun(answer.run);
      const { failure } = next.view;
      // If the rerun killed its process, there is no recording, so keep showing the previous run.
      if (next.steps.length === 0) return setSaid(failure?.report.summary ?? '');
      const partsAt = partingOf(original, next);
      setChanges(wanted);
      setSaid(
        wanted.length === 0
          ? ''
          : partsAt === undefined
            ? say('This makes no difference.')
            : say(
                'The runs diverge at {1}: {2}',
                formatTime(partsAt.atUs, 10),
                `${partsAt.node ?? say('the test')} ${say(partsAt.text)}`,
              ),
      );
      onRun(next, partsAt?.atUs);
    } catch (error) {
      setSaid(error instanceof Error ? error.message : String(error));
    }
  };
  const save = (): void =>
    void rerunner.save?.(overrides(changes)).then(
      ({ file, command }) => setSaid(say('Saved as {1}. {2}', file, command)),
      (error: unknown) => setSaid(error instanceof Error ? error.message : String(error)),
    );
  return (
    <section aria-labelledby="what-if" class="what-if">
      <h2 id="what-if">{say('What if')}</h2>
      {changes.length > 0 && (
        <ul>
          {changes.map((change) => (
            <li key={change.name}>
              {visibleText(change.text)}{' '}
              <button type="button" onClick={() => void apply(changes.filter((one) => one !== change))}>
                {say('Undo')}
              </button>
            </li>
          ))}
        </ul>
      )}
      <p role="status">{visibleText(said.slice(0, 400))}</p>
      {changes.length > 0 && run.view.failure !== undefined && rerunner.save !== undefined && (
        <button type="button" onClick={save}>
          {say('Save as a failure file')}
        </button>
      )}
      <div class="options">
        {options.map((change) => (
          <button type="button" key={change.name} onClick={() => void apply([...changes, change])}>
            {visibleText(change.text)}
          </button>
        ))}
      </div>
      <Duration ms={ms} onChange={setMs} />
    </section>
  );
}

function Duration({ ms, onChange }: { readonly ms: number; readonly onChange: (ms: number) => void }): VNode {
  return (
    <label>
      {say('Length of a delay or crash:')}{' '}
      <input
        type="number"
        min={1}
        max={100_000}
        value={ms}
        onInput={({ currentTarget }) => onChange(Math.max(1, Number(currentTarget.value) || 1))}
      />{' '}
      ms
    </label>
  );
}

/** Lists the changes available at the cursor: lose or delay a message, crash the node, or fire a pending timer. */
function changesAt(run: Run, cursor: Cursor, ms: number): Change[] {
  const step = run.steps[cursor.step];
  if (step === undefined) return [];
  const messages = step.events.flatMap((event) => messageChanges(event, ms));
  const at = Math.ceil(cursor.atUs);
  const crash =
    step.node === undefined
      ? []
      : [
          {
            text: say('Crash {1} here, for {2} ms', step.node, ms),
            name: `crash:${step.node}:${at}`,
            value: ms,
          },
        ];
  const held = run.history.at(step.events.at(-1)?.sequence ?? 0, cursor.atUs);
  const timers = [...held].flatMap(([node, values]) =>
    [...values].flatMap(([name, due]) =>
      name.startsWith('timers/') && Number(due) > cursor.atUs
        ? [
            {
              text: say(
                "Fire {1}'s timer now instead of in {2}",
                node,
                formatTime(Number(due) - cursor.atUs, 1_000),
              ),
              name: `timer:${node}:${name.slice('timers/'.length)}`,
              value: at,
            },
          ]
        : [],
    ),
  );
  return [...messages, ...crash, ...timers];
}

function messageChanges(event: TraceEvent, ms: number): Change[] {
  const message = readMessage(event);
  if (message === undefined || event.message === undefined || event.kind === 'lost') return [];
  const name = message.isReply ? say('{1} reply{2}', message.method, '') : message.method;
  const what = say('{1} from {2} to {3}', name, message.from, message.to);
  return [
    { text: say('Lose {1}', what), name: `lose:${event.message}`, value: 1 },
    { text: say('Delay {1} by {2} ms', what, ms), name: `delay:${event.message}`, value: ms },
  ];
}

/** Returns the first event that differs, or `undefined` if the runs are identical. */
function partingOf({ view: { trace } }: Run, other: Run): TraceEvent | undefined {
  const { trace: others } = other.view;
  for (let i = 0; i < Math.max(trace.length, others.length); i++) {
    const [a, b] = [trace[i], others[i]];
    if (a?.atUs !== b?.atUs || a?.node !== b?.node || a?.kind !== b?.kind || a?.text !== b?.text)
      return b ?? a;
  }
  return undefined;
}
