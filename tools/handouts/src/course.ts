/* What the terminal and the site both show of a course. */

/** The name of the document that lists the steps' questions, and the first piece of that list's address. */
export const QUESTIONS = 'questions';

/** The name of the short course's document, and the first piece of its addresses. */
export const SHORT_COURSE = 'short-course';

/** The anchor of the section in which a reference's README argues that it's correct. */
export const ARGUMENT_ANCHOR = 'why-its-correct';

/** An assignment that a course has released. */
export interface AssignmentSummary {
  readonly name: string;
  readonly parts: readonly string[];
  readonly points: string;
  readonly due: string;
}

/** A step's mistake, or a bug from a lab's catalogue, without its patch. */
export interface Mistake {
  readonly title: string;
  readonly why: string;
  /** The step that warns of it. A bug from the catalogue has none. */
  readonly step?: string;
  /** The test that catches it most reliably. */
  readonly test: string;
}
