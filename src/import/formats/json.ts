// Generic JSON: an array of objects, as any API might return, read as a table.
import { FileRefused } from '../refusal.js'
import type { Rows } from '../rows.js'
import type { Cell, Sheet } from '../sheet.js'
import { readTables } from '../tables.js'
import type { TextFormat } from './format.js'

type JsonObject = { readonly [name: string]: unknown }

export const json: TextFormat = {
  kind: 'json',
  isIt: text => /^\s*(?:\/\/[^\n]*\s*)*[{[]/.test(text),
  read: (text, rows) => readObjects(parseJson(text), rows),
}

/** Lenient parsing: allows comments, trailing commas, or one object per line. @throws FileRefused */
export function parseJson(text: string): unknown {
  const tidied = text.replace(/^\s*\/\/[^\n]*$/gm, '').replace(/,(\s*[}\]])/g, '$1')
  for (const attempt of [text, tidied, `[${text.trim().replace(/\}\s*\n\s*\{/g, '},{')}]`]) {
    try {
      return JSON.parse(attempt)
    } catch {
      // Try the next variant.
    }
  }
  throw new FileRefused('file-not-readable', 'The JSON is damaged or was cut off.')
}

/** @throws FileRefused */
function readObjects(answer: unknown, rows: Rows): void {
  const lists = Array.isArray(answer) ? [answer] : Object.values(answer as JsonObject)
  const things = lists.find(
    (list): list is readonly JsonObject[] =>
      Array.isArray(list) && list.length > 0 && list.every(isJsonObject),
  )
  if (things === undefined)
    throw new FileRefused('file-unknown', 'This JSON has no list of things in it.')
  const names = [...new Set(things.flatMap(thing => Object.keys(thing)))]
  const cells = (thing: JsonObject) => names.map(name => textIn(thing[name]))
  const sheet: Sheet = {
    name: null,
    rows: [
      { row: 0, cells: names },
      ...things.map((thing, at) => ({ row: at + 1, cells: cells(thing) })),
    ],
  }
  readTables([sheet], rows)
}

function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Flattens a value to a cell; a nested object becomes its display name. */
function textIn(value: unknown): Cell {
  if (value === null || value === undefined) return null
  if (Array.isArray(value)) return value.map(textIn).join(', ')
  if (!isJsonObject(value)) return typeof value === 'number' ? value : String(value)
  const { display, label, name, value: own } = value
  return textIn(display ?? label ?? name ?? own ?? JSON.stringify(value))
}
