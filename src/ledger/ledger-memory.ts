// Everything that the ledger keeps in memory, and how it is built from the stored rows.

import { Holdings } from './access/holdings.js'
import { AddressSpace } from './address-space/address-space.js'
import { loadAddressSpace } from './address-space/load-address-space.js'
import { VrfTable } from './address-space/vrf-table.js'
import { Catalogue } from './catalogue/catalogue.js'
import { withTagCounting } from './catalogue/load-tag-uses.js'
import { TagUses } from './catalogue/tag-uses.js'
import { DeletionTable } from './deletion-table.js'
import { Identities } from './identity/identities.js'
import { loadNumberSpaces } from './number-space/load-number-spaces.js'
import { NumberSpaces } from './number-space/number-spaces.js'
import type { LedgerImage, LedgerRows } from './ports.js'
import { CountryTable } from './regions/country-table.js'
import type { LedgerState } from './rules/command-context.js'
import { UndoList } from './undo-list.js'
import { ZoneTable } from './zones/zone-table.js'

export function emptyState(rows: LedgerRows): LedgerState {
  const undo = new UndoList()
  const space = new AddressSpace(undo)
  return {
    cluster: null,
    vrfs: new VrfTable(undo),
    space,
    holdings: new Holdings(rows, space, undo),
    numbers: new NumberSpaces(undo),
    deletions: new DeletionTable(undo),
    countries: new CountryTable(),
    zones: new ZoneTable(undo),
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
  state.identities.load(image.identity)
  state.catalogue.load(image.catalogue)
  state.countries.load(image.countries)
  for (const deletion of image.deletions) state.deletions.add(deletion)
  // The same data, wrapped so that tag uses are counted as it is loaded.
  const tagCountingImage = withTagCounting(state.tagUses, image)
  yield* loadAddressSpace(state.space, tagCountingImage)
  yield* loadNumberSpaces(state.numbers, tagCountingImage)
  return state
}
