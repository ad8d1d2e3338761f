import { Reads } from './reads.ts';
import type { Layout, LayoutOf } from './symbols.ts';

const WORD = 8;
const MAX_ITEMS = 16;
const SLOTS_IN_GROUP = 8;
const MAX_CHARACTERS = 60;
const MAX_DEPTH = 4;
/** A type's own description is followed by those of a map's key, element and group of slots. */
const GROUP_OF_MAP = 64;
/** `time.Time` counts from 1885 or from the year 1. Our clock starts one millisecond after 2025 begins. */
const [SECONDS_FROM_1885, SECONDS_FROM_1] = [4_417_977_600, 63_871_286_400];
const SHOWN_OF_LIBRARY = /^(?:time\.(?:Time|Duration)|sync\.Mutex|atomic\.(?:Bool|U?[iI]nt\d+))$/;

/** A place in a program's memory. */
export interface Variable {
  readonly name: string;
  readonly at: number;
  readonly layout: Layout;
}

/** Formats the values in the memory of a Go program. */
export class Values {
  /**
   * Everything that the results so far depend on, and that can change. Go never changes a string's bytes or the value
   * in an interface, so it's enough to watch the pointers to those. They make up most of a log.
   */
  readonly reads = new Reads();
  readonly #memory: Buffer;
  readonly #layoutOf: LayoutOf;
  readonly #watchesInterfaces: boolean;
  /** The addresses that `reads` leaves out while we format the value in an interface. */
  #unwatched = { from: 0, to: 0 };

  /** @param watchesInterfaces if false, `reads` also leaves out all that the value in an interface points to. */
  constructor(memory: Buffer, layoutOf: LayoutOf, watchesInterfaces = true) {
    this.#watchesInterfaces = watchesInterfaces;
    this.#memory = memory;
    this.#layoutOf = layoutOf;
  }

