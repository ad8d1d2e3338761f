import { sentences } from '@lockstep/sentences';

/** The bundler's errors are always English, so only another language needs to say what kind they are. */
export const BUNDLER_ERRORS = sentences('bundler', {
  syntax: '{error}',
});
