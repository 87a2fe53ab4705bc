// Reads single values of our own export.
import { type NumberKind, numberKinds, parseMac } from '../../ledger/index.js'
import { readAddress } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { readDateCell } from '../cells/date-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { type CodeWith, clause, english, type Sentence, uncoded } from '../clauses/clause.js'
import type { Fields } from '../rows.js'

/** Reads a field of one record. @returns null if it is empty */
export type FieldGetter = (field: string) => string | null

/** An invalid value, which means the file was edited after the export. */
export class InvalidValue extends Error {
  readonly reason: Sentence

  constructor(...reason: Sentence) {
    super(english(reason))
    this.reason = reason
  }
}

export function cidrIn(get: FieldGetter, field = 'network'): string {
  const text = get(field) ?? ''
  return cidrOf(text) ?? throwInvalid(text, 'a network')
}

export function addressIn(text: string | null): string {
  return readAddress(text ?? '') ?? throwQuoting('row-not-address', text ?? '')
}

export function expiryIn(get: FieldGetter): number | null {
  const text = get('expires_at')
  const moment = text === null ? { ms: null } : readDateCell(text, null)
  return 'ms' in moment ? moment.ms : throwInvalid(text ?? '', 'a date or time')
}

export function numberIn(get: FieldGetter, field: string): number | null {
  const text = get(field)
  if (text === null) return null
  return /^\d{1,10}$/.test(text) ? Number(text) : throwInvalid(text, `a whole number for ${field}`)
}

export function flagIn(get: FieldGetter, field: string): boolean {
  const text = get(field) ?? 'false'
  if (!/^(?:true|false)$/i.test(text)) throwInvalid(text, `true or false for ${field}`)
  return text.toLowerCase() === 'true'
}

export function kindIn(get: FieldGetter): NumberKind {
  return choiceIn(get('kind'), numberKinds.names, 'a kind of number')
}

export function choiceIn<Name extends string>(
  text: string | null,
  names: readonly Name[],
  what?: string,
): Name {
  const wanted = text?.trim().toLowerCase()
  return (
    names.find(name => name.toLowerCase() === wanted) ??
    throwInvalid(text ?? '', what ?? `one of ${names.join(', ')}`)
  )
}

export function macIn(get: FieldGetter): string | null {
  const text = get('mac')?.trim()
  return text ? (parseMac(text) ?? throwQuoting('row-not-mac', text)) : null
}

/** As they are stored: `a=` is `a`. */
export function tagListIn(get: FieldGetter): readonly string[] {
  return listIn(get('tags'), 'tags').map(tag => tag.replace(/^([^=]*)=$/, '$1'))
}

export function listIn(text: string | null, what: string): readonly string[] {
  if (text === null) return []
  if (!text.startsWith('[')) return text.split(/,\s*/)
  const list = jsonIn(text) as unknown[]
  return list.every(one => typeof one === 'string') ? list : throwInvalid(text, `a list of ${what}`)
}

export function fieldsIn(text: string | null): Fields {
  if (text === null) return {}
  const fields = text.trimStart().startsWith('{') ? (jsonIn(text) as Fields) : null
  const isFlat = fields !== null && Object.values(fields).every(value => typeof value !== 'object')
  return isFlat ? fields : throwInvalid(text, 'a JSON object of strings, numbers and booleans')
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return throwInvalid(text, 'JSON')
  }
}

export function throwQuoting(code: CodeWith<'text'>, text: string): never {
  throw new InvalidValue(clause(code, { text: excerptOf(text) }))
}

export function throwInvalid(text: string, expected: string): never {
  throw new InvalidValue(uncoded(`'${excerptOf(text)}' is not ${expected}`))
}
