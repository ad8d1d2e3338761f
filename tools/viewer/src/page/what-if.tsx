import { visibleText, type TraceEvent } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Overrides, Rerunner } from '../what-if.ts';
import type { Cursor } from './cursor.ts';
import { formatTime } from './drawing.ts';
import { openRun, type Run } from './run.ts';
import { changesAt, changesIn } from './what-if-changes.ts';
import { say } from './words.ts';

/** The duration of a crash or a message delay, in ms. */
const DURATION = { usual: 200, min: 1, max: 100_000 };

interface Props {
  readonly rerunner: Rerunner;
  readonly run: Run;
  readonly cursor: Cursor;
  /** Shows another run, starting where it diverges from the one on the screen. */
  readonly onRun: (run: Run, partsAtUs: number | undefined) => void;
}

/** Lets the user change single events and repeat the run with the same code. */
export function WhatIf(props: Props): VNode {
  const { rerunner, run, cursor } = props;
  const { changes, status, edit, save } = useChanges(props);
  const [duration, setDuration] = useState(String(DURATION.usual));
  const ms =
    duration === '' ? DURATION.usual : Math.min(DURATION.max, Math.max(DURATION.min, Number(duration)));
  const options = useMemo(() => changesAt(run, cursor, ms), [run, cursor, ms]);
  const made = useMemo(() => changesIn({ overrides: changes, trace: run.view.trace }), [changes, run]);
  return (
    <section aria-labelledby="what-if" class="what-if">
      <h2 id="what-if">{say('What if')}</h2>
      {made.length > 0 && (
        <ul>
          {made.map(({ name, text }) => (
            <li key={name}>
              {visibleText(text)}{' '}
              <button type="button" onClick={() => edit((now) => without(name, now))}>
                {say('Undo')}
              </button>
            </li>
          ))}
        </ul>
      )}
      <p role="status">{visibleText(status)}</p>
      {made.length > 0 && run.view.failure !== undefined && rerunner.save !== undefined && (
        <button type="button" onClick={save}>
          {say('Save as a failure file')}
        </button>
      )}
      <div class="options">
        {options.map(({ name, value, text }) => (
          <button type="button" key={name} onClick={() => edit((now) => ({ ...now, [name]: value }))}>
            {visibleText(text)}
          </button>
        ))}
      </div>
      <label>
        {say('Length of a delay or crash:')}{' '}
        <input
          type="number"
          min={DURATION.min}
          max={DURATION.max}
          placeholder={String(DURATION.usual)}
          value={duration}
          onInput={({ currentTarget }) => setDuration(currentTarget.value)}
        />{' '}
        ms
      </label>
    </section>
  );
}

/** The changes of the run on the screen, and the actions on them. */
interface Changes {
  readonly changes: Overrides;
  readonly status: string;
  /** Repeats the run with other changes. */
  readonly edit: (change: (now: Overrides) => Overrides) => void;
  readonly save: () => void;
}

/** Messages of the code under test can be very long. */
const MAX_STATUS = 400;

/** A run takes time, so each action waits for the earlier ones, and then starts from their changes. */
function useChanges({ rerunner, run, onRun }: Props): Changes {
  const [changes, setChanges] = useState<Overrides>(rerunner.given ?? {});
  // A waiting action may start before the page has rendered the run of the one before it.
  const shown = useRef(run);
  const [status, setStatus] = useState('');
  const queue = useRef(Promise.resolve(changes));
  const enqueue = (action: (now: Overrides) => Promise<Overrides>): void => {
    queue.current = queue.current.then((now) =>
      action(now).catch((error: unknown) => {
        setStatus((error instanceof Error ? error.message : String(error)).slice(0, MAX_STATUS));
        return now;
      }),
    );
  };
  const rerun = async (wanted: Overrides): Promise<Overrides> => {
    setStatus(say('Running…'));
    const next = openRun((await rerunner.run(wanted)).run);
    // If the rerun killed its process, there is no recording, so keep showing the previous run.
    if (next.steps.length === 0) throw new Error(next.view.failure?.report.summary);
    const partsAt = partingOf(shown.current, next);
    shown.current = next;
    setChanges(wanted);
    rerunner.memory?.write(wanted);
    setStatus(describeParting(partsAt).slice(0, MAX_STATUS));
    onRun(next, partsAt?.atUs);
    return wanted;
  };
  const save = async (now: Overrides): Promise<Overrides> => {
    const saved = await rerunner.save?.(now);
    if (saved !== undefined) setStatus(say('Saved as {1}. {2}', saved.file, saved.command));
    return now;
  };
  useEffect(() => {
    const remembered = rerunner.memory?.read() ?? {};
    if (Object.keys(remembered).length > 0) enqueue(() => rerun(remembered));
  }, []);
  return {
    changes,
    status,
    edit: (change) => enqueue((now) => rerun(change(now))),
    save: () => enqueue(save),
  };
}

function without(name: string, changes: Overrides): Overrides {
  return Object.fromEntries(Object.entries(changes).filter(([other]) => other !== name));
}

function describeParting(event: TraceEvent | undefined): string {
  if (event === undefined) return say('This makes no difference.');
  const what = `${event.node ?? say('the test')} ${say(event.text)}`;
  return say('The runs diverge at {1}: {2}', formatTime(event.atUs, 10), what);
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
