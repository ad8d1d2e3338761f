/* Shows in the editor which lines a run has executed. */
import {
  Prec,
  RangeSet,
  StateEffect,
  StateField,
  type Extension,
  type StateEffectType,
  type Text,
} from '@codemirror/state';
import {
  Decoration,
  EditorView,
  gutterLineClass,
  GutterMarker,
  keymap,
  lineNumbers,
  type DecorationSet,
} from '@codemirror/view';

/** Line numbers in the open file. */
export interface RunMarks {
  /** The lines that ran in any event. Their numbers are links. */
  readonly linked: readonly number[];
  /** The lines that ran in the selected event. */
  readonly ran: readonly number[];
  /** The line that stands for that event, if it's in this file. */
  readonly main: readonly number[];
}

/** Replaces the marks. */
export const MARK_RUN: StateEffectType<RunMarks> = StateEffect.define();

class Link extends GutterMarker {
  override elementClass = 'has-events';
}

const LINK = new Link();

interface Marked {
  readonly numbers: RangeSet<GutterMarker>;
  readonly lines: DecorationSet;
}

const MARKED = StateField.define<Marked>({
  create: () => ({ numbers: RangeSet.empty, lines: Decoration.none }),
  update: ({ numbers, lines }, { effects, changes, newDoc }) => {
    for (const effect of effects) if (effect.is(MARK_RUN)) return mark(newDoc, effect.value);
    return { numbers: numbers.map(changes), lines: lines.map(changes) };
  },
  provide: (field) => [
    gutterLineClass.from(field, ({ numbers }) => numbers),
    EditorView.decorations.from(field, ({ lines }) => lines),
  ],
});

function mark(doc: Text, { linked, ran, main }: RunMarks): Marked {
  const starts = (lines: readonly number[]): number[] =>
    lines.filter((line) => line <= doc.lines).map((line) => doc.line(line).from);
  const numbers = starts(linked).map((at) => LINK.range(at));
  const lines = [
    ...starts(ran).map((at) => Decoration.line({ class: 'has-run' }).range(at)),
    ...starts(main).map((at) => Decoration.line({ class: 'is-event' }).range(at)),
  ];
  return { numbers: RangeSet.of(numbers, true), lines: Decoration.set(lines, true) };
}

/** Shows the marks. A click on a line's number calls `onLine`, and so does Alt+Enter. */
export function runMarks(onLine: (line: number) => void): Extension {
  const pick = (view: EditorView, offset: number): boolean => {
    view.focus();
    onLine(view.state.doc.lineAt(offset).number);
    return true;
  };
  return [
    MARKED,
    lineNumbers({ domEventHandlers: { click: (view, { from }) => pick(view, from) } }),
    Prec.high(keymap.of([{ key: 'Alt-Enter', run: (view) => pick(view, view.state.selection.main.head) }])),
  ];
}
