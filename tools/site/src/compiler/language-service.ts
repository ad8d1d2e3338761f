import ts from 'typescript';
import { API_FOLDER, isOwnTestFile, type Files } from '@lockstep/handouts/files';
import { HARNESS_FOLDER, type Types } from '../formats.ts';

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
  /** The module to import the name from, if the file doesn't import it yet. */
  readonly source?: string;
}

/** A change to the text between two offsets. */
export interface Edit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Where a name is declared. */
export interface Definition {
  readonly path: string;
  readonly line: number;
}

/** The signature of the function whose arguments are being typed, split around the current parameter. */
export interface ParameterHelp {
  readonly before: string;
  readonly parameter: string;
  readonly after: string;
  readonly comment: string;
}

/** A position in the code. Each request includes all files, so the service never works on outdated text. */
export interface Place {
  readonly files: Files;
  readonly path: string;
  readonly offset: number;
}

const API = '@lockstep/api';
const PREFERENCES: ts.UserPreferences = {
  includeCompletionsForModuleExports: true,
  importModuleSpecifierEnding: 'js',
  quotePreference: 'single',
};
const FORMAT: ts.FormatCodeSettings = {
  ...ts.getDefaultFormatCodeSettings('\n'),
  indentSize: 2,
  semicolons: ts.SemicolonPreference.Insert,
};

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
        [
          ...Object.keys(this.#own).filter((path) => /\.m?ts$/.test(path)),
          `${API_FOLDER}/globals.d.ts`,
          `${API_FOLDER}/index.ts`,
        ].map((path) => `/${path}`),
      // Use the text itself as the version, so that the version changes exactly when the text does.
      getScriptVersion: (path) => read(path) ?? '',
      getScriptSnapshot: (path) => {
        const text = read(path);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => `/${API_FOLDER}/lib/language.d.ts`,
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
    return this.#entries(place).map(({ name, kind, sortText, source }) => ({
      name,
      kind,
      rank: Number.parseInt(sortText) || 0,
      ...(source === undefined ? {} : { source: moduleOf(source) }),
    }));
  }

  /** Returns the edits that import the completion called `name`. */
  imports(place: Place, name: string): Edit[] {
    const changes = this.#details(place, name)?.codeActions?.[0]?.changes ?? [];
    return changes
      .flatMap(({ textChanges }) => textChanges)
      .map(({ span: { start, length }, newText }) => ({
        from: start,
        to: start + length,
        insert: newText.replace(/(?<=from ')[^']*/, moduleOf),
      }));
  }

  /** Finds the declaration of the name at this position. */
  definition(place: Place): Definition | undefined {
    const [found] = this.#service.getDefinitionAtPosition(this.#open(place), place.offset) ?? [];
    const file = found && this.#service.getProgram()?.getSourceFile(found.fileName);
    if (found === undefined || file === undefined) return undefined;
    const { line } = file.getLineAndCharacterOfPosition(found.textSpan.start);
    return { path: found.fileName.slice(1), line: line + 1 };
  }

  /** Describes the call around this position. */
  parameters(place: Place): ParameterHelp | undefined {
    const help = this.#service.getSignatureHelpItems(this.#open(place), place.offset, {
      triggerReason: { kind: 'retrigger' },
    });
    const item = help?.items[help.selectedItemIndex];
    if (help === undefined || item === undefined) return undefined;
    const all = item.parameters.map(({ displayParts }) => plain(displayParts));
    const at = item.isVariadic ? Math.min(help.argumentIndex, all.length - 1) : help.argumentIndex;
    return {
      before:
        plain(item.prefixDisplayParts) +
        all
          .slice(0, at)
          .map((one) => `${one}, `)
          .join(''),
      parameter: all[at] ?? '',
      after:
        all
          .slice(at + 1)
          .map((one) => `, ${one}`)
          .join('') + plain(item.suffixDisplayParts),
      comment: prose(item.parameters[at]?.documentation) || prose(item.documentation),
    };
  }

  /** Describes the name at this position, or the completion called `name`. */
  explain(place: Place, name?: string): Explanation | undefined {
    const path = this.#open(place);
    const found =
      name === undefined
        ? this.#service.getQuickInfoAtPosition(path, place.offset)
        : this.#details(place, name);
    if (found === undefined) return undefined;
    const tags = (found.tags ?? []).map((tag) => `\n@${tag.name} ${plain(tag.text)}`);
    return {
      signature: plain(found.displayParts),
      comment: prose(found.documentation) + tags.join(''),
    };
  }

  #entries(place: Place): ts.CompletionEntry[] {
    const found = this.#service.getCompletionsAtPosition(this.#open(place), place.offset, PREFERENCES);
    // The API's files export some names that its index leaves out.
    const index = this.#service.getProgram()?.getSourceFile(`/${API_FOLDER}/index.ts`);
    const checker = this.#service.getProgram()?.getTypeChecker();
    const api = index && checker?.getSymbolAtLocation(index);
    return (found?.entries ?? []).filter(
      ({ name, source }) =>
        source === undefined ||
        (moduleOf(source) !== API &&
          !/^@lockstep\/(?!lab-.*\/test$)/.test(source) &&
          !source.includes(HARNESS_FOLDER)) ||
        (api !== undefined && checker?.tryGetMemberInModuleExports(name, api) !== undefined),
    );
  }

  #details(place: Place, name: string): ts.CompletionEntryDetails | undefined {
    const { source, data } = this.#entries(place).find((entry) => entry.name === name) ?? {};
    const path = this.#open(place);
    return this.#service.getCompletionEntryDetails(
      path,
      place.offset,
      name,
      FORMAT,
      source,
      PREFERENCES,
      data,
    );
  }

  #open({ files, path }: Place): string {
    // Tests bring in the whole harness, so they're left out while the student edits anything else.
    this.#own = Object.fromEntries(
      Object.entries(files).filter(([one]) => one === path || !isOwnTestFile(one)),
    );
    return `/${path}`;
  }
}

/** A submission may import the API only by its name. */
function moduleOf(source: string): string {
  return source.includes(API_FOLDER) ? API : source;
}

/** Joins the lines of each paragraph. */
function prose(parts: readonly ts.SymbolDisplayPart[] = []): string {
  return plain(parts).replace(/(?<!\n)\n(?![\n-])/g, ' ');
}

function plain(parts: readonly ts.SymbolDisplayPart[] = []): string {
  return parts.map(({ kind, text }) => (kind === 'link' ? '' : text)).join('');
}
