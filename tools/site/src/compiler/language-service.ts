import ts from 'typescript';
import { API_FOLDER, type Files, type Types } from '../formats.ts';

/** An error in a file, between two offsets. */
export interface Problem {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

/** The declaration of a name, and its comment. */
export interface Explanation {
  readonly signature: string;
  readonly comment: string;
}

/** A completion for the name at the cursor. The most likely ones have `rank` 0. */
export interface Completion {
  readonly name: string;
  readonly kind: string;
  readonly rank: number;
}

/** A position in the code. Each request includes all files, so the service never works on outdated text. */
export interface Place {
  readonly files: Files;
  readonly path: string;
  readonly offset: number;
}

/** TypeScript's language service over files in memory. */
export class LanguageService {
  readonly #service: ts.LanguageService;
  #own: Files = {};

  constructor({ options: json, files: given }: Types) {
    const { options } = ts.convertCompilerOptionsFromJson(json, '/');
    const read = (path: string): string | undefined =>
      [given, this.#own].find((files) => Object.hasOwn(files, path.slice(1)))?.[path.slice(1)];
    this.#service = ts.createLanguageService({
      getCompilationSettings: () => options,
      getScriptFileNames: () =>
        [...Object.keys(this.#own).filter((path) => /\.m?ts$/.test(path)), `${API_FOLDER}/globals.d.ts`].map(
          (path) => `/${path}`,
        ),
      // Use the text itself as the version, so that the version changes exactly when the text does.
      getScriptVersion: (path) => read(path) ?? '',
      getScriptSnapshot: (path) => {
        const text = read(path);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => '/lib/lib.es2023.d.ts',
      useCaseSensitiveFileNames: () => true,
      fileExists: (path) => read(path) !== undefined,
      readFile: read,
    });
  }

  problems(place: Place): Problem[] {
    const path = this.#open(place);
    const syntax = this.#service.getSyntacticDiagnostics(path);
    return (syntax.length > 0 ? syntax : this.#service.getSemanticDiagnostics(path)).map(
      ({ start = 0, length = 0, messageText }) => ({
        from: start,
        to: start + length,
        message: ts.flattenDiagnosticMessageText(messageText, '\n'),
      }),
    );
  }

  completions(place: Place): Completion[] {
    const entries =
      this.#service.getCompletionsAtPosition(this.#open(place), place.offset, {})?.entries ?? [];
    return entries.map(({ name, kind, sortText }) => ({ name, kind, rank: Number.parseInt(sortText) || 0 }));
  }

  /** Describes the name at this position, or the completion called `name`. */
  explain(place: Place, name?: string): Explanation | undefined {
    const path = this.#open(place);
    const found =
      name === undefined
        ? this.#service.getQuickInfoAtPosition(path, place.offset)
        : this.#service.getCompletionEntryDetails(path, place.offset, name, {}, undefined, {}, undefined);
    if (found === undefined) return undefined;
    const tags = (found.tags ?? []).map((tag) => `\n@${tag.name} ${plain(tag.text)}`);
    return {
      signature: plain(found.displayParts),
      comment: plain(found.documentation).replace(/(?<!\n)\n(?![\n-])/g, ' ') + tags.join(''),
    };
  }

  #open({ files, path }: Place): string {
    this.#own = files;
    return `/${path}`;
  }
}

function plain(parts: readonly ts.SymbolDisplayPart[] = []): string {
  return parts.map(({ kind, text }) => (kind === 'link' ? '' : text)).join('');
}
