// Extracts the rows of selected tables from mysqldump output.
import { addressesIn } from '../completeness/address-finder.js'
import { NameList } from '../name-list.js'
import type { RowEmitter } from '../row-emitter.js'
import { unescaped } from '../tables/table-row.js'
import { ReadFields } from './read-fields.js'

/** One table row; `row` is its line number in the dump. */
export class Record {
  constructor(
    readonly row: number,
    readonly fields: ReadFields,
  ) {}

  /** phpIPAM stores its texts with HTML entities. @returns null if the value is NULL or empty */
  get(name: string): string | null {
    return unescaped(this.fields.get(name) ?? '') || null
  }
}

const STATEMENT =
  /^[ \t]*(?:(CREATE) TABLE(?: IF NOT EXISTS)?|(?:INSERT|REPLACE)(?: IGNORE| DELAYED| )* INTO)\s+(?:[`"]?\w+[`"]?\.)?[`"]?(\w+)[`"]?\s*\(?/gim
/** Blanks and comments. */
const GAP = /(?:\s|\/\*(?:[^*]|\*(?!\/))*\*\/|(?:--|#)[^\n]*\n)*/.source
/** A string, which may follow a character set (`_binary`) or a letter (`b`, `x`, `n`); or a bare word, such as `NOW()`. */
const LITERAL =
  /(?:_\w+\s*)?(?:([bxn]?)('[^'\\]*(?:(?:\\[\s\S]|'')[^'\\]*)*'|"[^"\\]*(?:(?:\\[\s\S]|"")[^"\\]*)*")|([\w.+-]+(?:\(\))?))/
    .source
const VALUE = new RegExp(`${GAP}${LITERAL}${GAP}([,)])`, 'iy')
const TUPLE_START = new RegExp(`${GAP}(?:,${GAP})?\\(`, 'y')
const RANGE_JOINT = /^ ?(?:-|\u2013|bis|to) ?$/
/** As in `10.0.0.2-99`. */
const RANGE_END = /^ ?(?:-|\u2013|bis|to) ?\.?\d{1,3}(?![\w/]|\.\d)/
const RANGE_END_CHARACTERS = 12

/** The records of the wanted tables, in file order. What cannot be read of them is reported. */
export function tablesOf(
  text: string,
  wanted: readonly string[],
  rows: RowEmitter,
): Map<string, Record[]> {
  const tables = new Map<string, Record[]>(wanted.map(table => [table, []]))
  const columns = new Map<string, string[]>()
  const skipped = new NameList('row-tables-left-out')
  const lineAt = lineCounter(text)
  const statements = [...text.matchAll(STATEMENT)]
  for (const [at, { 0: head, 1: create, 2: table = '', index }] of statements.entries()) {
    const from = index + head.length
    const body = text.slice(from, statements[at + 1]?.index)
    const records = tables.get(table)
    if (records === undefined) {
      if (create === undefined) skipped.add(table)
      // The addresses in logs and settings are not inventory.
      const [first, last] = [lineAt(index), lineAt(from + body.length - 1)]
      for (let row = first; row <= last; row++) {
        rows.irrelevant(row)
        rows.mentions.ignoreRow(null, row)
      }
    } else if (create !== undefined) {
      const names = body.split('\n)', 1)[0]?.matchAll(/(?:^|,)\s*[`"](\w+)[`"]\s+\w/gm) ?? []
      columns.set(
        table,
        [...names].map(([, name = '']) => name),
      )
    } else {
      const [opening = '', list = ''] = /^([^']*?)\bVALUES?\b(?![`"])/i.exec(body) ?? []
      const names = list.match(/[^\s,()`"]+/g) ?? columns.get(table) ?? []
      let number = 0
      for (const { offset, texts } of tuplesOf(body, opening.length)) {
        number++
        const row = lineAt(from + offset)
        if (texts?.length !== names.length)
          rows.unread(row, `${table}: row ${number} of this statement cannot be read`)
        else
          records.push(
            new Record(
              row,
              new ReadFields(new Map(names.map((name, n) => [name, texts[n] ?? '']))),
            ),
          )
      }
    }
  }
  rows.notes.push(...skipped.notes)
  return tables
}

/** Reduces each line to its table's name and its addresses. Any column may hold a secret, even a custom one. */
export function onlyAddresses(text: string): string {
  let table = ''
  const lines = text.split('\n').map(line => {
    const [statement] = line.matchAll(STATEMENT)
    table = statement?.[2] ?? table
    let kept = ''
    let from = 0
    for (const { at, end } of addressesIn(line)) {
      const isRangeEnd = from > 0 && RANGE_JOINT.test(line.slice(from, at))
      const lastOctet = RANGE_END.exec(line.slice(end, end + RANGE_END_CHARACTERS))?.[0] ?? ''
      kept += `${isRangeEnd ? '-' : ' … '}${line.slice(at, end)}${lastOctet}`
      from = end
    }
    return kept === '' ? '' : `${table}:${kept}`
  })
  return lines.join('\n')
}

/** The values of each `(…)` after VALUES, with the tuple's offset. It ends at one that cannot be read, whose `texts` is null. */
function* tuplesOf(
  text: string,
  from: number,
): Generator<{ offset: number; texts: string[] | null }> {
  TUPLE_START.lastIndex = from
  if (!TUPLE_START.test(text)) return yield { offset: from, texts: null }
  do {
    const texts: string[] = []
    const offset = TUPLE_START.lastIndex
    VALUE.lastIndex = offset
    for (let isOpen = true; isOpen;) {
      const value = VALUE.exec(text)
      if (value === null) return yield { offset, texts: null }
      texts.push(textOf(value))
      isOpen = value[4] === ','
    }
    TUPLE_START.lastIndex = VALUE.lastIndex
    yield { offset, texts }
  } while (TUPLE_START.test(text))
}

const escapes: { readonly [letter: string]: string } = {
  n: '\n',
  r: '\r',
  t: '\t',
  0: '',
  b: '',
  Z: '',
}

/** NULL becomes ''. */
function textOf([, letter = '', quoted, bare = '']: RegExpExecArray): string {
  const content = quoted?.slice(1, -1)
  // `x'41'` is `0x41`, and `b'1'` is `0b1`.
  const word = content === undefined ? bare : `0${letter.toLowerCase()}${content}`
  if (content !== undefined && !/[bx]/i.test(letter))
    return content.replace(/\\([\s\S])|''|""/g, (pair, one?: string) =>
      one === undefined ? (pair[0] === quoted?.[0] ? pair.slice(1) : pair) : (escapes[one] ?? one),
    )
  if (/^0(?:b[01]+|x0[01])$/.test(word)) return String(Number(word))
  if (word.startsWith('0x')) return Buffer.from(word.slice(2), 'hex').toString()
  return /^null$/i.test(word) ? '' : word
}

/** Maps offsets to line numbers; must be called with increasing offsets. */
function lineCounter(text: string): (at: number) => number {
  let line = 1
  // One line of a dump may have thousands of rows, so its end is searched for only once.
  let lineEnd = text.indexOf('\n')
  return at => {
    for (; lineEnd >= 0 && lineEnd < at; lineEnd = text.indexOf('\n', lineEnd + 1)) line++
    return line
  }
}
