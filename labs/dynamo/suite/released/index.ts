/** Replaced tests. They run only by name, or for a class that an earlier release graded first. */
export { handoff, manyClients, register, removedWhileAway, whicheverServers } from './tests.ts';
