// One table row, with cells accessed by column meaning.

import { keyOfTag } from '../cells/field-limits.js'
import { type Status, statusInColumn } from '../cells/status-words.js'
import { readTags } from '../cells/tags-cell.js'
import { readVlan, type Vlan } from '../cells/vlan-cell.js'
import { normalizeWord } from '../cells/words.js'
import type { Fields, Labelled } from '../rows.js'
import type { Column } from './column-uses.js'
import { type ColumnMeaning, normalizeHeader } from './header-words.js'
import { type Cell, type SheetRow, textOf, textsOf } from './sheet.js'

/** Other programs' names for the default VRF. */
const defaultVrfNames: ReadonlySet<string> = new Set(['global', 'default'])
const yesWords: ReadonlySet<string> = new Set(
  'yes y ja j true wahr vrai 1 x ✓ ✔ oui sí si sì sim 是'.split(' '),
)

/** phpIPAM's headers for the status column. */
const phpipamHeaders: ReadonlySet<string> = new Set(['ipstate', 'tag'])

/** A vertically merged cell fills every row that it spans, but for these: an address is still only one. */
const unmergedMeanings: ReadonlySet<ColumnMeaning> = new Set(['address', 'first', 'last'])

/** @returns null for the default VRF */
export function vrfOf(name: string): string | null {
  return name === '' || defaultVrfNames.has(normalizeWord(name)) ? null : name
}

export class Columns {
  readonly all: readonly Column[]
  /** A column's `use` is its meaning, `field` for a custom field, or null if it was not recognized. */
  readonly #indexByUse: ReadonlyMap<string, number>
  /** Columns that become custom fields. */
  readonly fields: readonly (readonly [title: string, at: number])[]
  /** phpIPAM exports HTML-escape their text, list only used addresses, and mostly leave the status empty. */
  readonly isPhpipam: boolean
  readonly listsLeases: boolean
  /** One for each family at most. */
  readonly gateways: readonly number[]

  constructor(columns: readonly Column[]) {
    this.all = columns
    const indexedUses = columns.map(({ use }, at) => [use ?? 'none', at] as const)
    // Reversed, so that the first column with each use wins.
    this.#indexByUse = new Map(indexedUses.reverse())
    this.fields = columns.flatMap(({ use, title }, at) => (use === 'field' ? [[title, at]] : []))
    const isPhpipamStatus = ({ use, title }: Column) =>
      use === 'status' && phpipamHeaders.has(normalizeHeader(title))
    this.isPhpipam = this.has('section') || columns.some(isPhpipamStatus)
    this.listsLeases = this.has('clientId') && this.has('expires')
    this.gateways = columns.flatMap(({ use }, at) => (use === 'gateway' ? at : []))
  }

  has(meaning: ColumnMeaning): boolean {
    return this.#indexByUse.has(meaning)
  }

  titleOf(meaning: ColumnMeaning): string {
    return this.all[this.at(meaning)]?.title ?? ''
  }

  /** The index of the column with this meaning, or -1. */
  at(meaning: ColumnMeaning): number {
    return this.#indexByUse.get(meaning) ?? -1
  }
}

export class TableRow {
  readonly row: number
  readonly #texts: readonly string[]

  constructor(
    readonly columns: Columns,
    readonly source: SheetRow,
  ) {
    this.row = source.row
    this.#texts = textsOf(source)
  }

  cell(meaning: ColumnMeaning, at: number = this.columns.at(meaning)): Cell {
    if (at < 0) return null
    // `source.above` has the values of merged cells that start in an earlier row.
    const cell = this.source.cells[at] ?? null
    return cell === null && !unmergedMeanings.has(meaning)
      ? (this.source.above?.get(at) ?? null)
      : cell
  }

  get customFields(): Fields {
    if (this.columns.fields.length === 0) return {}
    const entries = this.columns.fields.map(
      ([title, at]) =>
        [title, textOf(this.source.cells[at] ?? this.source.above?.get(at))] as const,
    )
    return Object.fromEntries(entries.filter(([, text]) => text !== ''))
  }

  /** @returns '' if the cell is empty or the column is missing */
  text(meaning: ColumnMeaning): string {
    const at = this.columns.at(meaning)
    if (at < 0) return ''
    const text = this.#texts[at] || (this.source.above ? textOf(this.cell(meaning, at)) : '')
    return this.columns.isPhpipam ? unescaped(text) : text
  }

  /** Like `text`, but returns null instead of ''. */
  textOrNull(meaning: ColumnMeaning): string | null {
    return this.text(meaning) || null
  }

  /** Whether the cell says yes, in any known language. */
  saysYes(meaning: ColumnMeaning): boolean {
    return this.columns.has(meaning) && yesWords.has(normalizeWord(this.text(meaning)))
  }

  /** The header matters: "yes" means free in a column titled "Free". */
  get status(): Status | null {
    const text = this.text('status')
    return text === '' ? null : statusInColumn(this.columns.titleOf('status'), text)
  }

  get vrf(): string | null {
    return vrfOf(this.text('vrf'))
  }

  get vlan(): Vlan {
    return readVlan(this.text('vlan'))
  }

  /** As in an import from a running NetBox, the site stands in for a missing location. */
  get location(): string | null {
    return this.textOrNull('location') ?? this.textOrNull('site')
  }

  /** A tag with the same key counts more. */
  get labels(): Labelled {
    const keys = (['tenant', 'site'] as const).filter(
      key => this.text(key) !== '' && !this.tags.some(tag => keyOfTag(tag) === key),
    )
    return keys.length === 0
      ? {}
      : { labels: Object.fromEntries(keys.map(key => [key, this.text(key)])) }
  }

  get tags(): string[] {
    return this.text('tags') === '' ? [] : (readTags(this.text('tags')) ?? [])
  }
}

const htmlEntities = new Map([
  ['amp', '&'],
  ['lt', '<'],
  ['gt', '>'],
  ['quot', '"'],
  ['#039', "'"],
  ['#39', "'"],
])

/** Decodes the HTML entities that phpIPAM writes. */
export function unescaped(text: string): string {
  return text.replace(/&(#?\w+);/g, (whole, name: string) => htmlEntities.get(name) ?? whole)
}
