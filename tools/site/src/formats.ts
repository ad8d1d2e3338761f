import type { AssignmentSummary } from '@lockstep/handouts/course';
import type { Files } from '@lockstep/handouts/files';
import type { PlannedStep } from '@lockstep/handouts/progress';
import type { CourseTerms } from '@lockstep/runner';
import type { CountedCode } from '@lockstep/runner/instrument';
import type { FailureReport } from '@lockstep/simulator/failure';
import type { BoundResult, Verdict } from '@lockstep/simulator/suite';
import type { LineTable, PhraseOfText } from '@lockstep/simulator/trace';
import type { RunView, LocalizedFailure } from '@lockstep/viewer/run-view';
import type { Script, PlaygroundRun } from './playground/take.ts';

/* The formats of the site's data files, and of the messages between its page, frames and workers. */

/** A CommonJS module without async functions. */
export interface Module {
  readonly js: string;
  /** The source map from `js` to `counted.js`, as JSON. References have neither. */
  readonly map?: string;
  /** The module before its async functions were compiled away. */
  readonly counted?: CountedCode & {
    /** The source map of the text without its inserted calls, as JSON. */
    readonly map: string;
    /** Set if the module reports its lines; see `instrumentLines`. */
    readonly enterName?: string;
  };
  /** Maps each import to the path of its module, except for the API. */
  readonly imports?: Readonly<Record<string, string>>;
}

/** An implementation, compiled. */
export interface Code {
  readonly name: string;
  readonly entry: string;
  readonly modules: Readonly<Record<string, Module>>;
  /** A student's sources. References have none. */
  readonly files?: Files;
  /** Set if the modules report their lines. */
  readonly lines?: LineTable;
}

/** All code that a lab's runs need. */
export interface Stack {
  readonly implementation: Code;
  /** The implementations of the lower layers, keyed by lab. */
  readonly layers: Readonly<Record<string, Code>>;
  /** Why the student's other layers don't compile, keyed by lab. That stops only the tests that use them. */
  readonly brokenLayers?: Readonly<Record<string, string>>;
  /** The references for the layers that the student wrote, if the site includes them. */
  readonly references: Readonly<Record<string, Code>>;
  /** The student's own tests, or the reason why they don't compile. That mustn't stop the lab's tests. */
  readonly tests?: Code | string;
}

/** One run of a lab. */
export interface RequestedRun {
  readonly test: string;
  readonly seed: string;
  readonly overrides?: Readonly<Record<string, number>> | undefined;
  readonly plan?: unknown;
  /** Plays this script in the playground. `test` is then only a name for messages. */
  readonly script?: Script;
  /** How the run ended before. A long failure is recorded thinly. */
  readonly known?: Pick<Outcome, 'events' | 'verdict'>;
}

/** The outcome of a run. */
export interface Outcome {
  readonly verdict: Verdict;
  /** The failure in a few words. */
  readonly headline?: string;
  /** The failure in words. Without a recording, it has no evidence. */
  readonly failure?: LocalizedFailure;
  readonly traceHash: string;
  /** The run's length, if it failed. */
  readonly events?: number;
  /** The situations that this run should have reached but didn't. */
  readonly unreached: readonly string[];
  /** The values that the test measured, with their limits. */
  readonly bounds?: readonly BoundResult[];
  /** True if the code hung or ran out of memory. The worker can't be used again. */
  readonly isFatal?: true;
  /** The recording, if it was asked for. */
  readonly view?: RunView;
  /** What the playground draws, if the run had a script. */
  readonly take?: PlaygroundRun;
}

/** A lab's entry in the list on the home page, with all that its progress depends on. */
export interface LabSummary {
  readonly id: string;
  readonly title: string;
  readonly entry: string;
  readonly layers: readonly string[];
  /** The labs that the course assigns in place of lower layers. */
  readonly standIns?: Readonly<Record<string, string>> | undefined;
  /** The course grades the lab on the student's own lower layers. */
  readonly isGradedOnOwn?: boolean;
  /** The steps of the handout, in order. */
  readonly steps: readonly StepSummary[];
  readonly course?: CourseTerms | undefined;
  /** The handout's estimate. */
  readonly hours?: number;
  /** The ids of the labs to do first. */
  readonly prerequisites?: readonly string[];
  /** True for an alternative to one of the course's numbered labs. */
  readonly isOptional?: boolean;
  readonly assignments?: readonly AssignmentSummary[] | undefined;
  readonly questions?: readonly Question[];
  /** True if the course has this lab only because another runs on it. */
  readonly isOnlyLayer?: true;
}

/** A step that asks a question. */
export interface Question {
  readonly step: string;
  readonly title: string;
  /** The question, without its hints or answer. */
  readonly html: string;
  /** True if the site has our solution to the steps before it. */
  readonly canStart: boolean;
}

/** A stop of the short course: one step of a lab, on our code. */
export interface CourseStop {
  readonly lab: string;
  readonly step: string;
  readonly title: string;
}

/** The name of a stop's content and of its saved work. */
export function stopId(lab: string): string {
  return `short-${lab}`;
}

/** The name of a question's saved work. */
export function questionId(lab: string, step: string): string {
  return `question-${lab}-${step}`;
}

/** A step of a handout. The front page loads those of all labs, so each test is named only once. */
export interface StepSummary extends Omit<PlannedStep, 'tests'> {
  /** The exact points, by test id. */
  readonly tests: Readonly<Record<string, number>>;
}

