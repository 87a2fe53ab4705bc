// Tells the planner about a source and its neighbours, and collects what the run lists without owning it.
import { isExcluded, type SourceEntry, type SourceTerms } from '../../import/index.js'
import {
  type Cidr,
  EntrySet,
  networkRange,
  type Place,
  placeOfContent,
  placeOfNetwork,
  type Source,
  type SourceEntryKind,
  type SourceMarks,
} from '../../ledger/index.js'
import { lazy } from '../../lib/index.js'
import type { Access } from '../access.js'
import { allPages } from '../all-pages.js'
import { EntityHistory } from './entity-history.js'

type Settings = Pick<SourceTerms, 'name' | 'pruneAfterMs' | 'adopt' | 'force' | 'isComplete'>
type Heir = { readonly id: number; readonly name: string; readonly listed: EntrySet }
export type ListedIds = Readonly<Record<SourceEntryKind, Set<number>>>

/** Planning fills `listedIds`. @param source null before its first run */
export function termsOf(
  access: Access,
  source: Source | null,
  settings: Settings,
  excluded: readonly Cidr[],
): { readonly terms: SourceTerms; readonly listedIds: ListedIds } {
  const { reads } = access.service.internal.store
  const id = source?.id ?? null
  const listedIds: ListedIds = { network: new Set(), allocation: new Set(), reservation: new Set() }
  const sources = lazy(() => new Map(reads.sources.all().map(one => [one.id, one])))
  const heirs = lazy(() => heirsAmong([...sources().values()].filter(one => one.id !== id)))
  const ownerOf = ({ sourceId }: SourceMarks): Source | undefined =>
    sourceId === undefined ? undefined : sources().get(sourceId)
  const history = new EntityHistory(reads)
  const terms: SourceTerms = {
    ...settings,
    id,
    nowMs: access.service.nowMs(),
    ownedEntries: () => (source === null ? [] : ownedEntries(access, source, excluded)),
    hasSource: stored => ownerOf(stored) !== undefined,
    authorsOf: stored => history.authorsOf(stored),
    formerNamesOf: vrfId => history.formerNamesOf(vrfId, source?.lastRunRevision ?? 0),
    ownerNameOf: ({ stored }) => ownerOf(stored)?.name ?? null,
    noteListed: entry => {
      if (mayEdit(access, entry)) listedIds[entry.kind].add(entry.stored.id)
    },
    heirOf: ({ kind, stored }) =>
      heirs().find(({ listed }) => listed.has({ kind, id: stored.id })) ?? null,
  }
  return { terms, listedIds }
}

function heirsAmong(sources: readonly Source[]): Heir[] {
  return sources
    .filter(({ alsoListed }) => alsoListed !== null)
    .map(({ id, name, alsoListed }) => ({ id, name, listed: EntrySet.parse(alsoListed) }))
    .sort((one, other) => one.id - other.id)
}

/** A source must not inherit what its caller may only view, because that would keep the owner from removing it. */
function mayEdit(access: Access, entry: SourceEntry): boolean {
  const { rights } = access
  if (rights === null || rights.permits('update')) return true
  const creatorId = entry.kind === 'reservation' ? entry.stored.holderId : entry.stored.creatorId
  return rights
    .allowances(entry.kind === 'network' ? 'manage' : 'allocate', placeOf(access, entry))
    .some(({ grant }) => grant?.ownOnly !== true || creatorId === rights.userId)
}

function placeOf({ service }: Access, { kind, stored }: SourceEntry): Place {
  if (kind === 'network') return placeOfNetwork(stored)
  const { networkId, family } = stored
  const network = networkId === null ? null : service.internal.store.reads.network(networkId)
  const { first, last } = kind === 'allocation' ? stored : networkRange(stored)
  return placeOfContent(network, network?.vrfId ?? stored.vrfId, { family, first, last })
}

/** An entry that the caller cannot see or has excluded matches no row, so it is withheld instead of becoming missing. */
function* ownedEntries(
  access: Access,
  { id }: Source,
  excluded: readonly Cidr[],
): Generator<SourceEntry | null> {
  const { store } = access.service.internal
  const vrfOf = ({ vrfId }: SourceEntry['stored']): string => store.reads.vrf(vrfId)?.name ?? ''
  const unlessExcluded = (entry: SourceEntry): SourceEntry | null =>
    isExcluded(entry, excluded) ? null : entry
  for (const stored of allPages(page => store.reads.sources.networks(id, page))) {
    const isShown = access.visibility?.showsNetwork(stored) ?? true
    yield isShown ? unlessExcluded({ kind: 'network', vrf: vrfOf(stored), stored }) : null
  }
  for (const stored of allPages(page => store.reads.sources.allocations(id, page))) {
    const isShown = access.visibility?.showsContent(stored) ?? true
    yield isShown ? unlessExcluded({ kind: 'allocation', vrf: vrfOf(stored), stored }) : null
  }
  for (const stored of allPages(page => store.reads.sources.reservations(id, page))) {
    const isShown = access.visibility?.showsContent(stored) ?? true
    yield isShown ? unlessExcluded({ kind: 'reservation', vrf: vrfOf(stored), stored }) : null
  }
}
