/* Connects the editor to TypeScript's language service. */
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { linter, lintGutter } from '@codemirror/lint';
import { StateEffect, StateField, type EditorState, type Extension } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap, showTooltip, type Tooltip } from '@codemirror/view';
import type { Remote } from '../channel.ts';
import type { Definition, Explanation, ParameterHelp, Place } from '../compiler/language-service.ts';
import type { Compiler } from '../compiler/main.ts';
import type { Files } from '@lockstep/handouts/files';

/** What the features that need types ask of the page. */
export interface TypesHost {
  /** Resolves once the compiler has loaded the types. */
  readonly compiler: Promise<Remote<Compiler>>;
  files(): Files;
  onDefinition(definition: Definition): void;
}

type PlaceOf = (state: EditorState, offset?: number) => Place;

/** Maps TypeScript's completion kinds to CodeMirror's, where the names differ. */
const KINDS: Readonly<Record<string, string>> = {
  const: 'constant',
  let: 'variable',
  var: 'variable',
  parameter: 'variable',
  alias: 'type',
  getter: 'property',
};

/** Completion, errors, hover help, parameter help and go-to-definition for one file. */
export function typeScript(path: string, host: TypesHost, isReadOnly: boolean): Extension {
  const placeOf: PlaceOf = (state, offset = 0) => ({
    files: { ...host.files(), [path]: state.doc.toString() },
    path,
    offset,
  });
  const forReading = [
    definitions(host, placeOf),
    hoverTooltip(async ({ state }, pos) => {
      const dom = boxOf(await (await host.compiler).explain(placeOf(state, pos)));
      return dom === null ? null : { pos, above: true, create: () => ({ dom }) };
    }),
  ];
  if (isReadOnly) return forReading;
  return [
    forReading,
    autocompletion({ override: [(context) => complete(context, host, placeOf)] }),
    parameterHelp(host, placeOf),
    lintGutter(),
    linter(async ({ state }) =>
      (await (await host.compiler).problems(placeOf(state))).map((problem) => ({
        ...problem,
        severity: 'error',
      })),
    ),
  ];
}

async function complete(
  context: CompletionContext,
  host: TypesHost,
  placeOf: PlaceOf,
): Promise<CompletionResult | null> {
  const word = context.matchBefore(/[\w$#]*/);
  if (word === null || (word.text === '' && !context.explicit && context.matchBefore(/\./) === null))
    return null;
  const place = placeOf(context.state, context.pos);
  const compiler = await host.compiler;
  const applyWithImport: Completion['apply'] = (view, { label }, from, to) => {
    const before = placeOf(view.state, to);
    view.dispatch({
      changes: { from, to, insert: label },
      selection: { anchor: from + label.length },
      userEvent: 'input.complete',
    });
    const head = view.state.sliceDoc(0, from);
    void compiler.imports(before, label).then((changes) => {
      // The offsets hold as long as the text above the name hasn't changed.
      if (view.state.sliceDoc(0, from) === head && changes.every((change) => change.to <= from))
        view.dispatch({ changes, selection: view.state.selection.map(view.state.changes(changes), 1) });
    });
  };
  const options = (await compiler.completions(place)).map(({ name, kind, rank, source }): Completion => ({
    label: name,
    type: KINDS[kind] ?? kind,
    boost: -rank,
    info: async () => boxOf(await compiler.explain(place, name)),
    ...(source === undefined ? {} : { detail: source, apply: applyWithImport }),
  }));
  return { from: word.from, options, validFor: /^[\w$#]*$/ };
}

/** F12, or a click with Ctrl or Cmd, opens the declaration of a name. */
function definitions(host: TypesHost, placeOf: PlaceOf): Extension {
  const follow = ({ state }: EditorView, offset: number): true => {
    void host.compiler
      .then((compiler) => compiler.definition(placeOf(state, offset)))
      .then((found) => found !== undefined && host.onDefinition(found));
    return true;
  };
  return [
    keymap.of([{ key: 'F12', run: (view) => follow(view, view.state.selection.main.head) }]),
    EditorView.domEventHandlers({
      mousedown: (event, view) => {
        const offset = event.ctrlKey || event.metaKey ? view.posAtCoords(event) : null;
        return offset !== null && follow(view, offset);
      },
    }),
  ];
}

/** Shows a function's parameters from a typed `(` or `,` until the cursor leaves that line or that call. */
function parameterHelp(host: TypesHost, placeOf: PlaceOf): Extension {
  const set = StateEffect.define<Tooltip | null>();
  const shown = StateField.define<Tooltip | null>({
    create: () => null,
    update: (tooltip, { effects, changes }) =>
      effects.reduce(
        (last, effect) => (effect.is(set) ? effect.value : last),
        tooltip && { ...tooltip, pos: changes.mapPos(tooltip.pos) },
      ),
    provide: (field) => showTooltip.from(field),
  });
  const hide = (view: EditorView): false => {
    if (view.state.field(shown, false)) view.dispatch({ effects: set.of(null) });
    return false;
  };
  const ask = async (view: EditorView, pos: number): Promise<void> => {
    const { doc, selection } = view.state;
    const help = await (await host.compiler).parameters(placeOf(view.state, selection.main.head));
    if (view.state.doc !== doc || !view.state.selection.eq(selection)) return;
    if (help === undefined) hide(view);
    else view.dispatch({ effects: set.of({ pos, above: true, create: () => ({ dom: signatureOf(help) }) }) });
  };
  const follow = EditorView.updateListener.of(
    ({ view, state, docChanged, selectionSet, focusChanged, transactions }) => {
      if (!docChanged && !selectionSet && !focusChanged) return;
      const { head } = state.selection.main;
      const open = state.field(shown);
      const isTyped = transactions.some((one) => one.isUserEvent('input.type'));
      const isOnLine = open !== null && state.doc.lineAt(open.pos).number === state.doc.lineAt(head).number;
      if (isOnLine && view.hasFocus) void ask(view, open.pos);
      else if (isTyped && /[(,] ?$/.test(state.sliceDoc(Math.max(0, head - 2), head))) void ask(view, head);
      else if (open !== null) queueMicrotask(() => hide(view));
    },
  );
  return [shown, follow, keymap.of([{ key: 'Escape', run: hide }])];
}

function signatureOf({ before, parameter, after, comment }: ParameterHelp): HTMLElement {
  const box = element('div', element('code', before, element('b', parameter), after), ...withCode(comment));
  return Object.assign(box, { className: 'explanation parameters' });
}

function boxOf(explanation: Explanation | undefined): HTMLElement | null {
  if (explanation === undefined) return null;
  const box = element('div', element('code', explanation.signature), ...withCode(explanation.comment));
  return Object.assign(box, { className: 'explanation' });
}

/** Shows the text between backticks as code. */
function withCode(comment: string): (Node | string)[] {
  return comment
    .replace(/^```\w* ?|```/gm, '`')
    .split(/`([^`]+)`/)
    .map((piece, i) => (i % 2 === 0 ? piece : element('samp', piece)));
}

function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}
