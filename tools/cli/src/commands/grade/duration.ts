import { msg, pluralize, type Text } from '@lockstep/sentences';

/** Formats a rough duration, such as `40 minutes`. */
export function duration(ms: number): Text {
  const seconds = Math.ceil(ms / 1000);
  if (seconds < 90) return pluralize(seconds, 'second');
  const minutes = Math.round(seconds / 60);
  return minutes < 90 ? pluralize(minutes, 'minute') : msg`${(minutes / 60).toFixed(1)} hours`;
}
