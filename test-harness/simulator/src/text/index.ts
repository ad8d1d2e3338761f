// Text helpers. They are separate so that a command can print a line without loading the simulator.
export { firstSentence } from './first-sentence.ts';
export { shapeOfJson } from './json-shape.ts';
export { junitXml, type JUnitCase } from './junit.ts';
export {
  displayWidth,
  fit,
  markup,
  textShape,
  visibleLines,
  visibleText,
  wrap,
} from '../trace/visible-text.ts';

/** Formats a virtual time for display. */
export function formatMs(ms: number): string {
  return ms < 10_000 ? `${ms.toFixed(1)} ms` : `${(ms / 1000).toFixed(3)} s`;
}
