// The sources and targets of a copy: finds them, and refuses what cannot be copied.
import type { ShiftPair } from '../../../export/index.js'
import {
  type Cidr,
  formatCidr,
  invalid as invalidValue,
  type Network,
  networkRange,
  parseAddress,
  parseCidr,
  placeOfNetwork,
  type Vrf,
} from '../../../ledger/index.js'
import { isFailure, type Why } from '../../../lib/index.js'
import type { Reads } from '../../../store/index.js'
import type { Access } from '../../access.js'
import { overlaps } from '../../exports/selection.js'
import { Refused } from '../../refusals.js'

/** All are CIDRs. With `parent`, the target is the next free block in that network. */
export type WantedPair = {
  readonly from: string
  readonly to?: string | undefined
  readonly parent?: string | undefined
}
export type CopyPair = ShiftPair & { readonly from: Network }

const BLOCKS_PER_READ = 256

/** @param notFound throws the protocol's error for a CIDR that is no network @throws Refused */
export function resolvePairs(
  access: Access,
  vrf: Vrf,
  wanted: readonly WantedPair[],
  notFound: (cidr: string) => never,
): CopyPair[] {
  const { reads } = access.view
  const requireNetwork = (field: string, text: string): Network =>
    reads.surroundings(vrf.id, cidrOf(field, text), 0).exact ?? notFound(text)
  const sources = wanted.map(({ from }, at) => requireNetwork(`pairs[${at}].from`, from))
  for (const [at, source] of sources.entries())
    requireApart(`pairs[${at}].from`, source, sources.slice(0, at), 'the source')
  const named = wanted.map(({ to }, at) =>
    to === undefined ? null : targetOf(`pairs[${at}].to`, to),
  )
  const pairs: CopyPair[] = []
  for (const [at, from] of sources.entries()) {
    const { parent } = wanted[at] ?? {}
    const field = `pairs[${at}].${parent === undefined ? 'to' : 'parent'}`
    const earlier = pairs.map(({ to }) => to)
    let to = named[at] ?? null
    if ((to === null) === (parent === undefined))
      throw invalid(field, parent ?? '', 'needs either a target or a parent')
    if (to === null) {
      const network = requireNetwork(field, parent ?? '')
      if (reads.cluster()?.isUnconfirmed) throw new Refused({ code: 'data-unconfirmed' })
      const setAside = reads.plan.setAside(network.id, access.principal)
      const others = [...sources, ...earlier, ...named.flatMap(cidr => cidr ?? []), ...setAside]
      to = nextFreeBlock(reads, network, from, others)
    }
    if (to === null)
      throw invalid(field, parent ?? '', `has no free block like ${formatCidr(from)}`)
    if (to.family !== from.family || to.prefixLength !== from.prefixLength)
      throw invalid(
        field,
        formatCidr(to),
        `must be an IPv${from.family} /${from.prefixLength}, as ${formatCidr(from)} is`,
      )
    requireApart(field, to, sources, 'the source')
    requireApart(field, to, earlier, 'the target')
    requireEmptyTarget(access, vrf, to)
    pairs.push({ from, to })
  }
  return pairs
}

/** @throws Refused */
export function requireEmptyTarget({ view, rights }: Access, vrf: Vrf, target: Cidr): void {
  const cidr = formatCidr(target)
  if (rights?.allows('manage', placeOfNetwork({ ...target, vrfId: vrf.id })) === false)
    throw new Refused({
      code: 'not-permitted',
      permission: 'update',
      userId: rights.userId,
      target: cidr,
    })
  const taken = view.reads.plan.firstThingIn(vrf.id, target)
  if (taken !== null) throw new Refused({ code: 'target-not-empty', cidr, taken })
}

function nextFreeBlock(
  reads: Reads,
  parent: Network,
  { family, prefixLength }: Cidr,
  others: readonly Cidr[],
): Cidr | null {
  if (parent.family !== family || parent.prefixLength >= prefixLength) return null
  for (let from = parent.first; ;) {
    const blocks = reads.plan.nextFreeBlocks(parent.id, BLOCKS_PER_READ, from)
    for (const block of blocks) {
      from = networkRange(block).last + 1n
      if (block.prefixLength > prefixLength) continue
      for (let { first } = block; first < from;) {
        const candidate = { family, first, prefixLength }
        const obstacle = others.find(other => overlaps(other, candidate))
        if (obstacle === undefined) return candidate
        const larger = obstacle.prefixLength < prefixLength ? obstacle : candidate
        first = networkRange(larger).last + 1n
      }
    }
    if (blocks.length < BLOCKS_PER_READ) return null
  }
}

/** Host bits are most likely a slip, and the network that they are cut to is not the one that was meant. */
function targetOf(field: string, text: string): Cidr {
  const cidr = cidrOf(field, text)
  const written = parseAddress(text.split('/')[0] ?? '')
  if (written === null || written.value === cidr.first) return cidr
  throw invalid(field, text, `does not begin a /${cidr.prefixLength}; ${formatCidr(cidr)} does`)
}

function requireApart(field: string, cidr: Cidr, others: readonly Cidr[], what: string): void {
  const other = others.find(one => overlaps(one, cidr))
  if (other !== undefined)
    throw invalid(field, formatCidr(cidr), `overlaps ${what} ${formatCidr(other)}`)
}

/** @throws Refused */
export function cidrOf(field: string, text: string): Cidr {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalid(field, text, cidr.reason)
  return cidr
}

function invalid(field: string, value: string, why: Why): Refused {
  return new Refused(invalidValue(field, value, why).refusal)
}
