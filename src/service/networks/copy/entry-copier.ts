// Turns the export entries of a source into those of its copy.
import { type Entry, type Shift, shiftSettings } from '../../../export/index.js'
import {
  type CustomFields,
  isDhcpField,
  labelForm,
  withoutDhcpFields,
} from '../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../lib/index.js'
import type { SiteNames } from './labels.js'
import type { CopyNotes } from './notes.js'

const ADDRESS_FIELDS = ['network', 'address', 'last_address', 'gateway'] as const
const TEXT_FIELDS = [
  'name',
  'title',
  'description',
  'location',
  'host_description',
  'device_type',
] as const
/** Masks and default routes are nobody's address. */
const NO_HOST = /^(?:0|255)\./

export function placeOf({ network, address, last_address: last }: Entry): string {
  if (address === undefined) return String(network)
  return last === undefined ? String(address) : `${address}-${last}`
}

/** Notes about texts name the copy, because that is where the user has to correct them. */
function copiedPlaceOf(copy: Entry): string {
  if (copy.entry === 'number') return `${copy.pool}/${copy.number}`
  return copy.network === undefined ? String(copy.pool) : placeOf(copy)
}

export class EntryCopier {
  constructor(
    private readonly shift: Shift,
    private readonly names: SiteNames | null,
    private readonly notes: CopyNotes,
  ) {}

  /** Counts or lists the entry if it stays behind. */
  isLeftBehind(entry: Entry): boolean {
    const { notes } = this
    const isLeased = entry.dhcp ?? (entry.expires_at && tagsOf(entry).includes(IMPORTED_TAG))
    const isSomebodys = (entry.holders ?? entry.mac ?? entry.expires_at) !== undefined
    if (entry.entry === 'address') notes.count(isLeased ? 'row-copy-leases' : 'row-copy-hosts')
    else if (entry.entry === 'range' && isSomebodys) notes.count('row-copy-hosts')
    else if (entry.entry === 'block') notes.count('row-copy-blocks')
    else if (entry.entry === 'hold') notes.count('row-copy-holds')
    else if (entry.entry === 'region') notes.list('row-copy-regions', placeOf(entry))
    else return false
    return true
  }

  /** Without a scope, which is a step of its own. @param source names the entry in notes */
  copy(entry: Entry, source: string): Entry {
    const { holders: _holders, dhcp: _dhcp, dhcp_settings: _settings, mac, ...kept } = entry
    const copy: { -readonly [Field in keyof Entry]: Entry[Field] } = kept
    // A run's name would be published twice. A reservation's is only a plan.
    const hasRunName = entry.entry === 'range' && entry.hostname !== undefined
    if (hasRunName) copy.hostname = undefined
    if (hasRunName || mac !== undefined) this.notes.list('row-copy-devices', source)
    for (const field of ADDRESS_FIELDS)
      if (entry[field] !== undefined) copy[field] = this.shift.text(String(entry[field]))
    const place = copiedPlaceOf(copy)
    for (const field of TEXT_FIELDS)
      if (entry[field] !== undefined) copy[field] = this.#name(place, field, String(entry[field]))
    copy.tags = tagsOf(entry).map(tag => this.#tag(place, tag))
    copy.custom_fields = this.#fields(entry, place)
    return copy
  }

  settings(settings: CustomFields, place: string): CustomFields {
    const { notes } = this
    const shifted = shiftSettings(settings, this.shift, {
      outside(address) {
        if (!NO_HOST.test(address)) notes.list('row-copy-outside', address)
      },
      text: (setting, before, after) => this.#noteText(`${place} (${setting})`, before, after),
      unshifted: setting => notes.list('row-copy-bytes', `${place} (${setting})`),
      wire: other => notes.list('row-copy-wires', other),
    })
    return { ...shifted, dhcp_scope_enabled: false }
  }

  /** A network's may hold the settings that wait for a take-over. */
  #fields(entry: Entry, place: string): CustomFields {
    const all = (entry.custom_fields ?? {}) as CustomFields
    const isNetwork = entry.entry === 'network'
    const own = Object.entries(isNetwork ? withoutDhcpFields(all) : all).map(([name, value]) => [
      name,
      typeof value === 'string' ? this.#text(place, name, value) : value,
    ])
    const waiting = Object.entries(all).filter(([name]) => isNetwork && isDhcpField(name))
    const settings = waiting.length > 0 && this.settings(Object.fromEntries(waiting), place)
    return { ...Object.fromEntries(own), ...settings }
  }

  #tag(place: string, tag: string): string {
    if (this.names !== null && tag.startsWith('site=')) return `site=${this.names.site}`
    return this.#text(place, 'tags', tag)
  }

  /** A text that is only the old site's name becomes the new site's name. */
  #name(place: string, field: string, text: string): string {
    const { names } = this
    return names?.oldForms.includes(labelForm(text)) ? names.title : this.#text(place, field, text)
  }

  #text(place: string, field: string, text: string): string {
    const shifted = this.shift.text(text)
    this.#noteText(`${place} (${field})`, text, shifted)
    return shifted
  }

  #noteText(where: string, before: string, after: string): void {
    if (before !== after) this.notes.list('row-copy-texts', where)
    const words = `-${labelForm(before)}-`
    if (this.names?.oldForms.some(old => words.includes(`-${old}-`)))
      this.notes.list('row-copy-old-site', where)
  }
}

export function tagsOf({ tags }: Entry): readonly string[] {
  return Array.isArray(tags) ? tags : []
}
