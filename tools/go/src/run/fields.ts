import { compare, copyOf, type ChangeListener, type Copy } from './copies.ts';
import type { Machine } from './machine.ts';
import type { OutputOf } from './protocol.ts';
import type { Reads } from './reads.ts';
import { symbolsOf, type Layout, type LayoutOf } from './symbols.ts';
import { Values, type Variable } from './values.ts';

/** Puts a named value on the page of a run. `undefined` removes it. */
export type FieldSetter = (name: string, value: string | undefined) => void;

const [MAX_ENTRIES, MAX_FIELDS, MAX_DEPTH] = [100, 80, 3];

type Memory = Pick<Machine, 'bytes' | 'words'>;
type Row = readonly [name: string, text: string];

/** One field of the struct. A slice of structs has several rows. */
interface Field extends Variable {
  readonly format: (values: Values, view: DataView) => Row[];
  readonly isLog?: true;
  rows: readonly Row[];
  /** What the rows were made from. */
  reads?: Reads;
  /** The value at the latest mark. */
  copy?: Copy | undefined;
}

/** Shows the fields of a solution's struct. It only reads the instance's memory, so it can't change the run. */
export class Fields {
  readonly #program: string;
  readonly #setField: FieldSetter;
  #fields: readonly Field[] = [];
  /** The pointers that led to the fields. */
  #pointers: Reads | undefined;
  /** The rows of fields that have been replaced since the last call of `show`. */
  readonly #outdated: Row[] = [];
  #services: readonly number[][] = [];
  #struct: readonly [address: number, type: number] = [0, 0];

  constructor(program: string, setField: FieldSetter) {
    this.#program = program;
    this.#setField = setField;
  }

  /** Sets the struct to show, and the services on top of it. Go never moves them. */
  watch({ address, type, services }: Pick<OutputOf<'booted'>, 'address' | 'type' | 'services'>): void {
    this.#services = services;
    this.#struct = [address, type];
    this.#pointers = undefined;
  }

