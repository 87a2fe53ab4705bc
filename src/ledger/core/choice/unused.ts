// Automatic choice picks only what nothing uses. Every command that leaves an address, a run, a block, a subnet or a
// region to the ledger passes through `chooseUnused`.

import { type AddressRange, hostBits } from '../../space/address/range.js'
import type { Supply } from '../../space/free-space/common-free-choice.js'
import { type NetworkNode, offeredSpace } from '../../space/networks/network-node.js'
import { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Refusal } from '../outcomes.js'
import { READS_MAX, readsSpent } from '../read-budget.js'
import { type Choosable, unreferencedOf } from './choosable.js'
import { totalOfSkipped } from './terms.js'
import {
  type Area,
  countSkipped,
  firstUseIn,
  type PlaceChooser,
  unusedPartsOf,
  usesIn,
} from './uses.js'

/** The refusals that say that nothing is left. */
type Shortage = Extract<Refusal, { code: 'no-space' | 'range-full' | 'country-exhausted' }>

export type Search<Found> = {
  readonly area: Area
  /** What the request would get if no free address were in use, or why it cannot get anything. */
  readonly usual: (Found & AddressRange) | Refused | null
  /** Runs if the usual choice is in use or null. @returns null if nothing unused is large enough */
  findUnused(): Found | null
  /** The free addresses that the search could have chosen, whether or not they are in use. */
  free(): Iterable<AddressRange>
  /** @param skippedCount how many of the free addresses are in use */
  shortage(skippedCount: bigint): Shortage
}

/** Writes nothing. If everything that is free is in use, the refusal counts the skipped addresses by their reason. */
export function chooseUnused<Found>(chooser: PlaceChooser, search: Search<Found>): Found | Refused {
  const { area, usual } = search
  if (usual !== null && ('refusal' in usual || firstUseIn(chooser, area, usual) === null))
    return usual
  const found = checkSightingsRead(chooser) ?? search.findUnused() ?? checkSightingsRead(chooser)
  if (found !== null) return found
  const skipped = countSkipped(chooser, area, search.free())
  if (skipped === null) return refuse(search.shortage(0n))
  return refuse({ ...search.shortage(totalOfSkipped(skipped)), skipped })
}

function checkSightingsRead(chooser: PlaceChooser): Refused | null {
  const rows = chooser instanceof CommandContext ? readsSpent(chooser, 'sightings') : 0
  return rows > READS_MAX ? refuse({ code: 'too-many-rows', rows, rowsMax: READS_MAX }) : null
}

/** The choosable addresses that nothing uses, in address order. */
export function* unusedOf(chooser: PlaceChooser, choosable: Choosable): Generator<AddressRange> {
  for (const free of unreferencedOf(chooser, choosable))
    yield* unusedPartsOf(chooser, choosable, free)
}

/**
 * Repeats a search for a run or a block until nothing uses its result. Referenced addresses are left out from the
 * start. The other uses are marked as taken meanwhile, so that every placement strategy works unchanged.
 * @param find gives the first address of `size` free ones
 * @returns null if there is none, or if the command has read as many sightings as it may
 */
export function findUnusedIn(
  chooser: PlaceChooser,
  area: Area & { readonly node: NetworkNode },
  size: bigint,
  find: (supply: Supply) => bigint | null,
): AddressRange | null {
  const { network, choice } = area.node
  const space = offeredSpace(area.node)
  const supply = chooser.state.references.addresses.unreferencedPartOf(network, { space, choice })
  const taken: AddressRange[] = []
  let found: AddressRange | null = null
  for (let first = find(supply); first !== null; first = find(supply)) {
    const candidate = { first, last: first + size - 1n }
    const uses: AddressRange[] = []
    for (const use of usesIn(chooser, area, candidate)) {
      uses.push(use)
      if (checkSightingsRead(chooser) !== null) break
    }
    if (uses.length === 0) {
      found = candidate
      break
    }
    for (const use of uses) space.take(use.first, use.last)
    taken.push(...uses)
    if (checkSightingsRead(chooser) !== null) break
  }
  for (const { first, last } of taken) space.release(first, last)
  return found
}

/** The lowest unused block of that length, or the one that the pool's strategy prefers if `mayUseStrategy` is set. */
export function findUnusedBlock(
  chooser: PlaceChooser,
  area: Area & { readonly node: NetworkNode },
  prefixLength: number,
  mayUseStrategy: boolean,
): AddressRange | null {
  const sizeLog2 = hostBits(area.network.family, prefixLength)
  return findUnusedIn(chooser, area, 1n << BigInt(sizeLog2), ({ space, choice }) =>
    mayUseStrategy && choice !== null ? choice.choose(sizeLog2) : space.firstBlock(sizeLog2),
  )
}
