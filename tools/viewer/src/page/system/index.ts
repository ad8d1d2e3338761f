/** Draws a lab's picture and a failure's report. A run's page and the site both use them. */
export { classOfFlight, Diagram, Packet, type Controls, type Flight } from './diagram.tsx';
export { Report } from '../report.tsx';
export { Reel, type Still } from './reel.ts';
export { Table } from './table.tsx';
