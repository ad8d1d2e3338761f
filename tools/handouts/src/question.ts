/* A central step asks a question before it gives the answer. These steps form the path after the short course. */

/** The paragraph with the question, in either language. It ends at a blank line or at a fold. */
const QUESTION = /^\*\*(?:Question:|想一想：)\*\*\s*([^]*?)(?=\n\s*\n|<details|$(?![^]))/m;

/** Returns the question in a step's Markdown, on one line, if it asks one. */
export function questionIn(step: string): string | undefined {
  return QUESTION.exec(step)?.[1]?.trim().replace(/\s+/g, ' ');
}
