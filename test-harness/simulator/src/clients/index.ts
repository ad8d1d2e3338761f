/** Client machines, and clerks that record the history of their operations. */
export { ClientMachine } from './client-machine.ts';
export type { Task } from './client-machine.ts';
export { ClientTasks } from './client-tasks.ts';
export type { Begun } from './client-tasks.ts';
export { readEntry, readVersion, RecordedClerk } from './recorded-clerk.ts';
export { historyEventOf, machineOf, Recorder } from './recorder.ts';
export type { OperationCalled, OperationReturned } from './recorder.ts';
export { ScriptClerk, type ClerkOptions } from './script-clerk.ts';
