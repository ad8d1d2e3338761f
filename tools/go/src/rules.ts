import type { Text } from '@lockstep/sentences';
import type { Year } from './years.ts';

/** What a solution must be able to do before a test can tell anything about it. Each includes those before it. */
export type Capability = 'elect' | 'commit' | 'persist' | 'snapshot';

/** How a test applies to a solution of MIT's lab. */
export type Rule =
  | {
      /**
       * - `counts`: MIT has the same test, so every failure costs its points.
       * - `safety`: a safety violation, a panic or a deadlock costs them. Slow progress and high costs are advice.
       */
      readonly use: 'counts' | 'safety';
      readonly needs: Capability;
      /** The first year in which MIT has the test. Before that, only safety counts. */
      readonly since?: number;
      /** The test's situations happen inside the Go program, where we can't see them. */
      readonly hidesSituations?: true;
      /** Replaces the lab's description, if the test has another script in Go. */
      readonly text?: { readonly title: string; readonly about: string };
    }
  | {
      /** The test doesn't run, and the others share its points. */
      readonly use: 'skipped';
      readonly why: Text;
    };

/** Returns the rule for one of a lab's own tests. */
export type Rules = (test: string, year: Year) => Rule;

/** The rule for a test that isn't in its lab's table. */
export const UNLISTED: Rule = { use: 'skipped', why: "This test hasn't been compared with MIT's rules." };

/** Why Go skips a test from `limitTest`. */
export const FOR_A_STEP = "This test belongs to a step of our handout, and MIT's lab has no such steps.";

/** Reads a table whose rows have the ids of their tests, without the lab's. */
export function rulesFrom(lab: string, table: readonly (Rule & { readonly tests: string })[]): Rules {
  const byTest = new Map<string, Rule>(
    table.flatMap(({ tests, ...rule }) => tests.split(/\s+/).map((id) => [`${lab}/${id}`, rule] as const)),
  );
  return (test, { calendarYears }) => {
    const rule = byTest.get(test) ?? UNLISTED;
    const isTooEarly = rule.use === 'counts' && Math.min(...calendarYears) < (rule.since ?? 0);
    return isTooEarly ? { ...rule, use: 'safety' } : rule;
  };
}
