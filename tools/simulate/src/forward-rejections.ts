import type { EventEmitter } from 'node:events';
import { runInThisContext } from 'node:vm';

const EVENTS = ['unhandledRejection', 'rejectionHandled'];
const realProcess: EventEmitter = runInThisContext('process');

/** Jest gives tests a copy of `process` that gets no events. Sends rejections only to that copy while `body` runs. */
export function forwardingRejections(body: () => void): void {
  const copy: EventEmitter = process;
  if (copy === realProcess) return body();
  const saved = EVENTS.map((name) => [name, realProcess.rawListeners(name)] as const);
  for (const name of EVENTS)
    realProcess.removeAllListeners(name).on(name, (...args) => copy.emit(name, ...args));
  try {
    body();
  } finally {
    for (const [name, listeners] of saved) {
      realProcess.removeAllListeners(name);
      for (const listener of listeners) realProcess.on(name, listener as () => void);
    }
  }
}
