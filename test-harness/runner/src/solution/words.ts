import { sentences } from '@lockstep/sentences';

/** Why a name isn't available in a solution, and what to use instead. */
export const REFUSALS = sentences('refused', {
  buffer: [
    "`{name}` isn't available in a solution, because it reaches Node's own memory. ",
    'Use a `Uint8Array`, with `toHex`, `toBase64`, `TextEncoder` and `TextDecoder`',
  ],
  process: [
    "`{name}` isn't available in a solution, because a run must not depend on the machine. ",
    "Use a constant for a setting, and the node's `host` for everything else",
  ],
  commonjs:
    "`{name}` isn't available in a solution, because all source files are ES modules. Use `import` and `export`",
  global: "`{name}` isn't available in a solution, because browsers lack it. Use `globalThis`",
  network: [
    "`{name}` isn't available in a solution, because nodes communicate only over the simulated network. ",
    'Use `host.peer` and `host.serve`',
  ],
  storage:
    "`{name}` isn't available in a solution, because it would bypass the simulated disk. Use `host.disk`",
  url: [
    "`{name}` isn't available in a solution, because Node and browsers parse addresses differently. ",
    "Use a node's id, or `encodeURIComponent`",
  ],
  streams: [
    "`{name}` isn't available in a solution, because Node and browsers schedule streams differently. ",
    'Use an async generator, or `on` from `node:events`',
  ],
  cryptography: [
    "`{name}` isn't available in a solution, because it works on real threads, in real time. ",
    'Write a hash function such as FNV-1a, or use `crypto.randomUUID`',
  ],
  profiling: [
    "`{name}` isn't available in a solution, because it measures the real machine. ",
    "Use `performance.now` or `console.time`, which follow the node's clock",
  ],
  console: [
    "`{name}` isn't available in a solution, because a node has no output streams or inspector. ",
    "Use `console.log`, which writes to the run's timeline",
  ],
  timer: [
    "`{name}` isn't available in a solution, because a timer is a number, as in browsers. ",
    'To restart a timer, clear it and set a new one. No timer needs `unref`',
  ],
  temporal: [
    "`{name}` isn't available in a solution, because its calendars and time zones differ between machines. ",
    'Use `host.clock.now()` or `Date`',
  ],
  locale: [
    "`{name}` isn't available in a solution, because locale data differs between machines. ",
    'Use `toFixed`, `padStart` or `localeCompare`, which ignores the locale',
  ],
  collector: [
    "`{name}` isn't available in a solution, because the garbage collector's timing varies. ",
    'Hold the value itself, or use a `WeakMap`',
  ],
  threads: [
    "`{name}` isn't available in a solution, because a node has one thread and shares no memory. ",
    'Use ordinary variables: nothing interrupts code between two awaits',
  ],
  floats: [
    "`{name}` isn't available in a solution, because it shows the bits of NaN, which no seed repeats. ",
    'Use an array or a `DataView`',
  ],
  evaluation: [
    "`{name}` isn't available in a solution, because the sandbox can't watch code that is created at run time. ",
    'Write a function in your source',
  ],
  matches: [
    "`{name}` isn't available in a solution, because nodes could share state through it. ",
    'Use the result of `exec` or `match`, or create a new `RegExp`',
  ],
  callers: [
    "`{name}` isn't available in a solution, because modules run in strict mode. ",
    'Use a rest parameter, or pass the caller as an argument',
  ],
  prototype: [
    "`{name}` isn't available in a solution, because a map of user data may have that key. ",
    'Use `Object.getPrototypeOf`',
  ],
});

/** The id of a refusal's sentence. */
export type Reason = Parameters<typeof REFUSALS.say>[0];
