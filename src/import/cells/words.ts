// Normalizes keywords in table cells.

const ASCII = /^[ -~]*$/
const DOT = 46
const EXCLAMATION_MARK = 33

/** `Free.`, `FREE` and `ｆｒｅｅ` all become `free`. */
export function normalizeWord(text: string): string {
  const word = (ASCII.test(text) ? text : text.normalize('NFKC')).trim().toLowerCase()
  const last = word.charCodeAt(word.length - 1)
  return last === DOT || last === EXCLAMATION_MARK ? word.replace(/(?<![.!])[.!]+$/, '') : word
}

/** Labels of a table's totals row. */
const totals: ReadonlySet<string> = new Set(
  'total|totals|sum|grand total|summe|gesamt|gesamtsumme|somme|suma|totale|合计|总计|小计'.split(
    '|',
  ),
)

export function isTotal(text: string): boolean {
  return totals.has(normalizeWord(text).replace(/\s*:$/, ''))
}
