/* The editor is CodeMirror. It's a separate module, so that only lab pages have to load it. */
import { indentWithTab } from '@codemirror/commands';
import { javascript, typescriptLanguage } from '@codemirror/lang-javascript';
import { syntaxHighlighting } from '@codemirror/language';
import {
  Annotation,
  EditorState,
  Prec,
  Transaction,
  type ChangeSpec,
  type Extension,
} from '@codemirror/state';
import { Decoration, EditorView, keymap, type DecorationSet } from '@codemirror/view';
import { classHighlighter, highlightCode } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import { difference } from '../difference.ts';
import { MARK_RUN, runMarks, type RunMarks } from './editor-run.ts';
import { typeScript, type TypesHost } from './editor-types.ts';

/** The cursor of a file, and the first line in view. Unlike an offset, a line also fits a translated starter. */
export interface EditorViewState {
  readonly cursor: number;
  readonly top: number;
}

/** The editor's link to the page. */
export interface EditorHost extends TypesHost {
  onChange(path: string, text: string): void;
  onRun(): void;
  /** The student asks for the events of a line. */
  onLine(path: string, line: number): void;
  /** Returns what {@link onMove} last reported for a file, even on an earlier visit. */
  viewpoint(path: string): EditorViewState | undefined;
  onMove(path: string, viewState: EditorViewState): void;
}

/** Marks a change that came from the page rather than from typing. It's already saved. */
const FROM_PAGE = Annotation.define<true>();

/** Edits one file at a time. Each file keeps its cursor, its scroll position and its undo history. */
export class Editor {
  readonly #host: EditorHost;
  readonly #view: EditorView;
  readonly #states = new Map<string, EditorState>();
  #path: string | undefined;
  /** During a preview, the student's viewpoints aren't updated. Moving the cursor or typing ends it. */
  #isPreviewing = false;

  constructor(parent: Element, host: EditorHost) {
    this.#host = host;
    this.#view = new EditorView({ parent });
    this.#view.scrollDOM.addEventListener('scroll', () => this.#reportMove());
  }

  /**
   * Shows a file with this text.
   *
   * @param before the text before this tab's own change, which Undo leads back to. Undo skips all other changes.
   */
  show(path: string, text: string, isReadOnly: boolean, before = text): void {
    const isOther = path !== this.#path;
    if (isOther) {
      if (this.#path !== undefined) this.#states.set(this.#path, this.#view.state);
      this.#path = path;
      const extensions = this.#extensions(path, isReadOnly);
      this.#view.setState(this.#states.get(path) ?? EditorState.create({ doc: text, extensions }));
    }
    if (this.#changesTo(text) !== undefined) {
      this.#change(before, false);
      this.#change(text, true);
    }
    if (isOther) this.#restore(path);
  }

  #changesTo(text: string): ChangeSpec | undefined {
    return difference(this.#view.state.doc.toString(), text.replace(/\r\n?/g, '\n'));
  }

  #change(text: string, isUndoable: boolean): void {
    const changes = this.#changesTo(text);
    const annotations = [FROM_PAGE.of(true), Transaction.addToHistory.of(isUndoable)];
    if (changes !== undefined) this.#view.dispatch({ changes, annotations });
  }

  /** Scrolls to a line, but remembers where the student was. */
  preview(line: number): void {
    const { doc } = this.#view.state;
    this.#isPreviewing = true;
    const { from } = doc.line(Math.max(1, Math.min(line, doc.lines)));
    this.#view.dispatch({ effects: EditorView.scrollIntoView(from, { y: 'center' }) });
  }

