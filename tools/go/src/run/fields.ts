import type { OutputOf } from './protocol.ts';
import { symbolsOf, type Layout, type LayoutOf } from './symbols.ts';
import { Values } from './values.ts';

/** Puts a named value on the page of a run. `undefined` removes it. */
export type Show = (name: string, value: string | undefined) => void;

const [MOST_ENTRIES, MOST_FIELDS, MOST_DEPTH] = [100, 80, 3];

/** The texts of a slice's last elements, and the bytes that they were made from. */
interface Entries {
  readonly bytes: Buffer;
  readonly from: number;
  readonly texts: readonly string[];
}

/** Shows the fields of a solution's struct. It only reads the instance's memory, so it can't change the run. */
export class Fields {
  readonly #program: string;
  readonly #show: Show;
  readonly #entries = new Map<string, Entries>();
  #shown: ReadonlyMap<string, string> = new Map();
  #services: readonly number[][] = [];
  #struct: readonly [address: number, type: number] = [0, 0];

  constructor(program: string, show: Show) {
    this.#program = program;
    this.#show = show;
  }

  /** Sets the struct to show, and the services on top of it. Go never moves them. */
  watch({ address, type, services }: OutputOf<'booted'>): void {
    this.#services = services;
    this.#struct = [address, type];
  }

  /** Shows what has changed. */
  show(memory: Buffer): void {
    if (this.#struct[0] === 0) return;
    let fields = new Map<string, string>();
    try {
      fields = this.#read(memory, symbolsOf(this.#program).layoutOf);
    } catch {
      // A solution that uses `unsafe` can mislead us. That must not hide the failure that the page is about.
      this.#struct = [0, 0];
    }
    for (const name of this.#shown.keys()) if (!fields.has(name)) this.#show(name, undefined);
    for (const [name, text] of fields) if (this.#shown.get(name) !== text) this.#show(name, text);
    this.#shown = fields;
  }

  /** Nested structs get dotted names, and each element of a slice of structs gets its own row. */
  #read(memory: Buffer, layoutOf: LayoutOf): Map<string, string> {
    const values = new Values(memory, layoutOf);
    const fields = new Map<string, string>();
    const seen = new Set([this.#struct[0]]);
    const isOwnStruct = ({ Kind, Package, Element }: Layout): boolean =>
      Kind === 'ptr' ? isOwnStruct(layoutOf(Element)) : Kind === 'struct' && /^(?:solution|$)/.test(Package);
    let count = 0;
    const visit = (name: string, at: number, layout: Layout, depth: number): void => {
      if (!values.isShown(layout) || ++count > MOST_FIELDS) return;
      if (layout.Kind === 'slice' && isOwnStruct(layoutOf(layout.Element))) {
        const { from, texts } = this.#entriesOf(name, at, layoutOf(layout.Element), values, memory);
        fields.set(`fields/len(${name})`, String(from + texts.length));
        for (const [i, text] of texts.entries()) fields.set(`entries/${name}[${from + i}]`, text);
      } else if (
        !isOwnStruct(layout) ||
        depth > MOST_DEPTH ||
        (layout.Kind === 'ptr' && values.word(at) === 0)
      ) {
        fields.set(`fields/${name}`, values.text(at, layout));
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

  /** Most steps don't change the log, so we format it only if its bytes differ. */
  #entriesOf(name: string, at: number, element: Layout, values: Values, memory: Buffer): Entries {
    const [first, length] = [values.word(at), values.word(at + 8)];
    const from = Math.max(0, length - MOST_ENTRIES);
    const bytes = memory.subarray(first + from * element.Size, first + length * element.Size);
    const known = this.#entries.get(name);
    if (element.Kind !== 'ptr' && known?.from === from && known.bytes.equals(bytes)) return known;
    const texts = Array.from({ length: length - from }, (_, i) =>
      values.text(first + (from + i) * element.Size, element),
    );
    const entries = { bytes: Buffer.from(bytes), from, texts };
    this.#entries.set(name, entries);
    return entries;
  }
}
