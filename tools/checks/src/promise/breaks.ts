/*
 * Finds the changes that could stop a program from compiling. The compiler's own test of assignability isn't enough:
 * it rejects two versions of a class with private members, accepts the loss of an optional member, and doesn't say
 * where the types differ. So this walks both types, and asks the compiler about the leaves.
 */
import { relative } from 'node:path';
import ts from 'typescript';
import { ROOT } from '../files.ts';
import type { Declarations } from './declarations.ts';
import { loadModules } from './modules.ts';

/** Whether the program gets a value from us, such as a result, or gives us one, such as an argument. */
type Flow = 'gets' | 'gives';

/** How many type arguments a type accepts. */
interface Arity {
  readonly least: number;
  readonly most: number;
}

const LITERAL = ts.TypeFlags.StringLiteral | ts.TypeFlags.NumberLiteral;
const OBJECT = ts.TypeFlags.Object | ts.TypeFlags.Intersection;
/** A type that depends on a type parameter has no members to compare, and each version has its own unique symbols. */
const OPAQUE =
  (ts.TypeFlags.Instantiable & ~ts.TypeFlags.TemplateLiteral) |
  ts.TypeFlags.UniqueESSymbol |
  ts.TypeFlags.Any;

const RESTRICTIONS = [
  [ts.ModifierFlags.Protected, 'protected'],
  [ts.ModifierFlags.Readonly, 'read-only'],
] as const;

/** Lists how today's exports break programs of each release, one sentence each. */
export function breaksOf(
  releases: ReadonlyMap<string, Declarations>,
  today: Declarations,
): Map<string, string[]> {
  const modules = loadModules(releases, today);
  const all = [...releases].map(([version, { paths }]): [string, string[]] => {
    const comparison = new Comparison(modules.checker);
    for (const [specifier, file] of Object.entries(paths)) {
      // Users implement the interfaces of the other packages. They only give a tool what its functions take.
      const flows: Flow[] = file.startsWith('tools/') ? ['gets'] : ['gets', 'gives'];
      const [old, current] = [modules.exportsOf(specifier, version), modules.exportsOf(specifier)];
      if (old === undefined) throw new Error(`The declarations of ${version} lack ${specifier}.`);
      for (const symbol of old)
        comparison.exported(
          specifier,
          symbol,
          current?.find(({ name }) => name === symbol.name),
          flows,
        );
    }
    return [version, comparison.finish()];
  });
  return new Map(all);
}

class Comparison {
  readonly #checker: ts.TypeChecker;
  readonly #breaks = new Set<string>();
  readonly #seen = { gets: new Map<ts.Type, Set<ts.Type>>(), gives: new Map<ts.Type, Set<ts.Type>>() };
  /** Searching breadth first names each break by its shortest path. */
  readonly #queue: [old: ts.Type, current: ts.Type, flow: Flow, path: string][] = [];

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  exported(
    specifier: string,
    oldExport: ts.Symbol,
    export_: ts.Symbol | undefined,
    flows: readonly Flow[],
  ): void {
    const checker = this.#checker;
    const [old, current] = [oldExport, export_].map((one) =>
      one !== undefined && one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one,
    ) as [ts.Symbol, ts.Symbol | undefined];
    const path = `${specifier} ${oldExport.name}`;
    const meanings = [ts.SymbolFlags.Value, ts.SymbolFlags.Type].filter((meaning) => old.flags & meaning);
    if (current === undefined || !meanings.every((meaning) => current.flags & meaning))
      return void this.#breaks.add(`${path} is gone`);
    const [before, after] = [old, current].map(typeParametersOf) as [Arity, Arity];
    if (after.least > before.least || after.most < before.most)
      this.#breaks.add(`${path} takes other type arguments`);
    if (old.flags & ts.SymbolFlags.Value)
      this.#add(checker.getTypeOfSymbol(old), checker.getTypeOfSymbol(current), 'gets', path);
    if (old.flags & ts.SymbolFlags.Type)
      for (const flow of flows)
        this.#add(checker.getDeclaredTypeOfSymbol(old), checker.getDeclaredTypeOfSymbol(current), flow, path);
  }

