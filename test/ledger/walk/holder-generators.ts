// Generators of holders' names and of the commands that let go. The names are few, so that they repeat and clash.
import {
  type AllocationFacts,
  formatAddress,
  HOLDER_ORIGIN_VERSION,
  HOLDER_REQUEST_VERSION,
  HOLDER_VERSION,
  type HolderEntry,
  holdersOf,
  isShared,
} from '../../../src/ledger/index.js'
import type { Draw, Generators } from './draw.js'
import { allHolders } from './holder-checks.js'

const NAMES = ['a/1', 'a/2', 'a/3', 'a0', 'b/ü']

export const holderGenerators = {
  'holder.release': draw => {
    const held = draw.existing(allHolders(draw.reads))
    const claim = held?.kind === 'allocation' ? draw.reads.allocation(held.id) : null
    const ip = claim === null ? draw.ip() : formatAddress(claim.family, claim.first)
    const networkId = claim?.networkId ?? draw.network().id
    const pool = draw.pick(draw.reads.rows.numberPools.all())?.name ?? draw.name()
    return {
      name: draw.rarely('', held?.name ?? name(draw)),
      ...{ networkId: null, pool: null, ip: null },
      ...draw.oneOf({}, {}, { networkId }, { networkId, ip }, { ip }, { pool }),
    }
  },
  'holder.keep': draw => {
    const revision = draw.pick(allHolders(draw.reads))?.revision ?? 0
    return {
      prefix: draw.rarely('', draw.oneOf('a', 'a/', 'a/', 'b/')),
      keep: draw.list(0, 2, () => name(draw)),
      untilRevision: draw.rarely(
        1e6,
        draw.oneOf(revision, draw.reads.changesBefore(null, 1)[0]?.revision ?? 0),
      ),
      networkIds: draw.chance(0.3) ? draw.list(1, 2, () => draw.network().id) : null,
      after: null,
    }
  },
} satisfies Partial<Generators>

function name(draw: Draw): string {
  return draw.rarely(draw.oneOf('', 'dhcp/1'), draw.oneOf(...NAMES))
}

function isDrawn(draw: Draw, rate: number, version = HOLDER_VERSION): boolean {
  return (draw.reads.cluster()?.commandVersion ?? 1) >= version && draw.chance(rate)
}

export function holder(draw: Draw, rate = 0.4): { holder?: string } {
  return isDrawn(draw, rate) ? { holder: name(draw) } : {}
}

export function shared(draw: Draw, rate = 0.25): { shared?: boolean } {
  return isDrawn(draw, rate) ? { shared: draw.chance(0.75) } : {}
}

/** Adds a holder's origin, whose text is that of the drawn location. */
export function withOrigin(draw: Draw, facts: AllocationFacts): AllocationFacts {
  const isKnown = (draw.reads.cluster()?.commandVersion ?? 1) >= HOLDER_ORIGIN_VERSION
  const { location } = facts
  return isKnown && location !== undefined ? { ...facts, holderOrigin: location } : facts
}

/** Now and then the place and name for a request that joins a shared address, or repeats an earlier one. */
export function heldPlace(draw: Draw) {
  const displaced = allHolders(draw.reads).filter(
    ({ kind, placeId, requestedIn }) =>
      kind === 'allocation' && requestedIn?.some(id => id !== placeId),
  )
  if (displaced.length > 0 && draw.chance(0.4)) return repeatOf(draw, displaced)
  if (!isDrawn(draw, 0.2)) return {}
  const live = draw.liveAllocations()
  const claim = draw.pick(live.filter(one => isShared(one) || holdersOf(one).length > 0))
  if (claim === undefined) return {}
  const place = { ip: formatAddress(claim.family, claim.first) }
  if (isDrawn(draw, 0.5, HOLDER_REQUEST_VERSION)) return repeatOf(draw, allHolders(draw.reads))
  return { networkId: claim.networkId, place, holder: name(draw) }
}

/** A request of a holder that has an address, in a network that it named before or in any other. */
function repeatOf(draw: Draw, holders: readonly HolderEntry[]) {
  const held = draw.pick(holders.filter(({ kind }) => kind === 'allocation'))
  if (held === undefined) return {}
  const networkId = draw.oneOf(held.requestedIn?.[0] ?? held.placeId, draw.network().id)
  const permanence = draw.chance(0.2) ? ({ ttlMs: null, permanent: true } as const) : {}
  return { networkId, place: { count: 1 }, holder: held.name, ...permanence }
}

/** Now and then the allocation and holder for a release that ends only one share. */
export function heldShare(draw: Draw): { id?: number; ifRevision?: null; holder?: string } {
  if (!isDrawn(draw, 0.2, HOLDER_REQUEST_VERSION)) return {}
  const held = draw.pick(allHolders(draw.reads).filter(({ kind }) => kind === 'allocation'))
  return held ? { id: held.id, ifRevision: null, holder: draw.rarely('a0', held.name) } : {}
}

/** Now and then the pool and name of a holder that has a number. */
export function heldNumber(draw: Draw): { pool?: string; holder?: string } {
  if (!isDrawn(draw, 0.3)) return {}
  const held = draw.pick(allHolders(draw.reads).filter(({ kind }) => kind === 'number'))
  const pool = held && draw.reads.rows.numberPools.byKey(held.placeId)
  return held && pool ? { pool: pool.name, holder: held.name } : {}
}
