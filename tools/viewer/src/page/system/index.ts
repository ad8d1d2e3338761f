/** Draws a lab's picture and a failure's report. A run's page and the site both use them. */
export { Diagram, type Controls } from './diagram.tsx';
export { classOfFlight, Packet, type Flight } from './flights.tsx';
export { PrintedLines } from '../prints.tsx';
export { Report } from '../report.tsx';
export { Reel, type Still } from './reel.ts';
export { isSecondClick } from './shapes.tsx';
export { Table } from './table.tsx';
