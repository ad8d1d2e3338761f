// @ts-check
/**
 * Our own oxlint rules. They're in JavaScript because oxlint loads plugins without compiling them.
 *
 * @typedef {{ type: string, range: [number, number], loc: { start: { line: number }, end: { line: number } } }} Place
 * @typedef {Place & Record<string, any>} Node
 * @typedef {{ getText(node?: Node): string, lines: string[], ast: Node, getCommentsBefore(node: Node): Node[],
 *   getAllComments(): Node[] }} Source
 * @typedef {{ filename: string, cwd: string, sourceCode: Source, report(problem: object): void }} Context
 */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

const MAX_COLUMNS = 120;
const MAX_FUNCTION_LINES = 70;

/** Limits the length of lines, including comments, which the formatter doesn't wrap. */
const lineLength = (/** @type {Context} */ { sourceCode, report }) => ({
  Program() {
    for (const [index, line] of sourceCode.lines.entries()) {
      const columns = Array.from(line).length;
      const start = { line: index + 1, column: 0 };
      if (columns > MAX_COLUMNS)
        report({
          loc: { start, end: start },
          message: `${columns} columns: break the line at ${MAX_COLUMNS}.`,
        });
    }
  },
});

/** Limits a function to about one screen. `describe` callbacks are exempt. */
const functionLength = (/** @type {Context} */ { report }) => {
  const check = (/** @type {Node} */ node) => {
    const count = node.loc.end.line - node.loc.start.line + 1;
    if (count <= MAX_FUNCTION_LINES || groupsTests(node)) return;
    report({
      node,
      message: `${count} lines in one function: split it, the limit is ${MAX_FUNCTION_LINES}.`,
    });
  };
  return { FunctionDeclaration: check, FunctionExpression: check, ArrowFunctionExpression: check };
};

function groupsTests(/** @type {Node} */ { parent }) {
  let callee = parent?.type === 'CallExpression' ? parent.callee : undefined;
  while (callee?.object ?? callee?.callee) callee = callee.object ?? callee.callee;
  return callee?.name === 'describe';
}

/** Requires kebab-case file and folder names, which work the same on every system. */
const fileName = (/** @type {Context} */ { filename, cwd, report }) => ({
  Program(/** @type {Node} */ node) {
    const parts = filename.slice(cwd.length + 1).split(/[\\/]/);
    const wrong = parts.find((part) => !/^\.?[a-z0-9]+(-[a-z0-9]+)*(\.[a-z0-9-]+)*$/.test(part));
    if (wrong !== undefined) report({ node, message: `"${wrong}" is not kebab-case: rename it.` });
  },
});

/** Requires a doc comment on each export. Exports on consecutive lines share the first one's comment. */
const exportDocs = (/** @type {Context} */ { sourceCode, report }) => ({
  Program(/** @type {Node} */ { body }) {
    const documented = new Set();
    let /** @type {Node | undefined} */ above;
    for (const node of body) {
      const isAttached = above !== undefined && node.loc.start.line === above.loc.end.line + 1;
      const comments = sourceCode.getCommentsBefore(node);
      const isDocumented = comments.some(({ type, value }) => type === 'Block' && value.startsWith('*'));
      if (isDocumented || (isAttached && documented.has(above)))
        for (const one of [node, ...namesOf(node.declaration ?? node)]) documented.add(one);
      above = node;
    }
    for (const node of body.filter((/** @type {Node} */ one) => one.type === 'ExportNamedDeclaration')) {
      const locals = node.source ? [] : node.specifiers.map((/** @type {Node} */ one) => one.local.name);
      const declared = new Set(body.flatMap((/** @type {Node} */ one) => namesOf(one.declaration ?? one)));
      const names = [...(node.declaration ? namesOf(node.declaration) : []), ...locals];
      for (const name of names.filter((one) => declared.has(one) && !documented.has(one)))
        report({
          node,
          message: `The export ${name} has no doc comment: describe its purpose in a sentence.`,
        });
    }
  },
});

