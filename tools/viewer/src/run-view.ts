import type { FailureReport, ReportInput, StoredSentence } from '@lockstep/simulator/failure';
import type { Film } from '@lockstep/simulator/picture';
import type {
  PhraseOfText,
  Prints,
  Role,
  SourceLines,
  StateChange,
  TraceEvent,
  WhyStep,
} from '@lockstep/simulator/trace';

/** The data for one run's page. */
export interface RunView {
  readonly lab: string;
  readonly test: { readonly id: string; readonly title: string; readonly about: string };
  readonly seed: string;
  /** The choices that don't follow from the seed, among them the "what if" changes. */
  readonly overrides?: Readonly<Record<string, number>> | undefined;
  /** Two runs with the same hash have the same events. Empty if the run killed its process. */
  readonly traceHash?: string | undefined;
  /** The name of the code that ran. */
  readonly implementation: string;
  /** Absent if the run passed. */
  readonly failure?: FailureView;
  /** All nodes, in the order of their lanes. */
  readonly nodes: readonly string[];
  readonly trace: readonly TraceEvent[];
  readonly states: readonly StateChange[];
  /** The phrases of the run's texts, for translation. */
  readonly phrases?: readonly PhraseOfText[];
  /** Maps the text of each `/role` state to its role. */
  readonly roles?: Readonly<Record<string, Role>>;
  /** The student's code behind the events. */
  readonly lines?: SourceLines;
  /** The lab's pictures. Absent if none were recorded. */
  readonly film?: Film;
  /** The ids of the lower layers, which are also the scopes of their messages. */
  readonly layers?: readonly string[];
  /** The events that led to the failure. */
  readonly why: readonly WhyStep[];
  /** Suggested next steps, each with its command. */
  readonly commands: readonly { readonly name: string; readonly command: string }[];
  /** Links to related pages and files. */
  readonly links?: readonly { readonly text: string; readonly href: string }[];
  /** The page's language. Default: English. */
  readonly language?: PageLanguage;
  /** Notes about the recording itself, for example that its beginning was dropped. */
  readonly notes: readonly string[];
}

/** A page's language. */
export interface PageLanguage {
  /** The HTML language tag, such as `zh-CN`. */
  readonly tag: string;
  /** Maps the English texts of the page and the run to their translations. */
  readonly words: Readonly<Record<string, string>>;
}

/** A failure in English or in the page's language, and the data from which to word it in another language. */
export interface LocalizedFailure {
  readonly report: FailureReport;
  readonly reported: ReportInput;
}

/** The violated property, and where the violation was detected. */
export interface FailureView extends StoredSentence, LocalizedFailure {
  readonly headline: string;
  readonly prints?: Prints;
  /** Absent if the process died, because then the time is unknown. */
  readonly atMs?: number;
  readonly node?: string;
  /** The sequence number of the event that decided the failure, if that isn't the violation. */
  readonly event?: number;
  /** The first thing that went wrong, unless that is the violation itself. */
  readonly mistake?: StoredSentence & {
    readonly headline: string;
    readonly atMs: number;
    readonly node?: string | undefined;
  };
  /** If the code was slow or stuck: the id of the line of its longest wait. */
  readonly waitLine?: number;
}
