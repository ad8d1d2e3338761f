import {
  readMessage,
  RECEIVED,
  visibleText,
  type TraceEvent,
  type WorkItem,
} from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import type { Cursor } from './cursor.ts';
import { formatTime } from './drawing.ts';
import { LongText } from './long-text.tsx';
import { titleOf, type Run } from './run.ts';
import { say, formatMessage } from './words.ts';

interface Props {
  readonly run: Run;
  readonly cursor: Cursor;
  readonly onPick: (step: number) => void;
}

/** The maximum number of effects to list for a step. */
const MAX_EFFECTS = 8;

/** Shows the step at the cursor: its cause, its actions and its effects. */
export function Moment({ run, cursor, onPick }: Props): VNode {
  const step = run.steps[cursor.step];
  if (step === undefined) return <section />;
  const cause = run.causeOf(cursor.step);
  const effects = run.effectsOf(cursor.step);
  const content = contentOf(run, step);
  const between = cursor.atUs - step.opener.atUs;
  return (
    <section aria-labelledby="moment" class="moment">
      <h2 id="moment">
        {formatTime(step.opener.atUs, 10)}{' '}
        <span class="soft">{say('step {1} of {2}', cursor.step + 1, run.steps.length)}</span>
      </h2>
      {between > 0 && (
        <p class="soft">{say('The cursor is {1} after this step.', formatTime(between, 100))}</p>
      )}
      {content !== undefined && <LongText text={visibleText(content)} summary={say('The whole message')} />}
      <ul>
        {step.events.slice(1).map((event) => (
          <li key={event.sequence} class={event.kind}>
            {describe(event)}
          </li>
        ))}
      </ul>
      {cause >= 0 && (
        <p>
          {say('Because of:')} <Link run={run} step={cause} onPick={onPick} />
        </p>
      )}
      {effects.length > 0 && (
        <>
          <p>{say('This led to:')}</p>
          <ul class="effects">
            {effects.slice(0, MAX_EFFECTS).map((effect) => (
              <li key={effect}>
                <Link run={run} step={effect} onPick={onPick} />
              </li>
            ))}
            {effects.length > MAX_EFFECTS && (
              <li class="soft">{say('and {1} more', effects.length - MAX_EFFECTS)}</li>
            )}
          </ul>
        </>
      )}
    </section>
  );
}

/** The whole content of the message that started a step, if the step's title abbreviates it. */
function contentOf({ history }: Run, { node, opener }: WorkItem): string | undefined {
  if (node === undefined || opener.kind !== 'deliver') return undefined;
  return history.at(opener.sequence, opener.atUs).get(node)?.get(RECEIVED);
}

function Link({ run, step, onPick }: Pick<Props, 'run' | 'onPick'> & { readonly step: number }): VNode {
  const target = run.steps[step] as WorkItem;
  const text = `${target.node ?? say('the test')}: ${titleOf(target)}`;
  return (
    <button type="button" class="link" onClick={() => onPick(step)}>
      {formatTime(target.opener.atUs, 100)} {visibleText(text.length > 90 ? `${text.slice(0, 89)}…` : text)}
    </button>
  );
}

function describe(event: TraceEvent): string {
  if (event.kind === 'violation') return say('the test fails here');
  const message = readMessage(event);
  const text = visibleText(say(event.text));
  if (message === undefined) return event.kind === 'threw' ? say('an error: {1}', text) : text;
  const content = visibleText(formatMessage(message));
  if (event.kind === 'lost')
    return say('lost on the way to {1} ({2}): {3}', message.to, say(message.why ?? 'lost'), content);
  return say('sends {1}: {2}', message.to, content);
}
