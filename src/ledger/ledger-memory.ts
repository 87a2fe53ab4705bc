// Everything that the ledger keeps in memory, and how it is built from the stored rows.

import { Holdings } from './core/access/holdings.js'
import { Identities } from './core/access/identities.js'
import { DeletionTable } from './core/claims/deletion-table.js'
import type { LedgerState } from './core/command-context.js'
import type { LedgerImage, LedgerRows } from './core/ports.js'
import { ReferenceIndex } from './core/references/reference-index.js'
import { Catalogue } from './features/catalogue/catalogue.js'
import { withTagCounting } from './features/catalogue/load-tag-uses.js'
import { TagUses } from './features/catalogue/tag-uses.js'
import { ZoneTable } from './features/dns/zone-table.js'
import { CountryTable } from './features/regions/country-table.js'
import { AddressSpace } from './space/networks/address-space.js'
import { loadAddressSpace } from './space/networks/load-address-space.js'
import { VrfTable } from './space/networks/vrf-table.js'
import { loadNumberSpaces } from './space/numbers/load-number-spaces.js'
import { NumberSpaces } from './space/numbers/number-spaces.js'
import { UndoList } from './space/undo-list.js'

export function emptyState(rows: LedgerRows): LedgerState {
  const undo = new UndoList()
  const space = new AddressSpace(undo)
  const references = new ReferenceIndex(undo)
  space.scoped.observer = references
  const numbers = new NumberSpaces(undo)
  return {
    cluster: null,
    vrfs: new VrfTable(undo, numbers.routes),
    space,
    holdings: new Holdings(rows, space, undo),
    numbers,
    deletions: new DeletionTable(undo),
    countries: new CountryTable(undo),
    zones: new ZoneTable(undo),
    references,
    undo,
    identities: new Identities(rows, undo),
    catalogue: new Catalogue(rows, undo),
    tagUses: new TagUses(undo),
  }
}

/** Yields about every thousand claims, so that other work can run. */
export function* loadState(
  rows: LedgerRows,
  image: LedgerImage,
): Generator<void, LedgerState, void> {
  const state = emptyState(rows)
  state.cluster = image.cluster
  for (const vrf of image.vrfs) state.vrfs.put(vrf)
  for (const zone of image.zones) state.zones.put(zone)
  for (const key of image.zoneKeys) state.zones.putKey(key)
  state.identities.load(image.identity)
  state.catalogue.load(image.catalogue)
  state.countries.load(image.countries)
  for (const deletion of image.deletions) state.deletions.add(deletion)
  // The same data, wrapped so that tag uses are counted as it is loaded.
  const tagCountingImage = withTagCounting(state.tagUses, image)
  yield* loadAddressSpace(state.space, tagCountingImage)
  yield* loadNumberSpaces(state.numbers, tagCountingImage)
  yield* state.references.load(image.references())
  return state
}
