export { HASHED_WORDS } from './hashed-words.ts';
export { RETIRED_WORDS } from './retired-words.ts';
