export * from './former-references.ts';
export * from './releases.ts';
export * from './replaced-tests.ts';
