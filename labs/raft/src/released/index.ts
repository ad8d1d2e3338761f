export { HASHED_WORDS } from './hashed-words.ts';
