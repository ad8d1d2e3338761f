/*
 * The editor is CodeMirror, connected to TypeScript's language service. It's a separate module, so that only lab
 * pages have to load it.
 */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { syntaxHighlighting } from '@codemirror/language';
import { linter, lintGutter } from '@codemirror/lint';
import { Annotation, EditorState, Prec, type Extension } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import type { Remote } from '../channel.ts';
import type { Explanation, Place } from '../compiler/language-service.ts';
import type { Compiler } from '../compiler/main.ts';
import type { Files } from '../formats.ts';

/** The editor's link to the page. */
export interface EditorHost {
  /** Resolves once the compiler has loaded the types. */
  readonly compiler: Promise<Remote<Compiler>>;
  files(): Files;
  onChange(path: string, text: string): void;
  onRun(): void;
}

/** Marks a change that came from the page rather than from typing. It's already saved. */
const FROM_PAGE = Annotation.define<true>();

/** Maps TypeScript's completion kinds to CodeMirror's, where the names differ. */
const KINDS: Readonly<Record<string, string>> = {
  const: 'constant',
  let: 'variable',
  var: 'variable',
  parameter: 'variable',
  alias: 'type',
  getter: 'property',
};

/** Edits one file at a time. Each file keeps its cursor and its undo history. */
export class Editor {
  readonly #host: EditorHost;
  readonly #view: EditorView;
  readonly #states = new Map<string, EditorState>();
  #path: string | undefined;

  constructor(parent: Element, host: EditorHost) {
    this.#host = host;
    this.#view = new EditorView({ parent });
  }

  show(path: string, text: string, isReadOnly: boolean): void {
    if (path !== this.#path) {
      if (this.#path !== undefined) this.#states.set(this.#path, this.#view.state);
      this.#path = path;
      const extensions = [this.#extensions(path), EditorState.readOnly.of(isReadOnly)];
      this.#view.setState(this.#states.get(path) ?? EditorState.create({ doc: text, extensions }));
    }
    const { doc } = this.#view.state;
    if (doc.toString() === text.replace(/\r\n?/g, '\n')) return;
    this.#view.dispatch({
      changes: { from: 0, to: doc.length, insert: text },
      annotations: FROM_PAGE.of(true),
    });
  }

  goTo(line: number): void {
    const { doc } = this.#view.state;
    const { from, to } = doc.line(Math.max(1, Math.min(line, doc.lines)));
    this.#view.dispatch({
      selection: { anchor: to, head: from },
      effects: EditorView.scrollIntoView(from, { y: 'center' }),
    });
    this.#view.focus();
  }

  destroy(): void {
    this.#view.destroy();
  }

  #extensions(path: string): Extension {
    const host = this.#host;
    const run = (): boolean => (host.onRun(), true);
    return [
      Prec.highest(
        keymap.of([
          { key: 'Mod-Enter', run },
          { key: 'Mod-s', run },
        ]),
      ),
      basicSetup,
      EditorView.lineWrapping,
      keymap.of([indentWithTab]),
      javascript({ typescript: true }),
      syntaxHighlighting(classHighlighter),
      EditorView.contentAttributes.of({ 'aria-label': path }),
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged && !transactions.some((one) => one.annotation(FROM_PAGE)))
          host.onChange(path, state.doc.toString());
      }),
      path.endsWith('.json') ? [] : typeScript(path, host),
    ];
  }
}

function typeScript(path: string, host: EditorHost): Extension {
  const placeOf = (state: EditorState, offset = 0): Place => ({
    files: { ...host.files(), [path]: state.doc.toString() },
    path,
    offset,
  });
  const complete = async (context: CompletionContext): Promise<CompletionResult | null> => {
    const word = context.matchBefore(/[\w$#]*/);
    if (word === null || (word.text === '' && !context.explicit && context.matchBefore(/\./) === null))
      return null;
    const place = placeOf(context.state, context.pos);
    const compiler = await host.compiler;
    const options = (await compiler.completions(place)).map(({ name, kind, rank }) => ({
      label: name,
      type: KINDS[kind] ?? kind,
      boost: -rank,
      info: async () => boxOf(await compiler.explain(place, name)),
    }));
    return { from: word.from, options, validFor: /^[\w$#]*$/ };
  };
  return [
    autocompletion({ override: [complete] }),
    lintGutter(),
    linter(async ({ state }) =>
      (await (await host.compiler).problems(placeOf(state))).map((problem) => ({
        ...problem,
        severity: 'error',
      })),
    ),
    hoverTooltip(async ({ state }, pos) => {
      const dom = boxOf(await (await host.compiler).explain(placeOf(state, pos)));
      return dom === null ? null : { pos, above: true, create: () => ({ dom }) };
    }),
  ];
}

function boxOf(explanation: Explanation | undefined): HTMLElement | null {
  if (explanation === undefined) return null;
  const box = Object.assign(document.createElement('div'), { className: 'explanation' });
  box.append(
    Object.assign(document.createElement('code'), { textContent: explanation.signature }),
    explanation.comment,
  );
  return box;
}
