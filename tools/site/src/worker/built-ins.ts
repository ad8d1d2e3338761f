/* Makes a worker's built-ins behave like those that a solution has in the terminal. */
import '../polyfills.ts';
import 'core-js/modules/es.data-view.get-float16.js';
import 'core-js/modules/es.data-view.set-float16.js';
import 'core-js/modules/es.iterator.concat.js';
import 'core-js/modules/es.json.is-raw-json.js';
import 'core-js/modules/es.json.parse.js';
import 'core-js/modules/es.json.raw-json.js';
import 'core-js/modules/es.json.stringify.js';
import 'core-js/modules/es.math.f16round.js';
import 'core-js/modules/es.set.difference.v2.js';
import 'core-js/modules/es.set.intersection.v2.js';
import 'core-js/modules/es.set.is-disjoint-from.v2.js';
import 'core-js/modules/es.set.is-subset-of.v2.js';
import 'core-js/modules/es.set.is-superset-of.v2.js';
import 'core-js/modules/es.set.symmetric-difference.v2.js';
import 'core-js/modules/es.set.union.v2.js';
import './sort.ts';
import './utc.ts';
import { fromAsync, SimAsyncDisposableStack } from '@lockstep/simulator/browser';

// The browser's own versions would use its job queue.
Object.defineProperty(Array, 'fromAsync', { value: fromAsync, writable: true });
Object.assign(globalThis, { AsyncDisposableStack: SimAsyncDisposableStack });
