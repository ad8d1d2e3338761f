/**
 * The released wording of the sentences in `words.ts` that can reach a trace hash.
 * Never edit these: stored failures would no longer replay with their hashes.
 */
export const HASHED_WORDS = {
  is: 'is {held}',
  role: '{role} in epoch {epoch}',
  primary: 'primary',
  backup: 'backup',
  spare: 'spare',
  'guest gets': 'guest gets {what} at {count}',
  packet: 'packet {packet}',
  saved: 'machine saved at {count}',
  restored: 'machine restored at {count}',
  sends: 'sends packet {number}: {packet}',
  'has the address': 'has the service’s address (epoch {epoch})',
  wins: 'wins epoch {epoch}',
} as const;
