import { violations } from '@lockstep/test-harness/suite';

/** The sentences about data races. */
export const GO_RACES = violations(
  'go-races',
  {
    'data race/found': 'Data race on {variable}: {first}, and {second}',
    'data race/map':
      'Data race on {variable}: {first}, and {second}. Go may crash at a race on a map, even without -race',
    'access/reads': '{place} reads it {held}',
    'access/writes': '{place} writes it {held}',
    'access/loads': '{place} reads it atomically {held}',
    'access/stores': '{place} writes it atomically {held}',
    'access/encodes': '{place} reads it {held} to encode {type}',
    'access/decodes': '{place} writes it {held} to decode {type}',
    'access/replies': 'the reply {type} still refers to it after the handler at {place} has returned',
    'access/passes': '{place} calls a library that reads it {held}',
    'access/sends': '{place} sends on it {held}',
    'access/closes': '{place} closes it {held}',
    'a channel': 'a channel',
    'called from': '{line} (called from {callers})',
    'no lock': 'without a lock',
    'holding a copy':
      'while holding another copy of {lock} (a method with a value receiver copies its mutex)',
    holding: 'while holding {locks and }',
  },
  {
    'data race': {
      headline: 'data race',
      blame: false,
    },
  },
);

export const { broken, say } = GO_RACES;
