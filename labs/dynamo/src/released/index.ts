/** What exists only for earlier releases. */
export { HASHED_WORDS } from './hashed-words.ts';
