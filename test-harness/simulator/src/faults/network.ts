/*
 * The network models that tests combine. A model gets each message's *fate*, and may add to its delay, mark it as lost,
 * or add copies. It takes its random numbers from `draw`, so the seed decides everything.
 */
import { msg, type Text } from '@lockstep/sentences';
import type { NetworkModel } from './network-model.ts';

/**
 * Applies several models in order, and lets each one adjust the outcome that the previous one chose. A lost message
 * stays lost. The first model that sets a failure time for unreachable nodes wins.
 */
export function compose(...models: readonly NetworkModel[]): NetworkModel {
  return {
    name: models.map((model) => model.name).join(' + '),
    effects: models.flatMap(({ name, effects }) => effects ?? name),
    copyEffects: models.flatMap(({ copyEffects }) => copyEffects ?? []),
    request(fate, draw) {
      for (const model of models) model.request(fate, draw);
    },
    reply(fate, draw) {
      for (const model of models) model.reply(fate, draw);
    },
    unreachable(draw) {
      for (const model of models) {
        const after = model.unreachable(draw);
        if (after !== undefined) return after;
      }
      return undefined;
    },
  };
}

type Refine = NetworkModel['request'];

/** Makes a model that treats requests and replies alike. */
function symmetric(name: string, effect: Text, refine: Refine): NetworkModel {
  return { name, effects: [effect], request: refine, reply: refine, unreachable: () => undefined };
}

/** Like {@link symmetric}, for a model that only adds duplicates. */
function copying(name: string, effect: Text, refine: Refine): NetworkModel {
  return { ...symmetric(name, effect, refine), copyEffects: [effect] };
}

/** Silently drops each message with probability `p`, so that its call times out. */
export function silentLoss(p: number): NetworkModel {
  return symmetric(`silent loss ${p}`, msg`messages are lost with probability ${p}`, (fate, draw) => {
    if (!draw.chance('loss', p)) return;
    fate.lost = true;
    fate.failAfterUs = undefined;
  });
}

/** Delivers each message a second time with probability `p`, up to `withinMs` after the first. */
export function duplication(p: number, withinMs: number): NetworkModel {
  const span = Math.max(1, Math.round(withinMs * 1000));
  return copying(
    `duplication ${p} within ${withinMs} ms`,
    msg`messages arrive again within ${withinMs} ms with probability ${p}`,
    (fate, draw) => {
      if (draw.chance('duplicate', p)) fate.copies.push(fate.delayUs + draw.below('copy-latency', span));
    },
  );
}

/** Delivers each message a second time, exactly `afterMs` after the first. */
export function repetition(afterMs: number): NetworkModel {
  return copying(
    `each message again after ${afterMs} ms`,
    msg`every message arrives again ${afterMs} ms later`,
    (fate) => {
      fate.copies.push(fate.delayUs + Math.round(afterMs * 1000));
    },
  );
}

/** Adds a uniformly distributed delay, in ms. A wide range reorders messages. */
export function uniformDelay(loMs: number, hiMs: number): NetworkModel {
  const lo = Math.round(loMs * 1000);
  const span = Math.max(1, Math.round(hiMs * 1000) - lo + 1);
  return symmetric(
    `delay ${loMs}-${hiMs} ms`,
    loMs === hiMs
      ? msg`messages are delayed by ${loMs} ms`
      : msg`messages are delayed by ${loMs} to ${hiMs} ms`,
    (fate, draw) => {
      fate.delayUs += lo + draw.below('jitter', span);
    },
  );
}

/**
 * Adds a long-tailed delay around `medianMs`. About one message in ten takes ten times as long, and one in a hundred
 * takes a hundred times. The tail comes from a table, because transcendental functions differ between machines.
 */
export function longTailDelay(medianMs: number): NetworkModel {
  return symmetric(
    `long-tailed delay, median ${medianMs} ms`,
    msg`most messages take about ${medianMs} ms, but some take much longer`,
    (fate, draw) => {
      const factor = longTailFactor(draw.below('jitter', 1000));
      fate.delayUs += Math.round(medianMs * 1000 * factor);
    },
  );
}

/** Turns a number below 1000 into a multiple of the median. */
function longTailFactor(quantile: number): number {
  // Nine messages in ten are spread evenly between no delay and twice the median.
  if (quantile < 900) return (2 * quantile) / 900;
  return quantile < 990 ? 10 : 100;
}

/** Delays a fraction `p` of the messages by up to `byMs`, so that later messages overtake them. */
export function reordering(p: number, byMs: number): NetworkModel {
  const span = Math.max(1, Math.round(byMs * 1000));
  return symmetric(
    `reordering ${p} by up to ${byMs} ms`,
    msg`messages arrive up to ${byMs} ms late with probability ${p}`,
    (fate, draw) => {
      if (draw.chance('reorder', p)) fate.delayUs += draw.below('reorder-range', span);
    },
  );
}

/** Adds `addMs` to every message to or from the named nodes. */
export function slowLinks(nodes: readonly string[], addMs: number): NetworkModel {
  const slow = new Set(nodes);
  return symmetric(
    `slow links of ${nodes.join(' ')}, +${addMs} ms`,
    msg`messages to and from ${nodes.join(', ')} are delayed by ${addMs} ms`,
    (fate, draw) => {
      if (slow.has(draw.from) || slow.has(draw.to)) fate.delayUs += Math.round(addMs * 1000);
    },
  );
}

/** Adds `addMs` to messages between machines with different numbers. For example, `c1` is next to `n1`. */
export function farApart(addMs: number): NetworkModel {
  const numberOf = (node: string): string => node.replace(/^\D+/, '');
  return symmetric(
    `${addMs} ms apart`,
    msg`messages between sites are delayed by ${addMs} ms`,
    (fate, draw) => {
      if (numberOf(draw.from) !== numberOf(draw.to)) fate.delayUs += Math.round(addMs * 1000);
    },
  );
}

/** Delays each message by its size divided by `bytesPerMs`. */
export function limitedBandwidth(bytesPerMs: number): NetworkModel {
  return symmetric(`${bytesPerMs} bytes a ms`, msg`links carry ${bytesPerMs} bytes per ms`, (fate, draw) => {
    fate.delayUs += Math.ceil((draw.bytes * 1000) / bytesPerMs);
  });
}

/** Adds `addMs` to messages in one direction of one link. */
export function slowDirection(from: string, to: string, addMs: number): NetworkModel {
  return symmetric(
    `${from} to ${to}, +${addMs} ms`,
    msg`messages from ${from} to ${to} are delayed by ${addMs} ms`,
    (fate, draw) => {
      if (draw.from === from && draw.to === to) fate.delayUs += Math.round(addMs * 1000);
    },
  );
}