  /** Returns a formatter for the same memory that has read nothing yet. */
  fresh({ watchesInterfaces = true } = {}): Values {
    return new Values(this.#memory, this.#layoutOf, watchesInterfaces);
  }

  /** Reads a pointer or a length. They have 64 bits, but fit into 32. */
  word(at: number): number {
    return this.#read(at, 4).readUInt32LE(at);
  }

  /** False for channels, functions, connections, timers and the like, whose insides tell a student nothing. */
  isShown({ Kind, Name, Package, Element }: Layout): boolean {
    if (Package === '' && Kind !== 'map' && Element !== 0) return this.isShown(this.#layoutOf(Element));
    if (/^(?:bool|string|u?int\d*)$/.test(Kind)) return true;
    if (Package !== '' && !Package.startsWith('solution')) return SHOWN_OF_LIBRARY.test(Name);
    return !/^(?:chan|func|unsafe\.Pointer|complex\d+)$/.test(Kind) && !Name.endsWith('.Persister');
  }

  /** Formats the value at an address. */
  text(at: number, layout: Layout, depth = 0): string {
    if (depth > MAX_DEPTH) return '…';
    const inner = (place: number, type: number): string => this.text(place, this.#layoutOf(type), depth + 1);
    switch (layout.Kind) {
      case 'struct':
        return this.#ofLibrary(at, layout, inner) ?? this.#struct(at, layout, inner);
      case 'ptr':
        return this.word(at) === 0 ? 'nil' : inner(this.word(at), layout.Element);
      case 'slice':
        return this.#list(this.word(at), this.word(at + WORD), layout.Element, inner);
      case 'array':
        return this.#list(at, layout.Length, layout.Element, inner);
      case 'interface':
        return this.#dynamic(at, layout, inner);
      case 'map':
        return this.#map(this.word(at), layout, inner);
      default:
        return this.#scalar(at, layout);
    }
  }

  /** Like {@link text}, but keeps the end of a long string, where an append changes it. */
  ending(at: number, layout: Layout): string {
    if (layout.Kind !== 'string' || this.word(at + WORD) <= MAX_CHARACTERS) return this.text(at, layout);
    const size = MAX_CHARACTERS / 2;
    const from = this.word(at) + this.word(at + WORD) - size;
    return JSON.stringify(`…${this.#memory.toString('utf8', from, from + size)}`);
  }

  /** Like {@link text}, but doesn't shorten a string. */
  whole(at: number, layout: Layout): string {
    if (layout.Kind !== 'string') return this.text(at, layout);
    const from = this.word(at);
    return JSON.stringify(this.#memory.toString('utf8', from, from + this.word(at + WORD)));
  }

  /** Lists a value's fields, entries or last elements, with names such as `.Term` and `[3]`. */
  partsOf(at: number, layout: Layout, most: number): { variables?: Variable[] | undefined; length?: number } {
    const { Kind, Element, Fields, Name } = layout;
    const part = (name: string, place: number, type: number): Variable => ({
      name,
      at: place,
      layout: this.#layoutOf(type),
    });
    if (Kind === 'ptr' && this.word(at) !== 0)
      return this.partsOf(this.word(at), this.#layoutOf(Element), most);
    if (Kind === 'map') {
      const entries = this.#entries(this.word(at), layout, most, (key, type) =>
        this.text(key, this.#layoutOf(type)),
      );
      return { variables: entries?.map(([key, ...value]) => part(`[${key}]`, ...value)) };
    }
    if (Kind === 'struct' && !SHOWN_OF_LIBRARY.test(Name)) {
      const all = Fields.map((field) => part(`.${field.Name}`, at + field.Offset, field.Type));
      return { variables: all.filter((field) => this.isShown(field.layout)) };
    }
    if ((Kind !== 'slice' && Kind !== 'array') || this.#layoutOf(Element).Kind === 'uint8') return {};
    const [first, length] = Kind === 'slice' ? [this.word(at), this.word(at + WORD)] : [at, layout.Length];
    const variables: Variable[] = [];
    for (let i = Math.max(0, length - most); i < length; i++)
      variables.push(part(`[${i}]`, first + i * this.#layoutOf(Element).Size, Element));
    return { variables, length };
  }

  /** Returns the memory, for reading these bytes. */
  #read(at: number, size: number): Buffer {
    if (at < this.#unwatched.from || at >= this.#unwatched.to) this.reads.add(this.#memory, at, size);
    return this.#memory;
  }

  #scalar(at: number, { Kind, Name, Size }: Layout): string {
    if (Kind === 'string') {
      const [from, length] = [this.word(at), this.word(at + WORD)];
      const shown = Math.min(length, MAX_CHARACTERS);
      const text = this.#memory.toString('utf8', from, from + shown);
      return JSON.stringify(length > shown ? `${text}…` : text);
    }
    const memory = this.#read(at, Size);
    if (Kind === 'bool') return String(memory[at] !== 0);
    if (Kind.startsWith('float'))
      return String(Size === 4 ? memory.readFloatLE(at) : memory.readDoubleLE(at));
    if (Name === 'time.Duration') return milliseconds(Number(memory.readBigInt64LE(at)) / 1e6);
    if (Kind.startsWith('int'))
      return String(Size === WORD ? memory.readBigInt64LE(at) : memory.readIntLE(at, Size));
    if (Kind.startsWith('uint'))
      return String(Size === WORD ? memory.readBigUInt64LE(at) : memory.readUIntLE(at, Size));
    return Kind;
  }

  #struct(at: number, { Fields }: Layout, inner: Inner): string {
    const shown = Fields.filter(({ Type }) => this.isShown(this.#layoutOf(Type)));
    return `{${shown.map(({ Name, Offset, Type }) => `${Name}: ${inner(at + Offset, Type)}`).join(', ')}}`;
  }

  #ofLibrary(at: number, { Name, Fields }: Layout, inner: Inner): string | undefined {
    if (Name === 'sync.Mutex') return this.word(at) % 2 === 1 ? 'locked' : 'unlocked';
    if (Name === 'atomic.Bool') return String(this.word(at) !== 0);
    const last = Fields.at(-1);
    if (Name.startsWith('atomic.') && last !== undefined) return inner(at + last.Offset, last.Type);
    if (Name !== 'time.Time') return undefined;
    const wall = this.#read(at, 2 * WORD).readBigUInt64LE(at);
    const extra = Number(this.#memory.readBigInt64LE(at + WORD));
    if (wall === 0n && extra === 0) return 'time.Time{}';
    const seconds =
      wall >> 63n === 1n ? Number((wall >> 30n) % 2n ** 33n) - SECONDS_FROM_1885 : extra - SECONDS_FROM_1;
    return milliseconds(seconds * 1000 + Number(wall % 2n ** 30n) / 1e6 - 1);
  }

  #list(first: number, length: number, element: number, inner: Inner): string {
    const { Kind, Size } = this.#layoutOf(element);
    if (Kind === 'uint8') return `[${length}]byte`;
    const from = Math.max(0, length - MAX_ITEMS);
    const items = Array.from({ length: length - from }, (_, i) => inner(first + (from + i) * Size, element));
    return `[${[...(from === 0 ? [] : [`… (${from})`]), ...items].join(', ')}]`;
  }

  #dynamic(at: number, { Length: methods }: Layout, inner: Inner): string {
    if (this.word(at) === 0) return 'nil';
    // With methods, the first word points to a table that has the type second.
    const type = methods === 0 ? this.word(at) : this.word(this.word(at) + WORD);
    const layout = this.#layoutOf(type);
    // A value that is only a pointer is stored in the interface itself.
    if (!this.isShown(layout) || (layout.Size === WORD && /struct|array/.test(layout.Kind)))
      return layout.Name;
    const [outer, data] = [this.#unwatched, this.word(at + WORD)];
    const isPointer = /ptr|map/.test(layout.Kind);
    if (!this.#watchesInterfaces) this.#unwatched = { from: 0, to: Infinity };
    else if (!isPointer) this.#unwatched = { from: data, to: data + layout.Size };
    const text = inner(isPointer ? at + WORD : data, type);
    this.#unwatched = outer;
    return text;
  }

  /** Of a large map, we show only the size. */
  #map(header: number, layout: Layout, inner: Inner): string {
    const pairs = this.#entries(header, layout, SLOTS_IN_GROUP, inner)?.map(
      ([key, ...value]) => `${key}: ${inner(...value)}`,
    );
    return `map[${pairs?.sort().join(', ') ?? `… (${this.word(header)})`}]`;
  }

  /** A small map is one group of slots. A larger one has tables of groups, and we read it if it has only one. */
  #entries(
    header: number,
    { Element: type }: Layout,
    most: number,
    inner: Inner,
  ): [key: string, at: number, type: number][] | undefined {
    if (header === 0 || this.word(header) === 0) return [];
    const { Size, Fields } = this.#layoutOf(this.word(type + GROUP_OF_MAP));
    const slots = Fields[1];
    const slot = slots && this.#layoutOf(this.#layoutOf(slots.Type).Element);
    const [key, value] = slot?.Fields ?? [];
    const [directory, tables] = [this.word(header + 2 * WORD), this.word(header + 3 * WORD)];
    if (slots?.Name.toLowerCase() !== 'slots' || !slot || !key || !value) return undefined;
    if (tables > 1 || this.word(header) > most) return undefined;
    const first = tables === 0 ? directory : this.word(this.word(directory) + 2 * WORD);
    const length = tables === 0 ? 1 : this.word(this.word(directory) + 3 * WORD) + 1;
    return Array.from({ length }, (_, i) => first + i * Size).flatMap((group) =>
      [...this.#read(group, WORD).subarray(group, group + WORD)].flatMap(
        (control, i): [string, number, number][] => {
          const at = group + slots.Offset + i * slot.Size;
          return control < 128 ? [[inner(at + key.Offset, key.Type), at + value.Offset, value.Type]] : [];
        },
      ),
    );
  }
}

/** Formats a part of a value, given its address and the address of its type. */
type Inner = (at: number, type: number) => string;

function milliseconds(ms: number): string {
  return `${Math.round(ms * 10) / 10} ms`;
}
