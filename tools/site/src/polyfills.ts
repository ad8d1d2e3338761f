/*
 * Adds the built-ins of Node 26 that Safari 18, Firefox 140 or Chrome 130 lacks. Each program that starts in a new
 * realm imports this module first. A module of core-js keeps the browser's own version unless that has a known bug.
 */
import '@lockstep/viewer/page/polyfills';
import 'core-js/modules/es.symbol.async-dispose.js';
import 'core-js/modules/es.symbol.dispose.js';
import 'core-js/modules/es.suppressed-error.constructor.js';
import 'core-js/modules/es.disposable-stack.constructor.js';
import 'core-js/modules/es.iterator.dispose.js';
import 'core-js/modules/es.error.is-error.js';
import 'core-js/modules/es.regexp.escape.js';
import 'core-js/modules/es.uint8-array.from-base64.js';
import 'core-js/modules/es.uint8-array.from-hex.js';
import 'core-js/modules/es.uint8-array.set-from-base64.js';
import 'core-js/modules/es.uint8-array.set-from-hex.js';
import 'core-js/modules/es.uint8-array.to-base64.js';
import 'core-js/modules/es.uint8-array.to-hex.js';