/** @returns {string[]} */
function namesOf(/** @type {Node} */ { declarations, id }) {
  const ids = declarations?.map((/** @type {Node} */ one) => one.id) ?? [id];
  return ids.flatMap((/** @type {Node | undefined} */ one) => one?.name ?? []);
}

/** Forbids `**`, whose last digits differ between major versions of Node. */
const power = (/** @type {Context} */ { report }) => {
  const check = (/** @type {Node} */ node) => {
    if (node.operator.startsWith('**'))
      report({
        node,
        message: '`**` gives different results on different versions of Node: multiply instead.',
      });
  };
  return { BinaryExpression: check, AssignmentExpression: check };
};

/** Forbids computed imports, which can't be checked. */
const computedImport = (/** @type {Context} */ { report }) => {
  const check = (/** @type {Node} */ node, /** @type {Node | undefined} */ source) => {
    const isText =
      source?.type === 'Literal' || (source?.type === 'TemplateLiteral' && !source.expressions.length);
    if (!isText)
      report({ node, message: 'A computed import cannot be checked: name the module in a literal.' });
  };
  return {
    ImportExpression: (/** @type {Node} */ node) => check(node, node.source),
    "CallExpression[callee.name='require']": (/** @type {Node} */ node) => check(node, node.arguments[0]),
  };
};

/** Requires a package to declare its imports. Tests and config files may also use the root's devDependencies. */
const declaredImport = (/** @type {Context} */ { filename, cwd, report }) => {
  const { own, shared } = manifests(dirname(filename), cwd);
  const isCode = !/[\\/]test[\\/]|\.config\.ts$/.test(relative(cwd, filename));
  const declared = {
    ...own.dependencies,
    ...(isCode ? {} : { ...own.devDependencies, ...shared.devDependencies }),
  };
  const check = (/** @type {Node} */ { source }) => {
    const name = /^(@[^/]+\/)?[^./@:][^/:]*(?=\/|$)/.exec(source?.value ?? '')?.[0];
    if (name !== undefined && name !== own.name && !(name in declared))
      report({ node: source, message: `Imports ${name} without declaring it: add it to its package.json.` });
  };
  return {
    ImportDeclaration: check,
    ExportNamedDeclaration: check,
    ExportAllDeclaration: check,
    ImportExpression: check,
    TSImportType: check,
  };
};

/** Reads the package.json of the folder's package, and the root's. */
function manifests(/** @type {string} */ folder, /** @type {string} */ root) {
  const read = (/** @type {string} */ path) => JSON.parse(readFileSync(join(path, 'package.json'), 'utf8'));
  let own = folder;
  while (own !== root && own !== dirname(own) && !existsSync(join(own, 'package.json'))) own = dirname(own);
  return { own: read(own), shared: read(root) };
}

/** Forbids `test('…', { skip: true }, …)`. oxlint's own rules cover the other ways to skip a test. */
const hidingOption = (/** @type {Context} */ { report }) => ({
  'CallExpression > ObjectExpression > Property[key.name=/^(only|skip|todo|fails)$/]'(
    /** @type {Node} */ node,
  ) {
    const { callee } = node.parent.parent;
    const name = callee.name ?? callee.object?.name;
    if (/^(test|it|describe)$/.test(name))
      report({ node, message: `\`${node.key.name}\` hides tests from the run.` });
  },
});

/** Requires a reason after every disabled rule. */
const exceptionReason = (/** @type {Context} */ { sourceCode, report }) => ({
  Program() {
    for (const comment of sourceCode.getAllComments()) {
      if (/^\s*(ox|es)lint-disable/.test(comment.value) && !/ -- \S/.test(comment.value))
        report({ loc: comment.loc, message: 'Say why: `oxlint-disable-next-line rule -- reason`.' });
    }
  },
});

const WRITES = /^(?:writeFile|appendFile|copyFile|cp|truncate|createWriteStream)(?:Sync)?$/;
const OPENS = /^open(?:Sync)?$/;

