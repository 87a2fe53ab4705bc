// What is declared of one setting of a DHCP scope. The ledger, the API and the command line each derive their part.
import type { Why } from '../../reasons/reason.js'

/** Gives the field in the log and the schema in the API. A `range` is a number in the first, and `range-7` in the other. */
export type SettingShape =
  | 'flag'
  | 'integer'
  | 'word'
  /** May be empty, and longer than a word. */
  | 'text'
  /** A code and its bytes. The API also has a name and a value. */
  | 'option'
  | 'range'
  /** A word, or empty, which is null in the API. */
  | 'blank'
  /** An option's code. The API also takes its name. */
  | 'code'
  /** A part that is newer than its setting, and may be omitted. */
  | { readonly added: SettingShape; readonly since: number }
  /** A part that is left out unless it is set. In a request it may also be null. A check gives an `isFilled` one its default. */
  | {
      readonly optional: SettingShape
      readonly description?: string
      readonly example?: unknown
      readonly isFilled?: true
    }
  | { readonly list: SettingShape }
  | { readonly maybe: SettingShape }
  | { readonly parts: { readonly [name: string]: SettingShape } }

export const STORED_OPTION: SettingShape = { parts: { code: 'integer', hex: 'word' } }

/** The ledger's parsers. Each gives the canonical text, or notes a refusal of `field`. */
export type SettingChecks = {
  /** The command version whose rules hold. */
  readonly version: number
  address(field: string, text: string): string
  dnsName(field: string, text: string): string
  /** The text of option 15. */
  domain(field: string, text: string): string
  cidr(field: string, text: string): string
  /** A CIDR; an address becomes one. */
  place(field: string, text: string): string
  refuse(field: string, value: unknown, reason: Why): string
}

export type SettingFlag = {
  /** As in the help. One without a value also gets its `--no-` form. */
  readonly usage: string
  readonly help: string
  /** The part of the setting that it sets, if not the whole. */
  readonly part?: string
  /** Gives the API's form. Without it the text is sent, or null if that is empty. */
  readonly parse?: (text: string, refuse: (sentence: string) => never) => unknown
}

export type Setting<Value> = {
  /** In the API; with `dhcp_` before it, in history. */
  readonly name: string
  readonly description: string
  readonly shape: SettingShape
  /** Of a new scope. */
  readonly initial: Value
  /**
   * For a setting that is newer than scopes: its command version, and what holds for a scope that lacks it. Older
   * programs send all the settings that they know, so this one keeps its value when it is omitted.
   */
  readonly added?: { readonly version: number; readonly absent: Value }
  /** @returns the canonical form, which is stored */
  check?(value: Value, field: string, checks: SettingChecks): Value
  /** Without it, history has the value itself. */
  readonly history?: { write(value: Value): unknown; read(shown: unknown): Value }
  /** Its custom fields in exports and imports, named without `dhcp_`. */
  readonly fields: {
    /** A regular expression for their names, if they are not just `name`. */
    readonly names?: string
    /** The command version from which the names are ours, if that is later than the setting's. */
    readonly since?: number
    /** The same for parts that were added later. */
    readonly later?: { readonly names: string; readonly since: number }
    write(value: Value, name: string): { readonly [name: string]: string | number | boolean }
    /** @returns undefined to leave it to the default */
    read(texts: { readonly [name: string]: string }, name: string): Value | undefined
  } | null
  /** Of `ipam dhcp set`. */
  readonly flags: readonly SettingFlag[]
  /** Its line in `ipam dhcp show`, which is left out if the text is empty. */
  readonly line?: { readonly label: string; text(value: Value): string }
}

/** For JSON that people may have edited. A range is a text there. */
export function hasShape(value: unknown, shape: SettingShape): boolean {
  if (shape === 'flag') return typeof value === 'boolean'
  if (shape === 'option') return hasShape(value, STORED_OPTION)
  if (shape === 'integer' || shape === 'code') return typeof value === 'number'
  if (typeof shape === 'string') return typeof value === 'string'
  if ('added' in shape) return value === undefined || hasShape(value, shape.added)
  if ('optional' in shape) return value === undefined || hasShape(value, shape.optional)
  if ('maybe' in shape) return value == null || hasShape(value, shape.maybe)
  if ('list' in shape)
    return Array.isArray(value) && value.every(item => hasShape(item, shape.list))
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  const [given, parts] = [new Map(Object.entries(value)), Object.entries(shape.parts)]
  // Where parts may be left out, a misspelled one would pass unnoticed.
  const isStrict = parts.some(([, part]) => typeof part === 'object' && 'optional' in part)
  if (isStrict && [...given.keys()].some(name => !Object.hasOwn(shape.parts, name))) return false
  return parts.every(([name, part]) => hasShape(given.get(name), part))
}
