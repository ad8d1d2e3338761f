/** Replaced tests. They run only by name, or for a class that an earlier release graded first. */
export { faults } from './faults.ts';
export { leases } from './leases.ts';
export { oneServer } from './one-server.ts';
export { storms } from './storms.ts';
export { visiting } from './visitors.ts';
