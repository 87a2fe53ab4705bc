// Finds the rows of the VLAN list, through the narrowest of the filters that a request gives.
import { type Static, Type } from '@sinclair/typebox'
import {
  type Network,
  type NumberClaim,
  type NumberPool,
  VLAN_ID_MAX,
} from '../../../../ledger/index.js'
import {
  allPages,
  type PageRequest,
  poolsOfSite,
  type Reads,
  visitInSlices,
} from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { searchableText, searchParameter, searchWords } from '../../../lists/text-search.js'
import { labelParameters, wantedLabelsOf } from '../sites/inherited-labels.js'
import { presentVlanNetwork } from './number-schemas.js'

const text = (description: string) =>
  Type.Optional(Type.String({ minLength: 1, maxLength: 1024, description }))

export const VlanFilter = Type.Object({
  id: Type.Optional(
    Type.String({
      pattern: '^num-[0-9]{1,15}$',
      description: 'Only the VLAN with this id, such as num-1.',
    }),
  ),
  value: Type.Optional(
    Type.Integer({ minimum: 1, maximum: VLAN_ID_MAX, description: 'Only this VLAN number.' }),
  ),
  name: text('Only VLANs with exactly this name.'),
  pool: text('Only VLANs of the pool with this name.'),
  site: { ...labelParameters.site, description: "Only VLANs of this site's pools." },
  bare: Type.Optional(Type.Boolean({ description: 'true: only bare numbers. false: only VLANs.' })),
  q: searchParameter(
    'Every word must occur in the number, name, pool, description or owner, or in the CIDR or VRF of a network. A word of digits matches only a whole number, and no part of a CIDR.',
  ),
})
type VlanFilter = Static<typeof VlanFilter>

type Vlan = { readonly value: number; readonly claim: NumberClaim; readonly pool: NumberPool }
type BareNumber = { readonly value: number; readonly networks: readonly Network[] }
export type VlanRow = Vlan | BareNumber

/** A null stands for work that found nothing, so that a long search can pause there too. */
type Candidates = Generator<VlanRow | null>

const POSITIONS_PER_NUMBER = 2 ** 32

/** Pages are sorted by number and then by pool. A bare number follows the VLANs that have it. */
export function positionOf(row: { readonly value: number; readonly pool?: NumberPool }): number {
  return row.value * POSITIONS_PER_NUMBER + (row.pool?.id ?? POSITIONS_PER_NUMBER - 1)
}

/** @param page its `afterId` is a position; null for all rows, with the VLANs sorted by pool and age */
export async function findVlanRows(
  call: Call,
  filter: VlanFilter,
  page: PageRequest | null,
): Promise<VlanRow[]> {
  const { reads } = call.view
  const { afterId: after = 0, limit = Number.POSITIVE_INFINITY } = page ?? {}
  const words = searchWords(filter.q)
  const rows: VlanRow[] = []
  function* candidates(): Candidates {
    const excludesBare = (filter.id ?? filter.name ?? filter.pool ?? filter.site) !== undefined
    const isByPool = excludesBare || (page === null && filter.value === undefined)
    if (isByPool && filter.bare !== true) yield* vlansByPool(reads, filter)
    if (excludesBare) return
    const first = filter.value ?? Math.max(1, Math.floor(after / POSITIONS_PER_NUMBER))
    for (let value = first; value <= (filter.value ?? VLAN_ID_MAX); value++) {
      const pools = isByPool || filter.bare ? [] : reads.plan.poolsWithVlanNumber(value)
      for (const pool of pools) {
        if (rows.length >= limit) return
        if (positionOf({ value, pool }) <= after) continue
        const claim = reads.numberAt(pool.id, value)
        yield claim && { value, claim, pool }
      }
      if (rows.length >= limit) return
      if (filter.bare !== false) yield* bareNumber(reads, value)
    }
  }
  await visitInSlices(call.access, candidates(), row => {
    if (row !== null && positionOf(row) > after && hasWords(reads, row, words)) rows.push(row)
  })
  return page === null ? rows : rows.sort((a, b) => positionOf(a) - positionOf(b)).slice(0, limit)
}

function* vlansByPool(reads: Reads, filter: VlanFilter): Candidates {
  const { id, name, value } = filter
  const withId = id === undefined ? undefined : reads.number(Number(id.slice('num-'.length)))
  if (withId === null) return
  const number = value ?? withId?.value
  const claimsOf = (poolId: number): Iterable<NumberClaim | null> => {
    if (withId !== undefined) return withId.poolId === poolId ? [withId] : []
    if (value !== undefined) return [reads.numberAt(poolId, value)]
    if (name !== undefined) return reads.numbersNamed(poolId, name)
    return allPages(page => reads.numberPage(poolId, page))
  }
  const isWanted = (claim: NumberClaim): boolean =>
    claim.name === (name ?? claim.name) && claim.value === (value ?? claim.value)
  for (const pool of poolsOf(reads, filter, number)) {
    for (const claim of claimsOf(pool.id))
      if (claim !== null && isWanted(claim)) yield { value: claim.value, claim, pool }
    yield null
  }
}

function poolsOf(
  reads: Reads,
  filter: VlanFilter,
  number: number | undefined,
): Iterable<NumberPool> {
  const [site] = wantedLabelsOf(filter, reads)
  if (site !== undefined)
    return poolsOfSite(site, ['vlan'], reads).filter(({ name }) => name === (filter.pool ?? name))
  if (filter.pool !== undefined) {
    const pool = reads.numberPool(filter.pool)
    return pool?.kind === 'vlan' ? [pool] : []
  }
  if (number !== undefined) return reads.plan.poolsWithVlanNumber(number)
  return reads.plan.numberPools(['vlan'])
}

function* bareNumber({ plan }: Reads, value: number): Candidates {
  const networks: Network[] = []
  for (const network of plan.networksWithVlanNumber(value)) {
    if (plan.vlanOf(network) === null) networks.push(network)
    yield null
  }
  if (networks.length > 0) yield { value, networks }
}

function hasWords(reads: Reads, row: VlanRow, words: readonly string[]): boolean {
  if (words.length === 0) return true
  const texts =
    'claim' in row ? [row.claim.name, row.pool.name, row.claim.description, row.claim.owner] : []
  const own = searchableText([String(row.value), ...texts])
  const isInNetworks = (word: string): boolean =>
    ('claim' in row ? reads.plan.networksInVlan(row.claim) : row.networks).some(network => {
      const { cidr, vrf } = presentVlanNetwork(network, reads)
      return searchableText([cidr, vrf]).includes(word)
    })
  return words.every(word =>
    /^\d+$/.test(word) ? own.split(/\D+/).includes(word) : own.includes(word) || isInNetworks(word),
  )
}
