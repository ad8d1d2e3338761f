/** Makes `broken` accept only declared properties; see the simulator's violations.ts. */
interface LockstepChecks {
  readonly properties: true;
}
