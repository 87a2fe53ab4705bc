// Verifies allocations in one pass per address space: live ones do not overlap, and each is in the usable range of its
// most specific network. Allocations in a deleted network count as released. A claim is an allocation that occupies
// addresses: live (status 0), or released but still on hold.
import {
  type Allocation,
  asNetwork,
  formatAddress,
  formatCidr,
  lastAddress,
  type Network,
  rangeContains,
  usableRange,
} from '../../ledger/index.js'
import { readAll } from '../ledger-image.js'
import type { Database } from '../open.js'
import { storedTables } from '../records/stored-tables.js'
import { ALLOCATION_JSON, allocationFromJson } from '../tables/allocation-row.js'
import { deletedPoolsReader } from '../tables/deletion-rows.js'
import { NETWORK_VRF_SQL } from '../tables/misplaced-claims.js'
import type { Findings } from './findings.js'

type Span = { readonly network: Network; readonly first: bigint; readonly last: bigint }

/**
 * Judges each claim in its network's VRF, whichever VRF its row names (see `misplacedNotes`).
 * @returns how many live claims were verified.
 */
export function checkClaims(db: Database, findings: Findings): number {
  const networks = readAll(db, storedTables.networks)
  const hidden = readAll(db, storedTables.outsideNetworks).map(asNetwork)
  // The sort is stable, so a hidden network stays around a real /0.
  const sweep = new ClaimSweep([...hidden, ...networks], findings)
  // The reader also lists deleted networks, whose rows are removed in the background.
  const { networks: deleted } = deletedPoolsReader(db)()
  // SQLite sorts in memory, so select only ids rather than whole rows.
  const sorted = db.prepare<[], number>(
    `SELECT id FROM claims WHERE status = 0
     ORDER BY coalesce(${NETWORK_VRF_SQL}, vrf_id), family, first, last DESC,
       (SELECT prefix_length FROM networks WHERE networks.id = claims.network_id), id`,
  )
  const read = db
    .prepare<[number], string>(`SELECT ${ALLOCATION_JSON} FROM claims WHERE id = ?`)
    .pluck()
  let count = 0
  for (const id of sorted.pluck().iterate()) {
    const claim = allocationFromJson(read.get(id) as string)
    if (deleted.has(claim.networkId)) continue
    sweep.visit(claim)
    count++
  }
  checkOrderOfEnds(db, findings)
  checkOverlapsIncludingHolds(db, findings)
  return count
}

/** A node cannot load a claim that ends before it begins. */
function checkOrderOfEnds(db: Database, findings: Findings): void {
  const reversed = db.prepare<[], number>('SELECT id FROM claims WHERE last < first').pluck()
  for (const id of reversed.iterate())
    findings.add('placement', `Allocation ${id} ends before it begins.`)
}

/** Claims in a network, including holds, must not overlap; the allocator relies on it. */
function checkOverlapsIncludingHolds(db: Database, findings: Findings): void {
  const overlaps = db.prepare<[], { id: number; network_id: number }>(
    `SELECT id, network_id FROM (
       SELECT id, network_id, first, lag(last) OVER (PARTITION BY network_id ORDER BY first) AS before
       FROM claims)
     WHERE first <= before`,
  )
  for (const { id, network_id } of overlaps.iterate()) {
    findings.add(
      'overlap',
      `Allocation ${id} overlaps another allocation of network ${network_id}.`,
    )
  }
}

/**
 * Checks each live claim against the networks and claims that enclose it. Claims must be visited in order of VRF,
 * family, first address, and last address descending; with the same addresses, the claim of the outer network first.
 */
class ClaimSweep {
  readonly #findings: Findings
  readonly #spans: readonly Span[]
  readonly #byId: ReadonlyMap<number, Span>
  /** Index of the first network that starts after the current claim's first address. */
  #next = 0
  /** Networks that contain the claim's first address, outermost first. */
  #enclosingNetworks: Span[] = []
  /** Live claims that contain that address, outermost first: all but the last are blocks. */
  #enclosingClaims: Allocation[] = []

  constructor(networks: readonly Network[], findings: Findings) {
    this.#findings = findings
    this.#spans = networks
      .map(network => ({ network, first: network.first, last: lastAddress(network) }))
      .sort((a, b) => compareNetworks(a.network, b.network))
    this.#byId = new Map(this.#spans.map(span => [span.network.id, span]))
  }

