// Reads the sources of a copy as an export does, and gives what an import needs to make the copy.

import { type Entry, type EntryKind, entryKinds, Shift } from '../../../export/index.js'
import {
  type Cidr,
  type CustomFields,
  dhcpOf,
  formatCidr,
  type NumberPool,
  type ScopeStep,
  spanText,
  type Vrf,
} from '../../../ledger/index.js'
import type { Access } from '../../access.js'
import { zonesSeenBy } from '../../dns/zones.js'
import { scanExportEntries } from '../../exports/entries.js'
import { contains } from '../../exports/selection.js'
import { visitInSlices } from '../../time-slicer.js'
import { EntryCopier, placeOf, tagsOf } from './entry-copier.js'
import { addedTagsOf, type SiteNames, siteNamesOf } from './labels.js'
import type { CopyNotes } from './notes.js'
import { type CopyPair, cidrOf } from './places.js'
import { nameAtSite, SiteVlans, type SourcedEntry } from './vlans.js'

export type CopyTerms = {
  readonly vrf: Vrf
  readonly pairs: readonly CopyPair[]
  /** What follows `site=` in the copies' tags; null keeps the tags, and gives them no VLANs. */
  readonly site: string | null
}
export type Copy = {
  readonly entries: readonly SourcedEntry[]
  readonly scopes: readonly { readonly step: ScopeStep; readonly source: string }[]
}

const all = () => true
const UNFILTERED = {
  terms: [],
  mayBeIn: all,
  hasTags: all,
  network: all,
  occupant: all,
  other: all,
}

/** @param cidr null for what has no address @throws the signal's reason */
export async function* entriesOf(
  access: Access,
  { vrf, cidr, kinds }: { vrf: Vrf; cidr: Cidr | null; kinds: readonly EntryKind[] },
  signal: AbortSignal,
): AsyncGenerator<Entry> {
  const selection = {
    vrf,
    cidr,
    kinds: new Set(kinds),
    pool: null,
    filter: UNFILTERED,
    zones: zonesSeenBy(access),
    servedZone: null,
    handsOutAddresses: false,
  }
  for await (const entries of scanExportEntries(access, selection, signal)) yield* entries
}

export class SourceReader {
  readonly #shift: Shift
  readonly #names: SiteNames | null
  readonly #copier: EntryCopier
  readonly #poolNames = new Set<string>()

  constructor(
    private readonly access: Access,
    private readonly terms: CopyTerms,
    private readonly notes: CopyNotes,
  ) {
    const { pairs, site } = terms
    this.#shift = new Shift(pairs)
    this.#names = site === null ? null : siteNamesOf(access.view.reads, pairs, site)
    this.#copier = new EntryCopier(this.#shift, this.#names, notes)
  }

  /** @throws the signal's reason */
  async read(signal: AbortSignal): Promise<Copy> {
    const { access, terms } = this
    const originals: Entry[] = []
    for (const { from } of terms.pairs) {
      const selection = { vrf: terms.vrf, cidr: from, kinds: entryKinds }
      for await (const entry of entriesOf(access, selection, signal)) {
        // A block around the source belongs to the network around it.
        const isInside = entry.network && contains(from, cidrOf('network', String(entry.network)))
        if (isInside && !this.#copier.isLeftBehind(entry)) originals.push(entry)
      }
    }
    const vlans = this.#names && new SiteVlans(this.#poolsOf(originals), this.#names)
    const entries: SourcedEntry[] = []
    const scopes: Copy['scopes'][number][] = []
    const sources = terms.pairs.map(({ from }) => from)
    await visitInSlices(
      access,
      vlans?.entries(access.view.reads, terms.vrf.id, sources) ?? [],
      one => {
        if (one !== null) entries.push({ ...one, entry: this.#copier.copy(one.entry, one.source) })
      },
    )
    for (const name of vlans?.newNames.values() ?? [])
      if (access.view.reads.numberPool(name) !== null) this.notes.list('row-copy-pool-exists', name)
    await visitInSlices(access, originals, original => {
      const source = placeOf(original)
      entries.push({ entry: this.#copyOf(original, vlans), source })
      if (original.dhcp_settings !== undefined)
        scopes.push({ step: this.#scopeOf(original), source })
    })
    return { entries, scopes }
  }

  #poolsOf(entries: readonly Entry[]): NumberPool[] {
    const names = new Set(entries.flatMap(({ vlan_pool: name }) => name ?? []))
    return [...names].flatMap(name => this.access.view.reads.numberPool(String(name)) ?? [])
  }

  #copyOf(original: Entry, vlans: SiteVlans | null): Entry {
    const source = placeOf(original)
    const copy = this.#copier.copy(original, source)
    if (copy.entry === 'pool') return { ...copy, pool: this.#newPoolName(copy) }
    // Only admins and managers may reserve in the name of others.
    const needsGrants = this.access.rights?.permits('update') === false
    if (copy.entry === 'reservation' && needsGrants) return { ...copy, owner: undefined }
    if (copy.entry !== 'network') return copy
    const pair = this.terms.pairs.find(({ from }) => formatCidr(from) === source)
    const added = pair ? addedTagsOf(this.access.view.reads, pair, this.terms.site, this.notes) : []
    const tags = [...new Set([...tagsOf(copy), ...added])]
    if (vlans === null) {
      if (copy.vlan !== undefined) this.notes.list('row-copy-no-vlans', source)
      return { ...copy, tags, vlan: undefined, vlan_pool: undefined }
    }
    const pool = copy.vlan_pool && vlans.newNames.get(String(copy.vlan_pool))
    return { ...copy, tags, vlan_pool: pool }
  }

  #newPoolName({ pool, network }: Entry): string {
    const wanted =
      this.#names === null
        ? `${pool}-${String(network).split('/')[0]}`
        : nameAtSite(String(pool), this.#names)
    const isTaken = (name: string) =>
      this.#poolNames.has(name) || this.access.view.reads.pool(name) !== null
    let name = wanted
    for (let suffix = 2; isTaken(name); suffix++) name = `${wanted}-${suffix}`
    this.#poolNames.add(name)
    return name
  }

  /** An export does not have the order of a scope's ranges, in which they are used. */
  #scopeOf({ network, dhcp_settings: settings }: Entry): ScopeStep {
    const { vrf } = this.terms
    const { reads } = this.access.view
    const source = String(network)
    const { exact } = reads.surroundings(vrf.id, cidrOf('network', source), 0)
    const ranges = dhcpOf(exact ?? {})?.rangeIds.flatMap(id => reads.plan.range(id) ?? []) ?? []
    const cidr = this.#shift.text(source)
    return {
      type: 'scope.place',
      vrf: vrf.name,
      cidr,
      ranges: ranges.map(range => this.#shift.text(spanText(range))),
      settings: this.#copier.settings(settings as CustomFields, cidr),
    }
  }
}
