'use strict';
// Starts a program with its code cache: `node start-program.cjs PROGRAM COMPILED`. If the cache is missing or comes
// from another V8 version, the program is compiled again.
const { readFileSync } = require('node:fs');
const { Script } = require('node:vm');

const [program, compiled] = process.argv.slice(2);
let cachedData;
try {
  // Skip the line with the digest, which the parent has checked.
  const bytes = readFileSync(compiled);
  cachedData = bytes.subarray(bytes.indexOf('\n') + 1);
} catch {
  // There is no cache on the first start.
}
// The wrapper shares the program's first line, so line numbers don't change.
const source = `(function (exports, require, module) {${readFileSync(program, 'utf8')}\n})`;
const script = new Script(source, { filename: program, cachedData });
module.compiled = () => script.createCachedData();
script.runInThisContext()(exports, require, module);
