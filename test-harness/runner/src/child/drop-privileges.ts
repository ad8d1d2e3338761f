/** The process functions that the child still needs. */
export interface PrivilegedFunctions {
  readonly exit: (code: number) => never;
  readonly hrtime: () => bigint;
}

const PROCESS_MEMBERS = [
  '_debugEnd',
  '_debugProcess',
  '_kill',
  '_linkedBinding',
  'abort',
  'binding',
  'chdir',
  'dlopen',
  'getBuiltinModule',
  'initgroups',
  'kill',
  'loadEnvFile',
  'mainModule',
  'openStdin',
  'setegid',
  'seteuid',
  'setgid',
  'setgroups',
  'setuid',
  'setUncaughtExceptionCaptureCallback',
  'umask',
];

const GLOBALS = [
  'fetch',
  'WebSocket',
  'EventSource',
  'WebAssembly',
  'SharedArrayBuffer',
  'BroadcastChannel',
  'MessageChannel',
];

/**
 * Removes the capabilities that the child no longer needs. Untrusted code shouldn't be able to reach `process` at
 * all, so this is a second line of defence.
 */
export function dropPrivileges(): PrivilegedFunctions {
  const exit = process.exit.bind(process);
  const hrtime = process.hrtime.bigint.bind(process.hrtime);
  for (const name of PROCESS_MEMBERS) remove(process, name);
  for (const name of GLOBALS) remove(globalThis, name);
  // The simulator reports rejections during a run. This handles those between runs.
  process.on('unhandledRejection', () => undefined);
  return { exit, hrtime };
}

function remove(holder: object, name: string): void {
  Reflect.deleteProperty(holder, name);
  if (name in holder) Reflect.defineProperty(holder, name, { value: undefined, configurable: false });
}
