// Compares an imported item with the entry of what exists, field by field. The merge mode decides what is written: `fill`
// sets only empty fields, `overwrite` sets all that differ, and `keep` sets none. What is not written is named.
import { isDeepStrictEqual } from 'node:util'
import type { Entry, EntryField } from '../../export/index.js'
import { IMPORTED_TAG, timestamp } from '../../lib/index.js'
import { keyOfTag } from '../cells/field-limits.js'
import { type Clause, clause } from '../clauses/clause.js'
import type { Compared, Fields } from '../rows.js'
import { gives, spares } from '../tables/export-row-fields.js'
import type { FieldRule } from './entry-fields.js'
import type { FieldChange, MergeMode } from './types.js'

/** undefined is empty. */
type Value = Entry[EntryField] | boolean
/** A field that is being compared. `obstacle` says why it cannot change. */
type Subject = {
  readonly rule: FieldRule
  readonly obstacle: Clause | null
  readonly isWhole: boolean
  /** What the row lacks is named, and stays. */
  readonly isSpared: boolean
}

export type ObstacleOf = (field: EntryField, rule: FieldRule) => Clause | null

export const NOT_CLEARED = clause('row-not-cleared')
const isRulePiece = (name: string) => /^dhcp_rules(?:_\d+)?$/.test(name)

export class Comparison {
  readonly set: { [name: string]: unknown } = {}
  readonly changes: FieldChange[] = []
  /** The differences that stay, as in `hostname is a here and b in the file`, each before its reason if it has one. */
  readonly kept: Clause[] = []
  /** The names of the fields in `kept`. */
  readonly keptFields: string[] = []
  /** Whether the row seems to be about another thing. Undefined until a field tells. */
  isOther: boolean | undefined

  constructor(
    readonly item: Compared,
    readonly mode: MergeMode,
  ) {}

  field(field: EntryField, rule: FieldRule, here: Value, obstacleOf: ObstacleOf): void {
    const there = valueIn(this.item, field, rule)
    if (here === there) {
      this.isOther ??= rule.identifies && here !== undefined ? false : undefined
      return
    }
    const isGiven = gives(this.item, field)
    const isWhole = isGiven && !rule.isDerived
    const isSpared = isWhole && this.mode === 'overwrite' && spares(this.item, field)
    const subject = { rule, obstacle: obstacleOf(field, rule), isWhole, isSpared }
    if (rule.form === 'tags') this.#tags(subject, here as string[], there as string[])
    else if (rule.form === 'fields') this.#fields(subject, here as Fields, there as Fields)
    else if (rule.form === 'holders') this.#holders(subject, here as string[], there as string[])
    // For an empty cell, the item may have a default.
    else if (isSpared) this.#spare(subject, rule.label ?? field, here, there)
    // Without its column, an item of our own has only a default.
    else if (there === undefined ? subject.isWhole : isGiven || !this.item.own)
      this.#value(subject, rule.label ?? field, here, there)
  }

  #value(subject: Subject, name: string, here: Value, there: Value): void {
    const { rule } = subject
    if (isDeepStrictEqual(here, there)) return
    if (rule.isDerived && String(here ?? false) === there) return
    if (rule.identifies && here !== undefined && there !== undefined)
      this.isOther ??= !isSameName(String(here), String(there))
    const obstacle =
      subject.obstacle ?? (rule.isNeeded && there === undefined ? clause('row-needed') : null)
    if (!this.#decide({ ...subject, obstacle }, name, here, there)) return
    const value = rule.form === 'time' ? Reflect.get(this.item, rule.from ?? '') : there
    this.#write(subject, value ?? rule.empty ?? null)
  }