  finish(): string[] {
    for (const pair of this.#queue) this.#compare(...pair);
    return [...this.#breaks].sort();
  }

  #add(old: ts.Type, current: ts.Type, flow: Flow, path: string): void {
    const seen = this.#seen[flow].get(old) ?? new Set();
    // A generic type can unfold forever.
    if (old === current || seen.has(current) || path.split(/[.(]/).length > 12) return;
    this.#seen[flow].set(old, seen.add(current));
    this.#queue.push([old, current, flow, path]);
  }

  /** Every case of the type that sends the value needs a counterpart in the type that receives it. */
  #compare(old: ts.Type, current: ts.Type, flow: Flow, path: string): void {
    if (path.includes('.english.')) return this.#sentences(old, current, path);
    const [sent, received] = flow === 'gets' ? [current, old] : [old, current];
    const cases = casesOf(received);
    if (cases.some(({ flags }) => flags & (OPAQUE | ts.TypeFlags.Unknown))) return;
    for (const one of casesOf(sent)) {
      if (one.flags & OPAQUE || (!(one.flags & OBJECT) && this.#checker.isTypeAssignableTo(one, received)))
        continue;
      const other = this.#counterpart(one, cases);
      if (other !== undefined) {
        if (flow === 'gets') this.#objects(other, one, flow, path);
        else this.#objects(one, other, flow, path);
      } else if (flow === 'gives') this.#breaks.add(`${path} rejects ${this.#checker.typeToString(one)}`);
      // Lists of ids and kinds are open: a program must expect new ones.
      else if (!cases.some(({ flags }) => flags & one.flags & (LITERAL | OBJECT)))
        this.#breaks.add(
          `${path} can be ${this.#checker.typeToString(this.#checker.getBaseTypeOfLiteralType(one))}`,
        );
    }
  }

  /** A sentence's type is its text. It may be reworded, but callers must pass a value for each placeholder. */
  #sentences(old: ts.Type, current: ts.Type, path: string): void {
    const placesOf = (type: ts.Type): string[] =>
      this.#checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation).match(/(?<=\{)\w+/g) ?? [];
    for (const place of placesOf(current).filter((one) => !placesOf(old).includes(one)))
      this.#breaks.add(`${path} requires {${place}}`);
  }

  /** Finds the object with the same tag, such as `kind: 'vote'`, and the most members in common. */
  #counterpart(type: ts.Type, cases: readonly ts.Type[]): ts.Type | undefined {
    const objects = type.flags & OBJECT ? cases.filter(({ flags }) => flags & OBJECT) : [];
    if (objects.length === 1) return objects[0];
    const likeness = (other: ts.Type): number => {
      let shared = nameOf(other) === nameOf(type) ? 0.5 : 0;
      for (const member of type.getProperties()) {
        const twin = other.getProperty(member.name);
        if (twin === undefined) continue;
        const [a, b] = [this.#checker.getTypeOfSymbol(member), this.#checker.getTypeOfSymbol(twin)];
        if (tagOf(a).isLiteral() && !this.#checker.isTypeAssignableTo(tagOf(a), tagOf(b))) return 0;
        shared++;
      }
      return shared + 1 / (2 + other.getProperties().length);
    };
    return objects.filter((one) => likeness(one) > 0).sort((a, b) => likeness(b) - likeness(a))[0];
  }

  #objects(old: ts.Type, current: ts.Type, given: Flow, path: string): void {
    const checker = this.#checker;
    if (old === current) return;
    const isList = checker.isArrayLikeType(old) && checker.isArrayLikeType(current);
    const [sent, received] = given === 'gets' ? [current, old] : [old, current];
    if (isList && received.getProperty('push') && !sent.getProperty('push'))
      this.#breaks.add(`${path} ${given === 'gets' ? 'is read-only' : 'rejects a read-only list'}`);
    if (isList || (isForeign(old) && old.symbol === current.symbol)) {
      const [before, after] = [old, current].map((one) => checker.getTypeArguments(one as ts.TypeReference));
      return before?.forEach((one, i) =>
        this.#add(one, after?.[i] ?? after?.at(-1) ?? one, given, `${path}[]`),
      );
    }
    // A program gets its instances of our classes from us.
    const flow = isInstance(old) ? 'gets' : given;
    this.#members(old, current, flow, path);
    const [before, after] = [old.getStringIndexType(), current.getStringIndexType()];
    if (before && after) this.#add(before, after, flow, `${path}[]`);
    this.#signatures(old.getCallSignatures(), current.getCallSignatures(), flow, path);
    this.#signatures(old.getConstructSignatures(), current.getConstructSignatures(), flow, path);
  }

  #members(old: ts.Type, current: ts.Type, flow: Flow, path: string): void {
    const checker = this.#checker;
    // A parameter may get another type that needs fewer members.
    const isWidened = flow === 'gives' && nameOf(old) !== nameOf(current);
    for (const member of membersOf(old)) {
      const [twin, place] = [current.getProperty(member.name), `${path}.${member.name}`];
      if (twin !== undefined && !isPrivate(twin)) {
        this.#add(checker.getTypeOfSymbol(member), checker.getTypeOfSymbol(twin), flow, place);
        for (const [modifier, word] of flow === 'gets' ? RESTRICTIONS : [])
          if (has(modifier, twin.valueDeclaration) && !has(modifier, member.valueDeclaration))
            this.#breaks.add(`${homeOf(member) ?? place} is ${word}`);
      } else if (!isWidened && checker.getIndexInfosOfType(current).length === 0)
        this.#breaks.add(`${homeOf(member) ?? place} is gone`);
    }
    // Many paths lead to the same type, so a new member is named by that.
    const owner = nameOf(old)?.replace(/^__.*/, path) ?? path;
    for (const member of current.getProperties()) {
      if (old.getProperty(member.name) !== undefined || /^(?:#|__[@#])/.test(member.name)) continue;
      if (isInstance(old) && isForUsers(old))
        this.#breaks.add(
          `${homeOf(member) ?? `${owner}.${member.name}`} is new, and a subclass may have that name`,
        );
      else if (flow === 'gives' && !(member.flags & ts.SymbolFlags.Optional))
        this.#breaks.add(`${owner}.${member.name} is new and required`);
    }
  }

  /** Overloads are matched by their order. */
  #signatures(
    olds: readonly ts.Signature[],
    currents: readonly ts.Signature[],
    flow: Flow,
    path: string,
  ): void {
    const checker = this.#checker;
    for (const [i, old] of olds.entries()) {
      if (has(ts.ModifierFlags.Private, old.declaration)) continue;
      const current = currents[i] ?? currents.at(-1);
      if (current === undefined) return void this.#breaks.add(`${path} can't be called`);
      const [caller, callee] = flow === 'gets' ? [old, current] : [current, old];
      if (leastArguments(callee) > leastArguments(caller))
        this.#breaks.add(
          `${path}() ${flow === 'gets' ? 'requires another argument' : 'gets fewer arguments'}`,
        );
      for (const [place, { name }] of old.parameters.entries()) {
        if (place >= current.parameters.length && !hasRest(current)) {
          if (flow === 'gets') this.#breaks.add(`${path}(${name}) is gone`);
        } else
          this.#add(
            old.getTypeParameterAtPosition(place),
            current.getTypeParameterAtPosition(place),
            flow === 'gets' ? 'gives' : 'gets',
            `${path}(${name})`,
          );
      }
      const [before, after] = [
        checker.getReturnTypeOfSignature(old),
        checker.getReturnTypeOfSignature(current),
      ];
      if (!((flow === 'gets' ? before : after).flags & ts.TypeFlags.Void))
        this.#add(before, after, flow, `${path}()`);
    }
  }
}

