// Chooses the next free addresses, run, block or subnet of a network.

import { UNUSED_CHOICE_VERSION } from '../../declarations/command-versions.js'
import { type AddressRange, type Cidr, hostBits, networkRange } from '../../space/address/range.js'
import { allIntervals } from '../../space/free-space/free-intervals.js'
import { blocksOf, freeBlocksOf } from '../../space/networks/free-blocks.js'
import { type NetworkNode, offeredSpace, withEdgesFree } from '../../space/networks/network-node.js'
import { countOffered, firstFreeHostRange } from '../../space/networks/usable-space.js'
import { chooseOutsideGrants } from '../access/granted-space.js'
import type { ChosenAddresses } from '../claims/choose-addresses.js'
import { freeInRange, namedRange } from '../claims/range-places.js'
import { type Refused, refuse } from '../decision.js'
import { equipmentIn, openStretches, passedOver } from '../dhcp/passed-over.js'
import {
  chooseReferencedLast,
  isReferenced,
  withReferencedLast,
} from '../references/chosen-last.js'
import { type Choosable, choosableInNetwork, choosableInRange } from './choosable.js'
import {
  chooseBlock,
  chooseRun,
  type NextFreeRequest,
  noSpace,
  shortageIn,
  singleAddress,
} from './lowest-free.js'
import { checkDataConfirmed } from './unconfirmed.js'
import { chooseUnused, findUnusedBlock, findUnusedIn, unusedOf } from './unused.js'
import type { PlaceChooser } from './uses.js'

/** @param passed the addresses that `passedOver` or `equipmentIn` lists */
export function chooseNextFree(
  chooser: PlaceChooser,
  node: NetworkNode,
  place: NextFreeRequest,
  passed: readonly AddressRange[],
): ChosenAddresses | Refused {
  const unconfirmed = checkDataConfirmed(chooser)
  if (unconfirmed !== null) return unconfirmed
  if (chooser.version < UNUSED_CHOICE_VERSION)
    return chooseReferencedLast(chooser, node, place, passed)
  if ('rangeId' in place) return chooseInRange(chooser, place.rangeId, passed)
  if ('prefixLength' in place) return chooseFreeBlock(chooser, node, place.prefixLength, passed)
  const { count } = place
  const area = { network: node.network, node, passed }
  return chooseUnused(chooser, {
    area,
    usual: chooseRun(node, count),
    findUnused: () => {
      if (count === 1) return firstUnusedOf(chooser, choosableInNetwork(node, passed))
      const size = BigInt(count)
      const run = findUnusedIn(chooser, area, size, ({ space }) =>
        firstFreeHostRange(node, size, space),
      )
      return run && { ...run, kind: 'run', prefixLength: null }
    },
    free: () => openStretches(node, []),
    shortage: skipped => shortageIn(node, String(count), countOffered(node) - skipped),
  })
}

function chooseInRange(
  chooser: PlaceChooser,
  id: number,
  passed: readonly AddressRange[],
): ChosenAddresses | Refused {
  const place = chooser.state.space.ranges.get(id)
  if (place === null) return refuse({ code: 'range-not-found', id })
  const choosable = choosableInRange(chooser, place, passed)
  const [lowest] = freeInRange(chooser, place)
  return chooseUnused(chooser, {
    area: choosable,
    usual: lowest === undefined ? null : singleAddress(lowest.first),
    findUnused: () => firstUnusedOf(chooser, choosable),
    free: () => freeInRange(chooser, place),
    shortage: () => ({ code: 'range-full', ...namedRange(place.range) }),
  })
}

function firstUnusedOf(chooser: PlaceChooser, choosable: Choosable): ChosenAddresses | null {
  const [unused] = unusedOf(chooser, choosable)
  return unused === undefined ? null : singleAddress(unused.first)
}

/** A network that is later created in the block must not fall under somebody else's grant. */
function chooseFreeBlock(
  chooser: PlaceChooser,
  node: NetworkNode,
  prefixLength: number,
  passed: readonly AddressRange[],
): ChosenAddresses | Refused {
  const area = { network: node.network, node, passed }
  const space = offeredSpace(node)
  return chooseOutsideGrants(chooser, node, prefixLength, () =>
    chooseUnused<ChosenAddresses>(chooser, {
      area,
      usual: chooseBlock(node, prefixLength),
      findUnused: () => {
        const block = findUnusedBlock(chooser, area, prefixLength, true)
        return block && { ...block, kind: 'block', prefixLength }
      },
      free: () => allIntervals(space),
      shortage: skipped => shortageIn(node, `/${prefixLength}`, space.freeCount - skipped),
    }),
  )
}

