/** Draws a lab's picture and a failure's report. A run's page and the site both use them. */
export { Diagram, type Controls } from './diagram.tsx';
export { classOfInFlightMessage, Packet, type InFlightMessage } from './flights.tsx';
export { PrintedLines } from '../prints.tsx';
export { Report } from '../report.tsx';
export { FilmIndex, type FilmFrame } from './film-index.ts';
export { isSecondClick } from './shapes.tsx';
export { Table } from './table.tsx';
