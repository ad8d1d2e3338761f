import { visibleText } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { formatTime } from './drawing.ts';
import { titleOf, type Run } from './run.ts';
import { codeOf, type Editor } from './step-code.ts';
import { say } from './words.ts';

interface Props {
  readonly run: Run;
  readonly step: number;
  readonly editor: Editor | undefined;
}

/** The picture's caption: the selected step's node and message. It quotes the line too, unless a listing shows it. */
export function Selected({ run, step, editor }: Props): VNode | null {
  const work = run.steps[step];
  if (work === undefined) return null;
  const { main } = codeOf(run, step);
  const entry = run.view.why.findLast(
    ({ sequence, kind }) => kind !== 'violation' && run.stepOf(sequence) === step,
  );
  // A boot, a timer or a device's answer says little, so prefer what the path says that the node did.
  const text = entry === undefined || work.opener.kind === 'deliver' ? titleOf(work) : say(entry.text);
  return (
    <div class="selected">
      <div>
        <span class="time">{formatTime(work.opener.atUs, 1_000)}</span>{' '}
        <strong>{visibleText(work.node ?? say('The test'))}</strong> {visibleText(text)}
      </div>
      {main !== undefined && <Quote run={run} id={main} editor={editor} />}
    </div>
  );
}

function Quote({ run: { lines }, id, editor }: Omit<Props, 'step'> & { readonly id: number }): VNode {
  const place = lines.placeOf(id);
  const name = <code>{visibleText(lines.nameOf(id))}</code>;
  const text = lines.files.find(({ path }) => path === place.file)?.lines[place.line - 1] ?? '';
  return (
    <div class="quote">
      {editor === undefined ? (
        name
      ) : (
        <button type="button" class="link" onClick={() => editor.onOpen?.(place)}>
          {name}
        </button>
      )}
      <code>{visibleText(text.trim())}</code>
    </div>
  );
}
