import { describe, expect, it } from 'vitest';
import { RUN_FACTOR, StepCounter, type Overrun } from '../../src/child/step-counter.ts';
import { STEP_KIND } from '../../src/compartment/inserted-text.ts';

const BUDGET = { steps: 10_000, cpuMs: 1_000 };

/** A counter with a clock that the test sets. */
function makeCounter() {
  const clock = { ms: 0 };
  const counter = new StepCounter({
    cpuMs: () => clock.ms,
    stop: ({ of }: Overrun) => {
      throw new Error(`stopped: ${of}`);
    },
  });
  counter.beginRun(BUDGET);
  const hook = counter.hook(() => 'at here');
  const take = (count: number, place: unknown = STEP_KIND.loop): void => {
    for (let i = 0; i < count; i++) hook(place);
  };
  return { clock, counter, take };
}

describe('the step counter', () => {
  it('lets each event use its whole budget, and not one step more', () => {
    const { counter, take } = makeCounter();
    take(BUDGET.steps);
    counter.beginEvent();
    take(BUDGET.steps);
    expect(() => take(1)).toThrow('stopped: event');
  });

  it.each([
    ['await', 200],
    ['catch', 1],
    ['poll', 500],
  ] as const)('counts each %s as several steps', (kind, fitting) => {
    const { take } = makeCounter();
    take(fitting, STEP_KIND[kind]);
    expect(() => take(1, STEP_KIND[kind])).toThrow('stopped: event');
  });

  it.each([-1e9, NaN, Infinity, 'text', null])('counts a step that passes %s', (place) => {
    expect(() => makeCounter().take(BUDGET.steps + 1, place)).toThrow('stopped: event');
  });

  it("stops a run whose events are slow together, and leaves the lab's looks out of that total", () => {
    const { counter, take } = makeCounter();
    for (let event = 0; event < RUN_FACTOR.steps; event++) {
      take(BUDGET.steps);
      counter.beginInspect();
      take(BUDGET.steps);
      counter.beginEvent();
    }
    expect(() => take(1)).toThrow('stopped: run');
  });

  it('starts each run with the whole budget', () => {
    const { counter, take } = makeCounter();
    const twoRuns = (): void => {
      for (let event = 0; event < 2 * RUN_FACTOR.steps; event++) {
        if (event === RUN_FACTOR.steps) counter.beginRun(BUDGET);
        counter.beginEvent();
        take(BUDGET.steps);
      }
    };
    expect(twoRuns).not.toThrow();
  });

  it('stops an event or a run that takes few steps but too much CPU time', () => {
    const event = makeCounter();
    event.clock.ms = BUDGET.cpuMs + 1;
    expect(() => event.take(1)).toThrow('stopped: event');
    const run = makeCounter();
    run.clock.ms = RUN_FACTOR.cpuMs * BUDGET.cpuMs + 1;
    expect(() => run.counter.beginEvent()).toThrow('stopped: run');
  });
});
