/* Gives a worker those built-ins of Node 26 that its browser lacks and that only a solution may need. */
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
