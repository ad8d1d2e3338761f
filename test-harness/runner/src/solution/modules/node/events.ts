/* `node:events`. As in Node, the default export is the class, and the other exports are its static members. */
import { argumentTypeError, checkArgumentType } from './errors.ts';
import {
  checkListenerLimit,
  emitterDefaults,
  errorMonitorEvent,
  EventEmitter,
  rejectionHandlerKey,
  type EventName,
  type Listener,
} from './event-emitter.ts';
import { addAbortListener, allEventsOf, nextEventOf, type EventSource } from './event-promises.ts';

/** An `EventTarget` never warns of a leak here, so its limit is only remembered. */
const eventTargetLimits = new WeakMap<EventTarget, number>();

function checkedEmitter(source: EventSource): EventEmitter {
  if (source instanceof EventTarget)
    throw new TypeError(
      "An EventTarget doesn't show its listeners here. Use an EventEmitter, or count them yourself.",
    );
  if (typeof source?.listeners !== 'function')
    throw argumentTypeError('emitter', 'an instance of EventEmitter or EventTarget', source);
  return source;
}

/** Lists an emitter's listeners of an event. */
function getEventListeners(source: EventSource, name: EventName): Listener[] {
  return checkedEmitter(source).listeners(name);
}

/** Counts an emitter's listeners of an event. */
function countEventListeners(source: EventSource, name: EventName): number {
  return checkedEmitter(source).listenerCount(name);
}

/** Returns how many listeners an event may have without a warning. */
function getMaxListeners(source: EventSource): number {
  if (!(source instanceof EventTarget)) return checkedEmitter(source).getMaxListeners();
  return eventTargetLimits.get(source) ?? ('aborted' in source ? 0 : emitterDefaults.maxListeners);
}

/** Sets the limit of these sources, or the default if there are none. */
function setMaxListeners(limit = emitterDefaults.maxListeners, ...sources: EventSource[]): void {
  checkListenerLimit('setMaxListeners', limit);
  if (sources.length === 0) emitterDefaults.maxListeners = limit;
  for (const source of sources) {
    if (source instanceof EventTarget) eventTargetLimits.set(source, limit);
    else checkedEmitter(source).setMaxListeners(limit);
  }
}

Object.assign(EventEmitter, {
  EventEmitter,
  addAbortListener,
  captureRejectionSymbol: rejectionHandlerKey,
  errorMonitor: errorMonitorEvent,
  getEventListeners,
  getMaxListeners,
  listenerCount: countEventListeners,
  on: allEventsOf,
  once: nextEventOf,
  setMaxListeners,
});

Object.defineProperties(EventEmitter, {
  captureRejections: {
    enumerable: true,
    get: () => emitterDefaults.captureRejections,
    set: (value: boolean) => {
      checkArgumentType('EventEmitter.captureRejections', value, 'boolean');
      emitterDefaults.captureRejections = value;
    },
  },
  defaultMaxListeners: {
    enumerable: true,
    get: () => emitterDefaults.maxListeners,
    set: (limit: number) => {
      checkListenerLimit('defaultMaxListeners', limit);
      emitterDefaults.maxListeners = limit;
    },
  },
});

// As in Node, the named exports keep the first values.
const { captureRejections, maxListeners: defaultMaxListeners } = emitterDefaults;

export {
  addAbortListener,
  allEventsOf as on,
  captureRejections,
  countEventListeners as listenerCount,
  defaultMaxListeners,
  errorMonitorEvent as errorMonitor,
  EventEmitter,
  // oxlint-disable-next-line import/no-default-export -- Node's module has one
  EventEmitter as default,
  getEventListeners,
  getMaxListeners,
  nextEventOf as once,
  rejectionHandlerKey as captureRejectionSymbol,
  setMaxListeners,
};
