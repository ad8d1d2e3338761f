/**
 * The simulated world, fault models, the suite format and judges. This module exports the basics for writing a lab.
 * Each folder has its own subpath for the rest.
 *
 * @packageDocumentation
 */
export { defineLab, definePart, defineTest, Interrupted, ViolationError } from './suite/index.ts';
export type { Judge, Lab, NodeSpec, Part, ScriptWorld, Test, Verdict, Violation } from './suite/index.ts';
