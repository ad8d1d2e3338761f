/** Draws a lab's picture. A run's page and the site's playground both use it. */
export { classOfFlight, Diagram, Packet, type Controls, type Flight } from './diagram.tsx';
export { Reel, type Still } from './reel.ts';
export { Table } from './table.tsx';