/** The texts that every page needs, in one language. */
export interface Catalogue {
  readonly labs: readonly LabSummary[];
  readonly demos: readonly ShownRun[];
  readonly stops?: readonly CourseStop[];
  /** The page's translated texts, keyed by the English text. See also {@link PLAYGROUND_WORDS_ASSET}. */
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
  readonly runs: readonly RequestedRun[];
  /** A demo's name, which is the last piece of its address. */
  readonly name?: string;
  readonly title?: string;
  /** Paragraphs that explain it. */
  readonly story?: readonly string[];
}

/** Code from a handout that takes the place of some of the starter's code. */
export interface Paste {
  readonly path: string;
  readonly code: string;
  /** Whole lines of the starter. The code replaces the first text, and the others are deleted. */
  readonly replaces: readonly string[];
}

/** The action of a button in a document. */
export type Action = { readonly show: ShownRun } | { readonly part: string } | { readonly paste: Paste };

/** The course page, or a page of a handout. A button's `data-action` is its index in `actions`. */
export interface Document {
  readonly html: string;
  readonly actions: readonly Action[];
}

/** A test, as the page lists it. */
export interface TestSummary {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly points: number;
  /** The situations that a correct design may never reach. */
  readonly avoidable: readonly string[];
  /** True if the test draws its faults and workload from the seed. */
  readonly general?: boolean | undefined;
  /** True if a failed `expect` is a safety violation. */
  readonly safety?: true;
}

/** A part of a lab. */
export interface Part {
  readonly id: string;
  readonly title: string;
  readonly tests: readonly TestSummary[];
}

/** What a page adds if it's a step. */
export interface PageStep extends PlannedStep {
  /** The exact sum for its tests. */
  readonly points: number;
  /** The HTML that introduces the step's part. */
  readonly preface: string;
  /** The HTML of the step's question, without links or buttons. The step's own text has it too. */
  readonly question?: string | undefined;
  /** The HTML of our answer to the step's question. The step's own text has it too, in a fold. */
  readonly design?: string | undefined;
  /** HTML that appears once the step has passed. */
  readonly whenDone?: string | undefined;
  readonly hasHints: boolean;
  /** The functions at which the editor may open, best first. `nth` counts among a file's functions of that name. */
  readonly opensAt?:
    | readonly { readonly path: string; readonly name: string; readonly nth: number }[]
    | undefined;
}

/** One page of a handout: a step, or a section without steps. */
export interface HandoutPage extends Document {
  /** The last piece of the page's address. It's the same in all languages. */
  readonly id: string;
  readonly title: string;
  /** The anchors of the handout's headings that lead to this page. */
  readonly anchors: readonly string[];
  readonly step?: PageStep;
}

/** The content of a lab's page, in one language. */
export interface LabContent {
  /** The translated titles and explanations of the steps' mistakes, keyed by the English. */
  readonly mistakeTexts?: Readonly<Record<string, string>>;
  /** The pages in the handout's order. Those after the last step are for reference. */
  readonly pages: readonly HandoutPage[];
  readonly parts: readonly Part[];
  readonly starter: Files;
  /** The source files that the handout links to, in {@link LINKED_FOLDER}. */
  readonly linked: Files;
  /** The ids of the steps whose worked solution the site has. */
  readonly solved?: readonly string[];
  readonly course?: CourseTerms | undefined;
  /** Set if this is only one step: the lab's stop, or a question. `starter` is then our code before that step. */
  readonly stop?: CourseStop;
  /** True if that step is on the path of questions, and not in the short course. */
  readonly isQuestion?: true;
  /** The steps that a stop's `starter` solves, and that its own step builds on. */
  readonly given?: readonly EarlierStep[];
}

/** A step that a later one builds on. */
export interface EarlierStep {
  readonly id: string;
  readonly tests: readonly TestSummary[];
}

/** The settings and declarations that the compiler needs in addition to a student's files. */
export interface Types {
  /** As in the `tsconfig.json` of a work folder. */
  readonly options: object;
  /** TypeScript's built-in declarations in `/lib`, and the sources of `@lockstep/api` in `API_FOLDER`. */
  readonly files: Files;
}

/** The folder with the sources behind the types of a student's own tests. */
export const HARNESS_FOLDER = '.lockstep-tests';

/** The simulator's `OWN_PART`. The page has its own copy, because importing the simulator would make it much larger. */
export const OWN_TESTS = 'T';

/** The folder in which the editor shows the files that a handout links to. */
export const LINKED_FOLDER = '.handout';

/** The folder in which the editor shows the reference. */
export const SOLUTION_FOLDER = '.solution';

/** The name of the asset with the sources of the modules that a solution may import. */
export const MODULES_ASSET = 'modules.json';

/** The name of a language's asset with the translations for playgrounds, which the front page doesn't need. */
export const PLAYGROUND_WORDS_ASSET = 'playground-words.json';

/** The name of both the demo and the challenge of Raft that the front page plays. */
export const FAMOUS_FAILURE = 'two-leaders';

/** An anchor of the page with a lab's limits, whatever its title. */
export const LIMITS_ANCHOR = 'limits-page';

/** The name of the asset with a lab's mistakes, the sources of its reference, or its worked steps. */
export function helpAsset(kind: 'mistakes' | 'solution' | 'steps', lab: string): string {
  return `${kind}-${lab}.json`;
}

/** The name of the asset that holds a lab's reference, with or without a bug. */
export function referenceAsset(lab: string, bug?: string): string {
  return bug === undefined ? `reference-${lab}.json` : `bug-${lab}-${bug}.json`;
}

/** Translates the harness's messages about a run. */
export interface RunTranslator {
  view(view: RunView): RunView;
  report(failure: LocalizedFailure): FailureReport;
  text(text: string): string;
  /** Returns the translations of these texts, keyed by the English. */
  words(phrases: readonly PhraseOfText[]): Record<string, string>;
}
