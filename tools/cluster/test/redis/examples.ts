/**
 * The examples from the Redis documentation for string commands, with the output of `redis-cli`. Each page starts
 * with an empty store. Steps with unsupported commands are left out.
 */
export const EXAMPLES: Readonly<Record<string, readonly (readonly [typed: string, printed: string])[]>> = {
  APPEND: [
    ['EXISTS mykey', '(integer) 0'],
    ['APPEND mykey "Hello"', '(integer) 5'],
    ['APPEND mykey " World"', '(integer) 11'],
    ['GET mykey', '"Hello World"'],
    ['APPEND ts "0043"', '(integer) 4'],
    ['APPEND ts "0035"', '(integer) 8'],
  ],
  DECR: [
    ['SET mykey "10"', 'OK'],
    ['DECR mykey', '(integer) 9'],
    ['SET mykey "234293482390480948029348230948"', 'OK'],
    ['DECR mykey', '(error) ERR value is not an integer or out of range'],
  ],
  DECRBY: [
    ['SET mykey "10"', 'OK'],
    ['DECRBY mykey 3', '(integer) 7'],
  ],
  DEL: [
    ['SET key1 "Hello"', 'OK'],
    ['SET key2 "World"', 'OK'],
    ['DEL key1 key2 key3', '(integer) 2'],
  ],
  ECHO: [['ECHO "Hello World!"', '"Hello World!"']],
  EXISTS: [
    ['SET key1 "Hello"', 'OK'],
    ['EXISTS key1', '(integer) 1'],
    ['EXISTS nosuchkey', '(integer) 0'],
    ['SET key2 "World"', 'OK'],
    ['EXISTS key1 key2 nosuchkey', '(integer) 2'],
    ['EXISTS key1 key1', '(integer) 2'],
  ],
  GET: [
    ['GET nonexisting', '(nil)'],
    ['SET mykey "Hello"', 'OK'],
    ['GET mykey', '"Hello"'],
  ],
  GETDEL: [
    ['SET mykey "Hello"', 'OK'],
    ['GETDEL mykey', '"Hello"'],
    ['GET mykey', '(nil)'],
  ],
  GETRANGE: [
    ['SET mykey "This is a string"', 'OK'],
    ['GETRANGE mykey 0 3', '"This"'],
    ['GETRANGE mykey -3 -1', '"ing"'],
    ['GETRANGE mykey 0 -1', '"This is a string"'],
    ['GETRANGE mykey 10 100', '"string"'],
  ],
  GETSET: [
    ['INCR mycounter', '(integer) 1'],
    ['GETSET mycounter "0"', '"1"'],
    ['GET mycounter', '"0"'],
    ['SET mykey "Hello"', 'OK'],
    ['GETSET mykey "World"', '"Hello"'],
    ['GET mykey', '"World"'],
  ],
  INCR: [
    ['SET mykey "10"', 'OK'],
    ['INCR mykey', '(integer) 11'],
    ['GET mykey', '"11"'],
  ],
  INCRBY: [
    ['SET mykey "10"', 'OK'],
    ['INCRBY mykey 5', '(integer) 15'],
  ],
  PING: [
    ['PING', 'PONG'],
    ['PING "hello world"', '"hello world"'],
  ],
  SET: [
    ['SET mykey "Hello"', 'OK'],
    ['GET mykey', '"Hello"'],
    ['SET mykey "other" NX', '(nil)'],
    ['SET nosuchkey "other" XX', '(nil)'],
    ['SET mykey "World" XX GET', '"Hello"'],
    ['SET another "x" NX GET', '(nil)'],
    ['GET another', '"x"'],
  ],
  SETNX: [
    ['SETNX mykey "Hello"', '(integer) 1'],
    ['SETNX mykey "World"', '(integer) 0'],
    ['GET mykey', '"Hello"'],
  ],
  STRLEN: [
    ['SET mykey "Hello world"', 'OK'],
    ['STRLEN mykey', '(integer) 11'],
    ['STRLEN nonexisting', '(integer) 0'],
  ],
  TYPE: [
    ['SET key1 "value"', 'OK'],
    ['TYPE key1', 'string'],
    ['TYPE nosuchkey', 'none'],
  ],
  UNLINK: [
    ['SET key1 "Hello"', 'OK'],
    ['SET key2 "World"', 'OK'],
    ['UNLINK key1 key2 key3', '(integer) 2'],
  ],
};

/** Redis's replies to unknown or malformed commands. */
export const MISTAKES: readonly (readonly [typed: string, printed: string])[] = [
  ['NOSUCH a b', "(error) ERR unknown command 'NOSUCH', with args beginning with: 'a' 'b' "],
  ['GET', "(error) ERR wrong number of arguments for 'get' command"],
  ['GET a b', "(error) ERR wrong number of arguments for 'get' command"],
  ['SET a 1 NX XX', '(error) ERR syntax error'],
  ['SET a 1 OTHER', '(error) ERR syntax error'],
  ['SELECT 1', '(error) ERR DB index is out of range'],
  ['HELLO 4', '(error) NOPROTO unsupported protocol version'],
  ['CLIENT NOSUCH', "(error) ERR unknown subcommand 'NOSUCH'. Try CLIENT HELP."],
  ['SET n 9223372036854775807', 'OK'],
  ['INCR n', '(error) ERR increment or decrement would overflow'],
  ['SET n " 1"', 'OK'],
  ['INCR n', '(error) ERR value is not an integer or out of range'],
];
