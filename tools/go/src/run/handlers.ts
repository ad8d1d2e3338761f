/** The RPC handlers of a node, or a peer's methods. */
export type Service = Record<
  string,
  (args: unknown, options?: { readonly timeoutMs: number }) => Promise<unknown>
>;

/** The types of an RPC handler. Shapes are explained in guest/codec. */
export interface Signature {
  /** The type of the first parameter, such as `*raft.RequestVoteArgs`. */
  readonly parameter: string;
  readonly argsShape: string;
  readonly replyShape: string;
}

/** The handlers that any machine of a run has served, by names such as `Raft.RequestVote`. */
export type Handlers = Map<string, Signature>;

const [SHAPE, VALUE] = ['(type)', '(value)'];

/** Reads the data of the output `serve`. */
export function signatureOf(text: string): Signature {
  const [parameter = '', argsShape = '', replyShape = ''] = text.split('\t');
  return { parameter, argsShape, replyShape };
}

/** Returns what travels on the network. It names its shape only if that isn't the one in the handler's signature. */
export function toPayload(json: string, shape: string, expected = ''): unknown {
  const value: unknown = JSON.parse(json);
  if (shape === expected) return value;
  return { ...(shape.startsWith('{') ? (value as object) : { [VALUE]: value }), [SHAPE]: shape };
}

/** Reverses {@link toPayload}. */
export function fromPayload(payload: unknown, expected: string): { shape: string; data: string } {
  if (typeof payload !== 'object' || payload === null || !(SHAPE in payload))
    return { shape: expected, data: toAscii(payload) };
  const { [SHAPE]: shape, ...rest } = payload as Record<string, unknown>;
  return { shape: shape as string, data: toAscii(VALUE in rest ? rest[VALUE] : rest) };
}

/** Encodes plain data as JSON in ASCII, as guest/codec does. */
export function toAscii(value: unknown): string {
  return JSON.stringify(value).replace(
    /[\u0080-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