  #spare(subject: Subject, name: string, here: Value, there: Value): void {
    if (!isDeepStrictEqual(here, there)) this.#value(subject, name, here, undefined)
  }

  /** A key has only one value, so another one replaces it or is left out. */
  #tags(subject: Subject, here: readonly string[] = [], there: readonly string[] = []): void {
    const { length: changesBefore } = this.changes
    const wanted = new Map(there.map(tag => [keyOfTag(tag), tag]))
    const tags: string[] = []
    for (const old of here) {
      const [key, other] = [keyOfTag(old), wanted.get(keyOfTag(old))]
      const isDenied = this.item.isActive && key === 'status' && old !== IMPORTED_TAG
      const isGone = subject.isWhole || isDenied || this.item.staleTags?.includes(old)
      const differs = other === undefined ? isGone : other !== old
      const tag = differs && this.#decide(subject, 'tags', old, other, key) ? other : old
      if (tag !== undefined) tags.push(tag)
      wanted.delete(key)
    }
    const added = [...wanted.values()]
    if (added.length > 0 && this.#decide(subject, 'tags', undefined, added)) tags.push(...added)
    const isReplaced = subject.isWhole && !subject.isSpared && this.mode === 'overwrite'
    if (this.changes.length > changesBefore) this.#write(subject, isReplaced ? there : tags)
  }

  #fields(subject: Subject, here: Fields = {}, there: Fields = {}): void {
    const patch = new Map<string, Value | null>()
    // The rules of a DHCP scope are one text in several fields, so they are replaced or kept as a whole.
    const pieces = 'dhcp_rules' in there ? Object.keys(here).filter(isRulePiece) : []
    const ofRules = {
      ...subject,
      isSpared: false,
      rule: { ...subject.rule, isNeverFilled: true as const },
    }
    const names = Object.keys(subject.isWhole ? { ...here, ...there } : there)
    for (const name of new Set([...names, ...pieces])) {
      const [old, value] = [here, there].map(one =>
        Object.hasOwn(one, name) ? one[name] : undefined,
      )
      // The cells of other people's tables have no types.
      const isSame =
        old === value || (!this.item.own && old !== undefined && `${old}` === `${value}`)
      const of = pieces.length > 0 && isRulePiece(name) ? ofRules : subject
      if (!isSame && this.#decide(of, name, old, value)) patch.set(name, value ?? null)
    }
    if (patch.size > 0) this.#write(subject, Object.fromEntries(patch))
  }

  #holders(subject: Subject, here: readonly string[] = [], there?: readonly string[]): void {
    const missing = there?.find(name => !here.includes(name))
    if (missing !== undefined) {
      this.kept.push(clause('row-holder-left-out', { name: oneLine(missing) ?? '' }))
      this.keptFields.push('holders')
    } else if (subject.isWhole && here.some(name => !there?.includes(name)))
      this.#decide(subject, 'holders', here, there)
  }

  /** Records one difference. @returns whether it is written */
  #decide(subject: Subject, field: string, here: Value, there: Value, key = field): boolean {
    const { rule, isSpared } = subject
    const obstacle = subject.obstacle ?? (isSpared && there === undefined ? NOT_CLEARED : null)
    const isFilled = this.mode === 'fill' && here === undefined && !rule.isNeverFilled
    const shown = (value: Value) => oneLine(value === '' ? (rule.blank ?? '') : value)
    const [from, to] = [shown(here), shown(there)]
    if (obstacle === null && (isFilled || this.mode === 'overwrite')) {
      this.changes.push({ field, from, to: to ?? '' })
      return true
    }
    const name = rule.form === 'tags' ? 'a tag' : field
    if (isDeepStrictEqual(this.kept.at(-1), obstacle)) this.kept.pop()
    this.kept.push(difference(name, from, to))
    if (obstacle !== null) this.kept.push(obstacle)
    this.keptFields.push(key)
    return false
  }

  #write({ rule }: Subject, value: unknown): void {
    if ('to' in rule) this.set[rule.to] = value
  }
}

/** The item's value of the field, as an entry would have it. */
export function valueIn(item: Compared, field: EntryField, rule: FieldRule): Entry[EntryField] {
  const value = item.own?.written[field] ?? Reflect.get(item, rule.from ?? '') ?? ''
  if (value === '' || value === rule.empty) return undefined
  if (typeof value !== 'object') return rule.form === 'time' ? timestamp(value) : value
  return Object.keys(value).length === 0 ? undefined : value
}

/** null is empty. */
function difference(field: string, stored: string | null, imported: string | null): Clause {
  if (stored === null) return clause('row-empty-here', { field, imported: imported ?? 'empty' })
  if (imported === null) return clause('row-empty-in-file', { field, stored })
  return clause('row-differs', { field, stored, imported })
}

/** `web-1` is `WEB-1.example.com`. */
export function isSameName(...names: [string, string]): boolean {
  const [one = '', other = ''] = names.map(name => name.toLowerCase().replace(/\.?$/, '.'))
  return one.startsWith(other) || other.startsWith(one)
}

function oneLine(value: Value): string | null {
  if (value === undefined) return null
  const text = (Array.isArray(value) ? value.join(', ') : String(value)).replace(/\s+/g, ' ')
  return text.length > 60 ? `${text.slice(0, 60)}…` : text
}