function casesOf(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

/** A type parameter may narrow a tag, as in `'vote' & Kind`. */
function tagOf(type: ts.Type): ts.Type {
  return (type.isIntersection() ? type.types.find((one) => one.isLiteral()) : undefined) ?? type;
}

function membersOf(type: ts.Type): ts.Symbol[] {
  return type.getProperties().filter((member) => !isPrivate(member) && !member.name.startsWith('__@'));
}

function isPrivate({ valueDeclaration, name }: ts.Symbol): boolean {
  return name.startsWith('#') || has(ts.ModifierFlags.Private, valueDeclaration);
}

function nameOf(type: ts.Type): string | undefined {
  return (type.aliasSymbol ?? type.getSymbol())?.name;
}

function isInstance(type: ts.Type): boolean {
  return (
    ((type.getSymbol()?.flags ?? 0) & ts.SymbolFlags.Class) !== 0 &&
    type.getProperty('prototype') === undefined
  );
}

/** Programs extend the classes of the packages for users. They only create those of a tool. */
function isForUsers({ symbol }: ts.Type): boolean {
  return symbol.valueDeclaration !== undefined && !fileOf(symbol.valueDeclaration).startsWith('tools/');
}

/** Names a member by the class that declares it, because many paths and subclasses lead there. */
function homeOf({ valueDeclaration, name }: ts.Symbol): string | undefined {
  const owner = ts.findAncestor(valueDeclaration, ts.isClassDeclaration);
  const isOwn = valueDeclaration?.parent === owner || valueDeclaration?.parent.parent === owner;
  return owner && isOwn ? `${fileOf(owner)} ${owner.name?.text}.${name}` : undefined;
}

/** Returns the path of the source, also for a release's declarations. */
function fileOf(node: ts.Node): string {
  const path = relative(ROOT, node.getSourceFile().fileName);
  return path.replaceAll('\\', '/').replace(/@[^/@]+\.d\.ts$/, '.ts');
}

function typeParametersOf({ declarations = [] }: ts.Symbol): Arity {
  const type = declarations.find(
    (one) => ts.isClassDeclaration(one) || ts.isInterfaceDeclaration(one) || ts.isTypeAliasDeclaration(one),
  );
  const all = type?.typeParameters ?? [];
  return { least: all.filter((one) => one.default === undefined).length, most: all.length };
}

function has(modifier: ts.ModifierFlags, node: ts.Declaration | undefined): boolean {
  return node !== undefined && (ts.getCombinedModifierFlags(node) & modifier) !== 0;
}

/** Both versions share the types of the language and of libraries, so only their type arguments can differ. */
function isForeign(type: ts.Type): boolean {
  const file = type.getSymbol()?.declarations?.[0]?.getSourceFile().fileName;
  return (
    file?.includes('/node_modules/') === true &&
    ((type as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference) !== 0
  );
}

function leastArguments({ declaration }: ts.Signature): number {
  const parameters: readonly ts.Node[] = declaration?.parameters ?? [];
  return parameters.filter(
    (one) => ts.isParameter(one) && !(one.questionToken ?? one.initializer ?? one.dotDotDotToken),
  ).length;
}

function hasRest({ declaration }: ts.Signature): boolean {
  return declaration !== undefined && ts.hasRestParameter(declaration);
}
