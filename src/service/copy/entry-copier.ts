// Turns the export entries of a source into those of its copy.
import { type Entry, type Shift, shiftSettings } from '../../export/index.js'
import { type CustomFields, isDhcpField, labelForm, withoutDhcpFields } from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'
import type { CopyNotes } from './notes.js'
import type { SiteNames } from './vlans.js'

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
    for (const field of TEXT_FIELDS)
      if (entry[field] !== undefined) copy[field] = this.#text(source, field, String(entry[field]))
    copy.tags = tagsOf(entry).map(tag => this.#tag(source, tag))
    copy.custom_fields = this.#fields(entry, source)
    return copy
  }

  settings(settings: CustomFields, source: string): CustomFields {
    const { notes } = this
    const shifted = shiftSettings(settings, this.shift, {
      outside(address) {
        if (!NO_HOST.test(address)) notes.list('row-copy-outside', address)
      },
      text: (setting, before, after) => this.#noteText(`${source} (${setting})`, before, after),
      unshifted: setting => notes.list('row-copy-bytes', `${source} (${setting})`),
      wire: place => notes.list('row-copy-wires', place),
    })
    return { ...shifted, dhcp_scope_enabled: false }
  }

  /** A network's may hold the settings that wait for a take-over. */
  #fields(entry: Entry, source: string): CustomFields {
    const all = (entry.custom_fields ?? {}) as CustomFields
    const isNetwork = entry.entry === 'network'
    const own = Object.entries(isNetwork ? withoutDhcpFields(all) : all).map(([name, value]) => [
      name,
      typeof value === 'string' ? this.#text(source, name, value) : value,
    ])
    const waiting = Object.entries(all).filter(([name]) => isNetwork && isDhcpField(name))
    const settings = waiting.length > 0 && this.settings(Object.fromEntries(waiting), source)
    return { ...Object.fromEntries(own), ...settings }
  }

  #tag(source: string, tag: string): string {
    if (this.names !== null && tag.startsWith('site=')) return `site=${this.names.site}`
    return this.#text(source, 'tags', tag)
  }

  #text(source: string, field: string, text: string): string {
    const shifted = this.shift.text(text)
    this.#noteText(`${source} (${field})`, text, shifted)
    return shifted
  }

  #noteText(where: string, before: string, after: string): void {
    if (before !== after) this.notes.list('row-copy-texts', where)
    const { site, oldSites = [] } = this.names ?? {}
    const words = `-${labelForm(before)}-`
    if (oldSites.some(old => old !== site && words.includes(`-${labelForm(old)}-`)))
      this.notes.list('row-copy-old-site', where)
  }
}

export function tagsOf({ tags }: Entry): readonly string[] {
  return Array.isArray(tags) ? tags : []
}
