import { sentences } from '@lockstep/sentences';

/* Code under test gets the English as an error's `message`, and may send it. So a change here changes trace hashes. */
const ENGLISH = {
  // Calls.
  'no node': 'there is no node "{id}"',
  'bad id': "a node's id is text, not {given}",
  'bad timeout': 'timeoutMs must be a positive number, not {given}',
  'bad signal': 'signal must be that of an AbortController, not {given}',
  aborted: 'the signal was aborted before the call',
  cancelled: 'the caller cancelled the call',
  'no reply': 'no reply to {method} from {node}',
  'not serving': '{node} does not serve yet',
  'no method': '{node} serves no method "{method}"',
  'handler threw': 'the handler of {method} on {node} threw {error}',
  // The rest of the Host.
  'bad service': 'serve() wants an object whose methods are the handlers',
  'bad scope': "a scope's name is letters, digits, - and _, not {given}",
  'bad range': 'integer(lo, hi) wants two integers, lo <= hi, less than 2^32 apart; not {lo}, {hi}',
  'bad batch': 'write() wants an object: names to values',
  'bad callback': 'after() wants a function to call',
  'bad delay': 'after() wants a number of milliseconds',
  'write failed': 'the disk failed to write; whether the batch was written is unknown',
  muted: 'status() and inspect() must only look: they may not touch the Host',
  // The messages of `NotPlainData`, by the kind of its flaw.
  'flaw/function': '{part} is a function; only plain data can be sent or stored',
  'flaw/symbol': '{part} is a symbol; only plain data can be sent or stored',
  'flaw/object': '{part} is an object; only plain data can be sent or stored',
  'flaw/iterator': '{part} is an iterator (call its toArray); only plain data can be sent or stored',
  'flaw/instance': '{part} is an instance of {className}; only plain data can be sent or stored',
  'flaw/unnamed instance': '{part} is an instance of a class; only plain data can be sent or stored',
  'flaw/too deep': '{part} is nested deeper than {limit} levels, or cyclic',
  'flaw/too large': '{part} has more than {limit} bytes',
  'flaw/too shared': [
    '{part} has so many shared parts or array holes that its copy would be over {growth} times as large, ',
    'with over {limit} fields and items',
  ],
  'flaw/changing': '{part} changes while it is read',
  part: '{what}{path}',
  // Values and errors.
  'an object': 'an object',
  'of a type': 'a {type}',
  named: '{name}: {message}',
  'with inner error': '{outer} [{role}: {inner}]',
  'with place': '{error} {frame}',
  threw: 'threw {error}',
} as const;

/** The messages of the errors that the simulator gives to code under test. */
export const ERRORS = sentences('errors', ENGLISH);

export const { say } = ERRORS;
