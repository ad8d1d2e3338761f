/** A formula can start at the beginning of a cell, or after a character that some locales use as the separator. */
const FORMULA = /(^|[;|\t\r\n])(?=["\s]*[=+\-@＝＋－＠])/g;

/** Escapes whatever a spreadsheet could run as a formula. Negative numbers and the platforms' lone dash stay. */
export function spreadsheetText(text: string): string {
  return /^-[\d.,]*$/.test(text) ? text : text.replace(FORMULA, "$1'");
}
