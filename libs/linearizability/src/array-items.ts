/** The text of an array's item, and the line where it begins. */
export interface Item {
  readonly text: string;
  readonly line: number;
}

/** Splits a JSON array into its items incrementally, without parsing them. */
export class ArrayItems {
  #line: number;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #isClosed = false;
  /** The first line with text after the array. */
  #extraLine: number | undefined;
  #item: { text: string; readonly line: number } | undefined;

  /** @param line the line where the text begins. */
  constructor(line: number) {
    this.#line = line;
  }

  /** Reads the next piece, and returns the items that end in it. */
  push(text: string): Item[] {
    const items: Item[] = [];
    let from = 0;
    for (let i = 0; i < text.length; i++) {
      const char = text.charAt(i);
      if (char === '\n') this.#line += 1;
      if (this.#skips(char)) continue;
      if (this.#isClosed) this.#extraLine ??= this.#line;
      else if (this.#depth === 1 && (char === ',' || char === ']')) {
        if (this.#item !== undefined)
          items.push({ ...this.#item, text: this.#item.text + text.slice(from, i) });
        this.#item = undefined;
        this.#isClosed = char === ']';
      } else {
        if (this.#depth === 1 && this.#item === undefined) {
          this.#item = { text: '', line: this.#line };
          from = i;
        }
        if (char === '"') this.#isInString = true;
        else if (char === '[' || char === '{') this.#depth += 1;
        else if (char === ']' || char === '}') this.#depth -= 1;
      }
    }
    if (this.#item !== undefined) this.#item.text += text.slice(from);
    return items;
  }

  /** The beginning of the item that hasn't ended yet. */
  get openItem(): Item | undefined {
    return this.#item;
  }

  /** Says what is wrong with the array, if the file ends here. */
  problem(): { readonly line: number; readonly reason: string } | undefined {
    if (this.#extraLine !== undefined)
      return { line: this.#extraLine, reason: 'there is text after the array' };
    if (this.#isClosed) return undefined;
    return { line: this.#item?.line ?? this.#line, reason: 'a bracket or a string is never closed' };
  }

  /** Passes over white space and the contents of strings. */
  #skips(char: string): boolean {
    if (!this.#isInString) return char.trim() === '';
    if (char === '"' && !this.#isEscaped) this.#isInString = false;
    this.#isEscaped = char === '\\' && !this.#isEscaped;
    return true;
  }
}
