import type { Told } from '@lockstep/simulator/failure';
import type { PhraseOfText, Role, StateChange, TraceEvent, WhyStep } from '@lockstep/simulator/trace';

/** The data of the page of one run. */
export interface RunView {
  readonly lab: string;
  readonly test: { readonly id: string; readonly title: string; readonly about: string };
  readonly seed: string;
  /** Name of the code that ran. */
  readonly implementation: string;
  /** Absent for a run that passed. */
  readonly failure?: FailureView;
  /** All nodes, in the order of their lanes. */
  readonly nodes: readonly string[];
  readonly trace: readonly TraceEvent[];
  readonly states: readonly StateChange[];
  /** The texts of the run as data. */
  readonly phrases?: readonly PhraseOfText[];
  /** The role behind each text that a `/role` state has. */
  readonly roles?: Readonly<Record<string, Role>>;
  /** The events that led to the failure. */
  readonly why: readonly WhyStep[];
  /** The next things to do, with the command for each. */
  readonly commands: readonly { readonly name: string; readonly command: string }[];
  /** Pages and files beside this page. */
  readonly links?: readonly { readonly text: string; readonly href: string }[];
  /** The language of the page; absent: English. */
  readonly language?: PageLanguage;
  /** Sentences about the recording itself: that its beginning is left out, for one. */
  readonly notes: readonly string[];
}

/** A language for the page. */
export interface PageLanguage {
  /** As HTML has it: `zh-CN`. */
  readonly tag: string;
  /** The page's own texts and those of the run, by the English ones. */
  readonly words: Readonly<Record<string, string>>;
}

/** The broken property, and where it was seen. */
export interface FailureView extends Told {
  readonly headline: string;
  /** Absent when the process died: then no time is known. */
  readonly atMs?: number;
  readonly node?: string;
  /** What had gone wrong before the violation. The page shows it first. */
  readonly earlier?: readonly Told[];
  /** Further sentences that help to understand it. */
  readonly hints: readonly Told[];
  readonly stack?: string;
}
