import type { CountedCode } from '@lockstep/runner/instrument';
import type { Verdict } from '@lockstep/simulator/suite';
import type { RunView } from '@lockstep/viewer/run-view';

export { LOOP_CHECK } from './released/loop-check.ts';

/* The formats of the site's data files, and of the messages between its page, frames and workers. */

/** Source files by path. */
export type Files = Readonly<Record<string, string>>;

/** A CommonJS module without async functions. */
export interface Module {
  readonly js: string;
  /** The source map from `js` to `counted.js`, as JSON. References have neither. */
  readonly map?: string;
  /** The module before its async functions were compiled away. */
  readonly counted?: CountedCode & {
    /** The source map of the text without its inserted calls, as JSON. */
    readonly map: string;
  };
  /** Maps each relative import to the path of its module. */
  readonly imports?: Readonly<Record<string, string>>;
}

/** An implementation, compiled. */
export interface Code {
  readonly name: string;
  readonly entry: string;
  readonly modules: Readonly<Record<string, Module>>;
}

/** All code that a lab's runs need. */
export interface Stack {
  readonly implementation: Code;
  /** The implementations of the lower layers, keyed by lab. */
  readonly layers: Readonly<Record<string, Code>>;
  /** The references for the layers that the student wrote, if the site includes them. */
  readonly references: Readonly<Record<string, Code>>;
}

/** One run of a lab. */
export interface AskedRun {
  readonly test: string;
  readonly seed: string;
  readonly overrides?: Readonly<Record<string, number>> | undefined;
  readonly plan?: unknown;
}

/** The outcome of a run. */
export interface Outcome {
  readonly verdict: Verdict;
  /** The failure in a few words. */
  readonly headline?: string;
  readonly traceHash: string;
  /** The situations that this run should have reached but didn't. */
  readonly unreached: readonly string[];
  /** True if the code hung or ran out of memory. The worker can't be used again. */
  readonly isFatal?: true;
  /** The recording, if it was asked for. */
  readonly view?: RunView;
}

/** A lab's entry in the list on the home page. */
export interface LabSummary {
  readonly id: string;
  readonly title: string;
  readonly entry: string;
  readonly layers: readonly string[];
  /** The steps of the handout, in order. */
  readonly steps?: readonly StepSummary[];
}

/** A step of a handout, with the points of its tests. */
export interface StepSummary {
  /** The step's number in the handout, such as `7`. The first steps are `0.1` and `0.2`. */
  readonly id: string;
  readonly part: string;
  readonly points: number;
}

/** The texts that every page needs, in one language. */
export interface Catalogue {
  readonly labs: readonly LabSummary[];
  readonly demos: readonly ShownRun[];
  /** The page's translated texts, keyed by the English text. */
  readonly words: Readonly<Record<string, string>>;
}

/**
 * A run of a reference implementation that a document links to. The site shows the first of `runs` that fails, or the
 * first one if all pass.
 */
export interface ShownRun {
  readonly lab: string;
  /** The id of a bug in the lab's catalogue. */
  readonly bug?: string;
  readonly runs: readonly AskedRun[];
  readonly title?: string;
  /** Paragraphs that explain it. */
  readonly story?: readonly string[];
}

/** The action of a button next to a command. */
export type Action = { readonly show: ShownRun } | { readonly part: string };

/** A handout or the course page. A button's `data-action` is its index in `actions`. */
export interface Document {
  readonly html: string;
  readonly actions: readonly Action[];
}

/** A part of a lab. */
export interface Part {
  readonly id: string;
  readonly title: string;
  readonly tests: readonly { readonly id: string; readonly title: string; readonly about: string }[];
}

/** The content of a lab's page, in one language. */
export interface LabContent {
  readonly handout: Document;
  readonly parts: readonly Part[];
  readonly starter: Files;
}

/** The settings and declarations that the compiler needs in addition to a student's files. */
export interface Types {
  /** As in the `tsconfig.json` of a work folder. */
  readonly options: object;
  /** TypeScript's built-in declarations in `/lib`, and the sources of `@lockstep/api` in {@link API_FOLDER}. */
  readonly files: Files;
}

/** The folder with the contracts, next to a student's files. It has the same name in a work folder. */
export const API_FOLDER = '.lockstep-api';

/** The name of the asset that holds a lab's reference, with or without a bug. */
export function referenceAsset(lab: string, bug?: string): string {
  return bug === undefined ? `reference-${lab}.json` : `bug-${lab}-${bug}.json`;
}

/** Translates the harness's messages about a run. */
export interface RunTranslator {
  view(view: RunView): RunView;
  verdict(verdict: Extract<Verdict, { status: 'fail' }>): string;
  text(text: string): string;
}
