/** Matches a comment and the spaces before it. No starter has a string that looks like a comment. */
const COMMENT = /( *)(?:\/\/.*|\/\*[^]*?\*\/)/g;

/** Translates the comments in source code. `say` gets each comment as one line, and may return several lines. */
export function withComments(source: string, say: (text: string) => string): string {
  return source.replace(COMMENT, (comment: string, indent: string) => {
    const [start = ''] = /\/\/|\/\*\*?/.exec(comment) ?? [];
    const text = comment.replace(/\*\/$/, '').replace(/^ *(\/\/|\/\*\*?|\*)/gm, '');
    const english = text.trim().replace(/\s*\n\s*/g, ' ');
    const said = say(english);
    if (said === english) return comment;
    if (start === '//') return `${indent}// ${said}`;
    if (!said.includes('\n')) return `${indent}${start} ${said} */`;
    const lines = said.split('\n').map((line) => `${indent} * ${line}`.trimEnd());
    return [`${indent}${start}`, ...lines, `${indent} */`].join('\n');
  });
}

/** Reports whether two source files differ only in comments and white space. */
export function hasSameCode(one: string, other: string): boolean {
  const codeOf = (source: string): string => source.replace(COMMENT, '').replace(/\s+/g, '');
  return codeOf(one) === codeOf(other);
}