/** Forbids Node's own writes to disk, which a kill or a full disk leaves half done. */
const wholeWrites = (/** @type {Context} */ { report }) => {
  const message = 'This can leave half a file: write through @lockstep/files.';
  /** The names of Node's functions, keyed by this file's names for them. */
  const functions = new Map();
  const modules = new Set();
  return {
    'ImportDeclaration[source.value=/^node:fs/]'(/** @type {Node} */ { specifiers }) {
      for (const { imported, local } of specifiers) {
        if (imported === undefined || imported.name === 'promises') modules.add(local.name);
        else functions.set(local.name, imported.name);
      }
    },
    CallExpression(/** @type {Node} */ node) {
      const { callee, arguments: args } = node;
      let owner = callee.object;
      while (owner?.object) owner = owner.object;
      const name = modules.has(owner?.name) ? callee.property.name : functions.get(callee.name);
      const opensToWrite = OPENS.test(name) && args.length > 1 && args[1].value !== 'r';
      if (WRITES.test(name) || opensToWrite) report({ node, message });
    },
  };
};

/**
 * Forbids three ways to write `getOrInsert` by hand. Testing the result of `get` stays allowed, because a hot path
 * needs it: that is about four times as fast as `getOrInsertComputed`.
 */
const getOrInsert = (/** @type {Context} */ { sourceCode, report }) => ({
  "ExpressionStatement > CallExpression[callee.property.name='set'][arguments.length=2]"(
    /** @type {Node} */ set,
  ) {
    const [key, value] = set.arguments;
    const isSame = (/** @type {Node | undefined} */ one, /** @type {Node} */ other) =>
      one !== undefined && sourceCode.getText(one) === sourceCode.getText(other);
    /** True for a call of this method, with the same map and key. */
    const calls = (/** @type {Node} */ { callee, arguments: args }, /** @type {string} */ method) =>
      callee?.property?.name === method && isSame(callee.object, set.callee.object) && isSame(args[0], key);
    // A callback can't wait for its caller.
    const waits = (/** @type {Node} */ node) => /\b(?:await|yield)\b/.test(sourceCode.getText(node));
    const getsOrMakes = (/** @type {Node | undefined} */ node) =>
      node?.operator === '??' && calls(node.left, 'get') && !waits(node.right);

    // if (!map.has(key)) map.set(key, value);
    const guard = guardOf(set.parent);
    const setsIfAbsent = guard?.operator === '!' && calls(guard.argument, 'has') && !waits(value);
    // const value = map.get(key) ?? made; map.set(key, value);
    const declared = statementBefore(set.parent)?.declarations?.at(-1);
    const storesDefault = isSame(declared?.id, value) && getsOrMakes(declared.init);
    // map.set(key, [...(map.get(key) ?? []), item]);
    const appends = getsOrMakes(value.elements?.[0]?.argument);
    if (setsIfAbsent || storesDefault || appends)
      report({ node: set, message: "Use the map's getOrInsert or getOrInsertComputed." });
  },
});

/** Returns the condition of an `if` that has only this statement, and no `else`. */
function guardOf(/** @type {Node} */ statement) {
  const branch = statement.parent.body?.length === 1 ? statement.parent : statement;
  const { parent } = branch;
  return parent?.type === 'IfStatement' && !parent.alternate ? parent.test : undefined;
}

function statementBefore(/** @type {Node} */ statement) {
  const { body } = statement.parent;
  return Array.isArray(body) ? body[body.indexOf(statement) - 1] : undefined;
}

const rules = {
  declaredImport,
  lineLength,
  functionLength,
  fileName,
  exportDocs,
  power,
  computedImport,
  hidingOption,
  exceptionReason,
  wholeWrites,
  getOrInsert,
};

const kebab = (/** @type {string} */ name) => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

export default {
  meta: { name: 'house' },
  rules: Object.fromEntries(Object.entries(rules).map(([name, create]) => [kebab(name), { create }])),
};
