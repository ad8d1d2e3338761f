/**
 * Returns the stack that untrusted code can't see. SES provides it only in the start compartment and doesn't declare
 * it.
 */
declare function getStackString(error: object): string;
