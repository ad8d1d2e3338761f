/** The kinds of inputs to a Go program. They match guest/bridge/bridge.go. */
export const INPUT = {
  request: 0,
  reply: 1,
  noReply: 2,
  boot: 3,
  start: 4,
  snapshot: 5,
  stacks: 6,
  store: 7,
  operation: 8,
  invoke: 9,
} as const;

/** The kinds of outputs from a Go program. */
export const OUTPUT = {
  call: 0,
  reply: 1,
  serve: 2,
  save: 3,
  booted: 4,
  status: 5,
  started: 6,
  command: 7,
  snapshot: 8,
  text: 9,
  exit: 10,
  endless: 11,
  warning: 12,
  result: 13,
  flood: 14,
  return: 15,
} as const;

/** An input or an output. Each character of `name` and `data` stands for one byte. */
export interface Message {
  readonly kind: number;
  readonly a?: number;
  readonly b?: number;
  readonly c?: number;
  readonly name?: string;
  readonly data?: string;
}

/** The memory limit of one server. */
export const MEMORY_MIB = 128;

/** Encodes plain data as JSON in ASCII, as guest/codec does. */
export function toAscii(value: unknown): string {
  return JSON.stringify(value).replace(
    /[\u0080-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