  /** Scrolls back after {@link preview}. Returns false if the student has gone on working in the new place. */
  endPreview(): boolean {
    if (!this.#isPreviewing || this.#path === undefined) return false;
    this.#isPreviewing = false;
    this.#restore(this.#path);
    return true;
  }

  #restore(path: string): void {
    const viewState = this.#host.viewpoint(path);
    const { doc } = this.#view.state;
    const top = doc.line(Math.max(1, Math.min(viewState?.top ?? 1, doc.lines)));
    this.#view.dispatch({
      selection: { anchor: Math.min(viewState?.cursor ?? 0, doc.length) },
      effects: EditorView.scrollIntoView(top.from, { y: 'start', yMargin: 0 }),
      annotations: FROM_PAGE.of(true),
    });
  }

  /** Selects whole lines and scrolls to them. */
  goTo(line: number, lastLine = line): void {
    const { doc } = this.#view.state;
    const lineAt = (number: number): { from: number; to: number } =>
      doc.line(Math.max(1, Math.min(number, doc.lines)));
    const { from } = lineAt(line);
    this.#view.dispatch({
      selection: { anchor: lineAt(lastLine).to, head: from },
      effects: EditorView.scrollIntoView(from, { y: 'start', yMargin: this.#view.dom.clientHeight / 3 }),
    });
  }

  /** Puts the cursor at the end of a line and scrolls to it. Unlike a selection, typing can't destroy anything. */
  reveal(line: number): void {
    this.goTo(line);
    this.#view.dispatch({ selection: { anchor: this.#view.state.selection.main.to } });
  }

  /** Marks a run's lines in the open file. Without an argument, it removes the marks. */
  markRun(marks: RunMarks = { linked: [], ran: [], main: [] }): void {
    this.#view.dispatch({ effects: MARK_RUN.of(marks) });
  }

  focus(): void {
    this.#view.focus();
  }

  destroy(): void {
    this.#view.destroy();
  }

  #reportMove(): void {
    const view = this.#view;
    if (this.#path === undefined || this.#isPreviewing || !view.dom.isConnected) return;
    const { number: top } = view.state.doc.lineAt(view.lineBlockAtHeight(view.scrollDOM.scrollTop + 1).from);
    this.#host.onMove(this.#path, { cursor: view.state.selection.main.head, top });
  }

  #extensions(path: string, isReadOnly: boolean): Extension {
    const host = this.#host;
    const run = (): boolean => (host.onRun(), true);
    return [
      Prec.highest(keymap.of(['Mod-Enter', 'Ctrl-Enter', 'Mod-s'].map((key) => ({ key, run })))),
      basicSetup,
      runMarks((line) => host.onLine(path, line)),
      EditorState.readOnly.of(isReadOnly),
      EditorView.lineWrapping,
      EditorView.decorations.of(hangingIndents),
      // Ctrl and Cmd are taken by go-to-definition.
      EditorView.clickAddsSelectionRange.of(({ altKey }) => altKey),
      keymap.of([indentWithTab]),
      EditorView.domEventHandlers({ beforeinput: insertLines }),
      javascript({ typescript: true }),
      syntaxHighlighting(classHighlighter),
      EditorView.contentAttributes.of({ 'aria-label': path, tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, selectionSet, state, transactions }) => {
        if (transactions.some((one) => one.annotation(FROM_PAGE))) return;
        if (docChanged || selectionSet) this.#isPreviewing = false;
        if (docChanged) host.onChange(path, state.doc.toString());
        if (selectionSet) requestAnimationFrame(() => this.#reportMove());
      }),
      path.endsWith('.json') ? [] : typeScript(path, host, isReadOnly),
    ];
  }
}

/**
 * Dictation and a phone's clipboard insert several lines as typed text. If Chromium does that itself, CodeMirror loses
 * a line break elsewhere in a long file.
 */
function insertLines({ inputType, data }: InputEvent, view: EditorView): boolean {
  if (inputType !== 'insertText' || data?.includes('\n') !== true || view.state.readOnly) return false;
  view.dispatch(view.state.replaceSelection(data), { scrollIntoView: true, userEvent: 'input.paste' });
  return true;
}

/** Makes the rest of a wrapped line start below the line's own text, also after the marks of a comment. */
function hangingIndents({ state: { doc }, viewport }: EditorView): DecorationSet {
  const marks = [];
  for (let number = doc.lineAt(viewport.from).number; number <= doc.lineAt(viewport.to).number; number++) {
    const { from, to, text } = doc.line(number);
    const [, spaces = '', comment = '    '] = /^( *)(\/\/ |\/?\*+ )?/.exec(text) ?? [];
    const width = Math.min(spaces.length + comment.length, 24);
    const style = `text-indent: -${width}ch; border-left: ${width}ch solid transparent`;
    marks.push(Decoration.line({ attributes: { style } }).range(from));
    // The dashes after a heading are cut off at the edge instead.
    const [, dashes] = /^ *\/\/.* (-{8,})$/.exec(text) ?? [];
    if (dashes !== undefined) marks.push(Decoration.mark({ class: 'dashes' }).range(to - dashes.length, to));
  }
  return Decoration.set(marks);
}

/** Colours a sample of TypeScript. With an indent of 2, the sample is the inside of a class. */
export function highlight(code: HTMLElement): void {
  const before = code.dataset['indent'] === '2' ? 'class _ {' : '';
  const text = before + (code.textContent ?? '');
  const pieces: (Node | string)[] = [];
  highlightCode(
    text,
    typescriptLanguage.parser.parse(text),
    classHighlighter,
    (textContent, className) =>
      pieces.push(Object.assign(document.createElement('span'), { textContent, className })),
    () => pieces.push('\n'),
    before.length,
  );
  code.replaceChildren(...pieces);
}
