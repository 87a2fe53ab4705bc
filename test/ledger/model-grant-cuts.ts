// What becomes of the member's grants when networks change, and which free space they set aside. Part of the slow
// reference model: it decides address by address.
import {
  type AddressRange,
  addressBits,
  type Cidr,
  type Command,
  formatCidr,
  type Grant,
  type Network,
  networkRange,
  parseCidr,
  type Result,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { refuse } from './model-refused.js'
import { contains, isHeld, isLive, single, touches } from './model-space.js'

type Cut = { readonly grant: Grant; readonly parts: readonly Grant[] }

const CHANGES_NETWORKS =
  /^(network\.(delete|resize|merge|move|split)|(site|pool)\.delete|region\.retire)/

export class ModelGrantCuts {
  private readonly byRevision = new Map<number, readonly Cut[]>()

  constructor(private readonly claims: ModelClaims) {}

  /** The member changes no networks, so her grants are never spared. */
  around(command: Command, decide: () => Result): Result {
    const { space, now } = this.claims
    const before = [...space.networks]
    const result = decide()
    if (command.type === 'deletion.undo') this.undo(command.revision)
    if (!CHANGES_NETWORKS.test(command.type)) return result
    const cuts = space.grants.flatMap(grant => this.cutOf(grant, before) ?? [])
    this.byRevision.set(now.revision, cuts)
    return result
  }

  private cutOf(grant: Grant, before: readonly Network[]): Cut | null {
    const { space, now } = this.claims
    const scope = cidrOf(grant)
    const old = before.filter(one => covers(grant, one))
    const kept = space.networks.filter(one => covers(grant, one))
    const isIn = (networks: readonly Network[], address: bigint): boolean =>
      networks.some(one => contains(networkRange(one), single(address)))
    const lost = addressesOf(scope).filter(one => isIn(old, one) && !isIn(kept, one))
    if (lost.length === 0) return null
    const home = space.outside(grant.scope.id, scope.family)
    const range = networkRange(scope)
    const hasOutside =
      home !== undefined && space.claims(home.id, range).some(one => isLive(one) || isHeld(one))
    const cidrs = kept.length > 0 || hasOutside ? without(scope, lost).map(formatCidr) : []
    const made = { createdMs: now.timeMs, revision: now.revision }
    const parts = cidrs
      .map(cidr => ({ ...grant, ...made, scope: { ...grant.scope, cidr } }))
      .filter(part => !space.grants.some(one => isAlike(one, part)))
      .map(part => ({ ...part, id: ++space.lastGrantId }))
    space.grants = [...space.grants.filter(one => one !== grant), ...parts]
    return { grant, parts }
  }

  /** The model's undo follows its deletion closely, so nothing prevents a grant's return. */
  private undo(revision: number): void {
    const { space } = this.claims
    for (const { grant, parts } of this.byRevision.get(revision) ?? [])
      space.grants = [...space.grants.filter(one => !parts.includes(one)), grant].sort(
        (a, b) => a.id - b.id,
      )
  }
}

/** The scopes of other users' grants that are smaller than the network. */
export function setAsideWithin(
  { space, now }: ModelClaims,
  network: Pick<Network, 'vrfId' | 'family' | 'prefixLength'>,
): AddressRange[] {
  return space.grants
    .filter(({ scope, userId }) => scope.id === network.vrfId && userId !== now.userId)
    .map(cidrOf)
    .filter(one => one.family === network.family && one.prefixLength > network.prefixLength)
    .map(networkRange)
}

/** Chooses again without a grant's addresses whenever the block meets a grant inside the network. */
export function outsideGrants(
  claims: ModelClaims,
  network: Network,
  prefixLength: number,
  free: readonly bigint[],
  choose: (free: readonly bigint[]) => bigint | null,
): bigint | null {
  const inside = setAsideWithin(claims, network)
  for (let rest = free; ;) {
    const first = choose(rest)
    if (first === null) return rest === free ? null : refuse('space-set-aside')
    const block = networkRange({ family: network.family, first, prefixLength })
    const met = inside.filter(one => touches(one, block))
    if (met.length === 0) return first
    rest = rest.filter(address => !met.some(one => contains(one, single(address))))
  }
}

function cidrOf({ scope }: Grant): Cidr {
  return parseCidr(scope.cidr ?? '') as Cidr
}

function covers(grant: Grant, network: Network): boolean {
  const scope = cidrOf(grant)
  const isSameSpace = grant.scope.id === network.vrfId && scope.family === network.family
  return isSameSpace && contains(networkRange(scope), networkRange(network))
}

function isAlike(one: Grant, other: Grant): boolean {
  return one.scope.cidr === other.scope.cidr && one.ownOnly === other.ownOnly
}

function addressesOf(cidr: Cidr): bigint[] {
  const length = 2 ** (addressBits(cidr.family) - cidr.prefixLength)
  return Array.from({ length }, (_, at) => cidr.first + BigInt(at))
}

/** Halves the CIDR until each piece has either none of the addresses or nothing else. */
function without(cidr: Cidr, lost: readonly bigint[]): Cidr[] {
  const addresses = addressesOf(cidr)
  if (!addresses.some(one => lost.includes(one))) return [cidr]
  if (addresses.length === 1) return []
  return [0, addresses.length / 2].flatMap(at =>
    without({ ...cidr, first: cidr.first + BigInt(at), prefixLength: cidr.prefixLength + 1 }, lost),
  )
}
