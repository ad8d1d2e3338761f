/** Earlier releases exported these from this package, and from its paths `/sentences` and `/vocabulary`. */
export * from '@lockstep/sentences';
