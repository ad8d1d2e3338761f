import type { Implementation } from '../suite/run.ts';
import type { RaftContext } from '../boot/raft-below.ts';
import type { BootContext } from '../suite/types.ts';
import { say } from '../trace/words.ts';
import type { Incarnation } from './incarnation.ts';
import { NodeWork } from './node-work.ts';
import type { SimNode } from './node.ts';
import { CODE, type World } from './world.ts';

/** A boot's context. `exports` is set once the code has been evaluated. */
export type OpenContext = BootContext & Pick<RaftContext, 'keep'> & { exports: BootContext['exports'] };

/** The first event of a boot. It evaluates the code, and then the lab starts the implementation. */
export class Boot extends NodeWork {
  readonly code = CODE.boot;
  readonly #context: OpenContext;
  readonly #implementation: Implementation;

  constructor(node: SimNode, incarnation: Incarnation, context: OpenContext, implementation: Implementation) {
    super(node, incarnation);
    this.#context = context;
    this.#implementation = implementation;
  }

  get detail(): number {
    return this.node.boots;
  }

  execute(world: World, incarnation: Incarnation): void {
    const { node } = this;
    if (world.recorder !== undefined)
      world.cause = world.trace(
        'boot',
        node.id,
        incarnation.boot === 1 ? say('boot', {}) : say('boot again', { number: incarnation.boot }),
      );
    const clockOriginMs =
      incarnation.clockShiftMs === undefined ? undefined : Math.round(this.#context.host.clock.now());
    if (clockOriginMs !== undefined) world.trace('note', node.id, say('clock reset', { ms: clockOriginMs }));
    world.facts?.add(node.id, { kind: 'boot', clockOriginMs });
    world.happenedBefore?.booted(node.id);
    incarnation.bootSequence = world.sequence;
    const context = this.#context;
    try {
      context.exports = this.#implementation.instantiate(context.host);
    } catch (error) {
      return incarnation.failed(error, 'loading');
    }
    const started = incarnation.lab.boot(context);
    const booted = (driver: unknown): void => {
      incarnation.driver = driver;
      incarnation.context = context;
      incarnation.isBooted = true;
    };
    if (started instanceof Promise)
      started.then(booted, (error: unknown) => incarnation.failed(error, 'starting'));
    else booted(started);
  }
}