  /** Shows what has changed. Comparing the logs takes longest, so the caller may leave that for later. */
  show(memory: Memory, skipsLogs = false): void {
    if (this.#struct[0] === 0) return;
    const before: Row[] = [];
    let after: Row[] = [];
    try {
      after = this.#update(memory, before, skipsLogs);
    } catch {
      // A solution that uses `unsafe` can mislead us. That must not hide the failure that the page is about.
      this.#struct = [0, 0];
      before.push(...this.#fields.flatMap(({ rows }) => rows));
    }
    if (before.length + after.length === 0) return;
    const [old, now] = [new Map(before), new Map(after)];
    for (const name of old.keys()) if (!now.has(name)) this.#setField(name, undefined);
    for (const [name, text] of now) if (old.get(name) !== text) this.#setField(name, text);
  }

  /** Reports what has changed since the last call. */
  compare({ bytes, words }: Memory, onChange: ChangeListener): void {
    if (this.#struct[0] === 0) return;
    try {
      this.#followPointers(bytes, words);
      for (const field of this.#fields) {
        const { name, at, layout, copy } = field;
        if (layout.Name === 'sync.Mutex' || (copy?.at === at && copy.reads.areUnchanged(words))) continue;
        field.copy = copyOf(new Values(bytes, symbolsOf(this.#program).layoutOf), words, field, copy);
        if (copy !== undefined) compare(name, copy, field.copy, onChange);
      }
    } catch {
      // As in `show`. An error here would end the program.
    }
  }

  /** Returns the fields. The result is the same array until a pointer that leads to them changes. */
  variables({ bytes, words }: Memory): readonly Variable[] {
    this.#followPointers(bytes, words);
    return this.#fields;
  }

  #followPointers(memory: Buffer, view: DataView): void {
    if (this.#pointers?.areUnchanged(view) === true) return;
    const { layoutOf } = symbolsOf(this.#program);
    const [old, values] = [this.#fields, new Values(memory, layoutOf)];
    this.#fields = this.#find(values, layoutOf);
    this.#pointers = values.reads;
    this.#outdated.push(...old.flatMap(({ rows }) => rows));
    for (const field of this.#fields) field.copy = old.find(({ name }) => name === field.name)?.copy;
  }

  /** Returns the rows of the fields whose memory has changed, and adds their earlier rows to `before`. */
  #update({ bytes: memory, words: view }: Memory, before: Row[], skipsLogs: boolean): Row[] {
    const { layoutOf } = symbolsOf(this.#program);
    this.#followPointers(memory, view);
    before.push(...this.#outdated.splice(0));
    const after: Row[] = [];
    for (const field of this.#fields) {
      if (field.reads !== undefined && ((skipsLogs && field.isLog) || field.reads.areUnchanged(view)))
        continue;
      const values = new Values(memory, layoutOf);
      before.push(...field.rows);
      field.rows = field.format(values, view);
      field.reads = values.reads;
      after.push(...field.rows);
    }
    return after;
  }

  /** Nested structs get dotted names, and each element of a slice of structs gets its own row. */
  #find(values: Values, layoutOf: LayoutOf): Field[] {
    const fields: Field[] = [];
    const seen = new Set([this.#struct[0]]);
    const isOwnStruct = ({ Kind, Package, Element }: Layout): boolean =>
      Kind === 'ptr' ? isOwnStruct(layoutOf(Element)) : Kind === 'struct' && /^(?:solution|$)/.test(Package);
    let count = 0;
    const visit = (name: string, at: number, layout: Layout, depth: number): void => {
      if (!values.isShown(layout) || ++count > MAX_FIELDS) return;
      if (layout.Kind === 'slice' && isOwnStruct(layoutOf(layout.Element))) {
        fields.push({
          name,
          at,
          layout,
          rows: [],
          isLog: true,
          format: entriesOf(name, at, layoutOf(layout.Element)),
        });
      } else if (
        !isOwnStruct(layout) ||
        depth > MAX_DEPTH ||
        (layout.Kind === 'ptr' && values.word(at) === 0)
      ) {
        fields.push({
          name,
          at,
          layout,
          rows: [],
          format: (now) => [[`fields/${name}`, now.text(at, layout)]],
        });
      } else if (layout.Kind === 'struct') {
        for (const { Name, Offset, Type } of layout.Fields)
          visit(name === '' ? Name : `${name}.${Name}`, at + Offset, layoutOf(Type), depth + 1);
      } else if (!seen.has(values.word(at))) {
        seen.add(values.word(at));
        visit(name, values.word(at), layoutOf(layout.Element), depth);
      }
    };
    visit('', this.#struct[0], layoutOf(this.#struct[1]), 0);
    for (const [address = 0, type = 0] of this.#services) {
      if (address === 0 || seen.has(address)) continue;
      seen.add(address);
      visit('service', address, layoutOf(type), 0);
    }
    return fields;
  }
}

/** A log changes at its end, so the other entries keep their rows. */
function entriesOf(name: string, at: number, element: Layout): Field['format'] {
  let known = new Map<number, { readonly index: number; readonly row: Row; readonly reads: Reads }>();
  return (values, view) => {
    const first = values.word(at);
    const length = values.word(at + 8);
    const rows: Row[] = [[`fields/len(${name})`, String(length)]];
    const before = known;
    known = new Map();
    for (let index = Math.max(0, length - MAX_ENTRIES); index < length; index++) {
      const address = first + index * element.Size;
      let entry = before.get(address);
      if (entry?.index !== index || !entry.reads.areUnchanged(view)) {
        const own = values.fresh();
        entry = { index, row: [`entries/${name}[${index}]`, own.text(address, element)], reads: own.reads };
      }
      known.set(address, entry);
      values.reads.include(entry.reads);
      rows.push(entry.row);
    }
    return rows;
  };
}