  visit(stored: Allocation): void {
    const span = this.#byId.get(stored.networkId)
    if (span === undefined) {
      this.#findings.add('placement', `${describeClaim(stored)} lies in no network.`)
      return
    }
    const { vrfId } = span.network
    const claim = stored.vrfId === vrfId ? stored : { ...stored, vrfId }
    this.#checkOverlap(claim, span)
    this.#enclosingClaims.push(claim)
    this.#moveTo(claim)
    this.#checkPlacement(claim, span)
  }

  #checkOverlap(claim: Allocation, span: Span): void {
    const isPast = (other: Allocation) => !sameSpace(other, claim) || other.last < claim.first
    while (this.#enclosingClaims.length > 0 && isPast(this.#enclosingClaims.at(-1) as Allocation)) {
      this.#enclosingClaims.pop()
    }
    const outer = this.#enclosingClaims.at(-1)
    if (outer === undefined) return
    // A block may contain networks and their claims.
    if (
      outer.kind === 'block' &&
      outer.networkId !== claim.networkId &&
      rangeContains(outer, span)
    ) {
      return
    }
    this.#findings.add('overlap', `${describeClaim(claim)} overlaps ${describeClaim(outer)}.`)
  }

  #moveTo(claim: Allocation): void {
    for (; this.#next < this.#spans.length; this.#next++) {
      const span = this.#spans[this.#next] as Span
      if (compareSpaces(span.network, claim) > 0) break
      if (sameSpace(span.network, claim) && span.first > claim.first) break
      this.#enclosingNetworks = this.#enclosingNetworks.filter(other => encloses(other, span))
      this.#enclosingNetworks.push(span)
    }
    this.#enclosingNetworks = this.#enclosingNetworks.filter(
      other => sameSpace(other.network, claim) && other.last >= claim.first,
    )
  }

  #checkPlacement(claim: Allocation, span: Span): void {
    const depth = this.#enclosingNetworks.indexOf(span)
    if (depth === -1 || claim.last > span.last) {
      this.#addPlacementFinding(claim, `lies outside its network ${formatCidr(span.network)}`)
      return
    }
    if (!isPoolBlock(claim, span) && !rangeContains(usableRange(span.network), claim)) {
      this.#addPlacementFinding(claim, `is not usable in its network ${formatCidr(span.network)}`)
    }
    for (const inner of this.#enclosingNetworks.slice(depth + 1)) this.#checkInner(claim, inner)
    for (let index = this.#next; index < this.#spans.length; index++) {
      const inner = this.#spans[index] as Span
      if (!sameSpace(inner.network, claim) || inner.first > claim.last) return
      this.#checkInner(claim, inner)
    }
  }

  /** A more specific network may overlap a claim only if the claim is a block that fully contains it. */
  #checkInner(claim: Allocation, inner: Span): void {
    if (claim.kind === 'block' && rangeContains(claim, inner)) return
    this.#addPlacementFinding(
      claim,
      `lies in the more specific network ${formatCidr(inner.network)}`,
    )
  }

  #addPlacementFinding(claim: Allocation, problem: string): void {
    this.#findings.add('placement', `${describeClaim(claim)} ${problem}.`)
  }
}

/** A pool allocates its whole range, including the first and last address. */
function isPoolBlock(claim: Allocation, { network }: Span): boolean {
  return claim.kind === 'block' && network.pool !== null
}

/** An address space: one IP family in one VRF. */
type Space = { readonly vrfId: number; readonly family: number }

function sameSpace(a: Space, b: Space): boolean {
  return compareSpaces(a, b) === 0
}

function compareSpaces(a: Space, b: Space): number {
  return a.vrfId - b.vrfId || a.family - b.family
}

function compareNetworks(a: Network, b: Network): number {
  if (!sameSpace(a, b)) return compareSpaces(a, b)
  if (a.first !== b.first) return a.first < b.first ? -1 : 1
  return a.prefixLength - b.prefixLength
}

function encloses(outer: Span, inner: Span): boolean {
  return sameSpace(outer.network, inner.network) && rangeContains(outer, inner)
}

function describeClaim({ id, vrfId, family, first, last }: Allocation): string {
  return `Allocation ${id} (${formatAddress(family, first)}-${formatAddress(family, last)} in VRF ${vrfId})`
}