/** The block that a pool allocates next. The refusal is `no-space` if none of that length is free. */
export function choosePoolBlock(
  chooser: PlaceChooser,
  node: NetworkNode,
  prefixLength: number,
): ChosenAddresses | Refused {
  return chooseNextFree(chooser, node, { prefixLength }, equipmentIn(chooser, node))
}

/** The lowest block of the parent that can become a subnet. The prefix length must be longer than the parent's. */
export function chooseSubnet(
  chooser: PlaceChooser,
  parent: NetworkNode,
  prefixLength: number,
): AddressRange | Refused {
  const unconfirmed = checkDataConfirmed(chooser)
  if (unconfirmed !== null) return unconfirmed
  const { network } = parent
  const { family } = network
  const wanted = `/${prefixLength}`
  const freeCount = countOffered(parent)
  const area = { network, node: parent, passed: equipmentIn(chooser, parent) }
  const choose = (): AddressRange | Refused => {
    const first = offeredSpace(parent).firstBlock(hostBits(family, prefixLength))
    const usual =
      first === null
        ? noSpace(parent, wanted, freeCount)
        : networkRange({ family, first, prefixLength })
    if (chooser.version < UNUSED_CHOICE_VERSION) return usual
    return chooseUnused(chooser, {
      area,
      usual,
      findUnused: () => findUnusedBlock(chooser, area, prefixLength, false),
      free: () => openStretches(parent, []),
      shortage: skipped => shortageIn(parent, wanted, freeCount - skipped),
    })
  }
  // A child network may use its parent's first and last address.
  return withEdgesFree(parent, () => chooseOutsideGrants(chooser, parent, prefixLength, choose))
}

/** The first `limit` of the largest blocks in which `chooseSubnet` may choose, from an address on. */
export function unusedBlocksOf(
  chooser: PlaceChooser,
  node: NetworkNode,
  from: bigint,
  limit: number,
): Cidr[] {
  if (chooser.version < UNUSED_CHOICE_VERSION) return freeBlocksOf(node, from, limit)
  const { family, prefixLength } = node.network
  const choosable: Choosable = {
    ...choosableInNetwork(node, equipmentIn(chooser, node)),
    bounds: { first: from > node.range.first ? from : node.range.first, last: node.range.last },
    from: first => offeredSpace(node).intervals(first, 1),
  }
  return withEdgesFree(node, () => {
    const blocks: Cidr[] = []
    for (const unused of unusedOf(chooser, choosable))
      if (blocks.push(...blocksOf(family, unused, prefixLength)) >= limit) break
    return blocks.slice(0, limit)
  })
}

/** The network's next `count` single addresses, which need not be consecutive. */
export function chooseSeveral(
  chooser: PlaceChooser,
  node: NetworkNode,
  count: number,
): ChosenAddresses[] | Refused {
  const unconfirmed = checkDataConfirmed(chooser)
  if (unconfirmed !== null) return unconfirmed
  const choosable = choosableInNetwork(node, passedOver(chooser, node))
  const chosen: ChosenAddresses[] = []
  for (const { first, last } of inOrderOfChoice(chooser, choosable)) {
    for (let value = first; value <= last && chosen.length < count; value++)
      chosen.push({ isReferenced: isReferenced(chooser, node, value), ...singleAddress(value) })
    if (chosen.length === count) break
  }
  const shortage = shortageIn(node, String(count), BigInt(chosen.length))
  if (chooser.version < UNUSED_CHOICE_VERSION)
    return chosen.length < count ? refuse(shortage) : chosen
  return chooseUnused(chooser, {
    area: choosable,
    usual: null,
    findUnused: () => (chosen.length < count ? null : chosen),
    free: () => openStretches(node, []),
    shortage: () => shortage,
  })
}

/** The addresses that successive requests for a single address would receive, in that order. */
export function inOrderOfChoice(
  chooser: PlaceChooser,
  choosable: Choosable,
): Generator<AddressRange> {
  const list = chooser.version < UNUSED_CHOICE_VERSION ? withReferencedLast : unusedOf
  return list(chooser, choosable)
}
