import type { Input } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { shortHex } from './hex.ts';
import { say } from './words.ts';

/** Returns the name that an input has throughout a report. */
export function nameOfInput(input: Input): Sentence {
  switch (input.kind) {
    case 'disk':
      return say('a completion', { id: input.id });
    case 'packet':
      return say('an input: packet', { value: shortHex(input.packet.toHex()) });
    case 'clock':
      return say('an input: clock', { value: input.microseconds });
    case 'entropy':
      return say('an input: entropy', { value: input.word });
    case 'timer':
      return say('an input: timer', {});
  }
}
