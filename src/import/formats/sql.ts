// Extracts the rows of selected tables from mysqldump output.

/** One table row; `row` is its line number in the dump. */
export class Record {
  constructor(
    readonly row: number,
    readonly fields: ReadonlyMap<string, string>,
  ) {}

  /** @returns null if the value is NULL or empty */
  get(name: string): string | null {
    return this.fields.get(name) || null
  }
}

const STATEMENT = /^\s*(?:CREATE TABLE|INSERT INTO)\s+`?(\w+)`?\s*\(?/gim
/** One value of a tuple, quoted or bare, followed by `,` or `)`. */
const VALUE = /\s*(?:'((?:[^'\\]|\\[\s\S]|'')*)'|([^,()']+))\s*([,)])/y

/** The records of the wanted tables, in file order. */
export function tablesOf(text: string, wanted: readonly string[]): Map<string, Record[]> {
  const tables = new Map<string, Record[]>()
  const columns = new Map<string, string[]>()
  const lineAt = lineCounter(text)
  for (const match of text.matchAll(STATEMENT)) {
    const table = match[1] ?? ''
    if (!wanted.includes(table)) continue
    const from = match.index + match[0].length
    if (/^\s*CREATE/i.test(match[0])) {
      const body = text.slice(from, text.indexOf('\n)', from))
      const names = [...body.matchAll(/^\s*`(\w+)`/gm)].map(([, name = '']) => name)
      columns.set(table, names)
      continue
    }
    const valuesKeyword = /\bVALUES\s*/gi
    valuesKeyword.lastIndex = from
    const values = valuesKeyword.exec(text)
    if (values === null) continue
    const listed = [...text.slice(from, values.index).matchAll(/`(\w+)`/g)]
    const names =
      listed.length > 0 ? listed.map(([, name = '']) => name) : (columns.get(table) ?? [])
    const records = tables.get(table) ?? []
    tables.set(table, records)
    for (const { offset, texts } of tuplesOf(text, valuesKeyword.lastIndex))
      records.push(
        new Record(lineAt(offset), new Map(names.map((name, n) => [name, texts[n] ?? '']))),
      )
  }
  return tables
}

/** The values of each `(…)` after VALUES, with the tuple's offset in the text. NULL becomes ''. */
function* tuplesOf(text: string, from: number) {
  const tupleStart = /\s*,?\s*\(/y
  tupleStart.lastIndex = from
  for (let open = tupleStart.exec(text); open !== null; open = tupleStart.exec(text)) {
    const texts: string[] = []
    const offset = tupleStart.lastIndex
    VALUE.lastIndex = offset
    for (let value = VALUE.exec(text); value !== null; value = VALUE.exec(text)) {
      const bare = value[2]?.trim()
      texts.push(bare === undefined ? unquoted(value[1] ?? '') : bare === 'NULL' ? '' : bare)
      tupleStart.lastIndex = VALUE.lastIndex
      if (value[3] === ')') break
    }
    yield { offset, texts }
  }
}

const escapes: { readonly [letter: string]: string } = { n: '\n', r: '\r', t: '\t', 0: '' }

function unquoted(text: string): string {
  return text.replaceAll("''", "'").replace(/\\([\s\S])/g, (_, one: string) => escapes[one] ?? one)
}

/** Maps offsets to line numbers; must be called with increasing offsets. */
function lineCounter(text: string): (at: number) => number {
  let line = 1
  let lineStart = 0
  return at => {
    for (
      let next = text.indexOf('\n', lineStart);
      next >= 0 && next < at;
      next = text.indexOf('\n', lineStart)
    ) {
      line++
      lineStart = next + 1
    }
    return line
  }
}
