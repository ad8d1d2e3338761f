import { power } from './power.ts';

/*
 * Provides the same language in Node and in every browser, so that runs don't depend on the machine.
 *
 * Import this module before SES, which hardens the built-ins that it finds.
 */

Reflect.deleteProperty(globalThis, 'Temporal');
Reflect.deleteProperty(globalThis, 'Float16Array');
Reflect.deleteProperty(Date.prototype, 'toTemporalInstant');

const { pow } = { pow: (base: number, exponent: number): number => power(base, exponent) };
Object.defineProperty(Math, 'pow', { value: pow });
