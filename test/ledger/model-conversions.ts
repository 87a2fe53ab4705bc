// Converting reservations into regions (10.X.Y.0/24 networks) and hosts. Part of the slow reference model that the
// ledger is compared with.
import {
  type Command,
  isSingleAddress,
  networkRange,
  type Reservation,
  type Result,
  reservationText,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { carriedOver, detailsAfter, noDetails } from './model-details.js'
import { checkMayAllocate, checkNamesFree, regionOf } from './model-hosts.js'
import { isNobodys } from './model-kept.js'
import { checkRevision, isHolder, type Now, refuse } from './model-refused.js'
import type { ModelRegions } from './model-regions.js'
import type { ModelReservations } from './model-reservations.js'
import { contains } from './model-space.js'

type Convert = Extract<Command, { type: 'reservation.convert' }>
type To = Convert['to']
type RegionFacts = Extract<To, { region: unknown }>['region']
type HostFacts = Extract<To, { host: unknown }>['host']

export class ModelConversions {
  constructor(
    private readonly claims: ModelClaims,
    private readonly parts: {
      readonly reservations: ModelReservations
      readonly regions: ModelRegions
    },
    /** The log index, time and caller of the command being applied. */
    private readonly now: Now,
  ) {}

  convert({ id, ifRevision, to }: Convert): Result {
    const found = this.parts.reservations.find(id)
    if (!isHolder(this.now, found) && !isNobodys(found)) return refuse('reservation-not-found')
    const { status } = found
    if (status !== 'active') return refuse('reservation-ended')
    checkRevision(ifRevision, found)
    checkKind(found, to)
    return 'region' in to
      ? this.toRegion(found, to.region)
      : this.toHost(found, carriedOver(to.host, found))
  }

  private toRegion(found: Reservation, facts: RegionFacts): Result {
    const description = facts.description ?? convertedFrom(found)
    const said = { ...facts, description }
    const network = this.parts.regions.make(reservationText(found), said, found)
    const reservation = this.end(found, { madeNetworkId: network.id })
    return { type: 'conversion', reservation, network, allocation: null }
  }

  private toHost(found: Reservation, { hostname, description, tags, facts }: HostFacts): Result {
    const { space } = this.claims
    const { first, family, networkId } = found
    // `waiting` lists the active reservations that no network contains.
    const others =
      networkId === null ? space.waiting(found.vrfId, family) : space.reserved(networkId)
    const covering = others.find(
      one => one.id !== found.id && contains(networkRange(one), { first, last: first }),
    )
    if (covering !== undefined) return refuse('reservation-covered')
    const network = space.network(networkId ?? 0)
    if (network === undefined) return refuse('address-in-no-network')
    checkMayAllocate(space, network)
    const region = regionOf(space, network)
    if (region !== undefined) checkNamesFree(space, region, { names: [hostname], own: null })
    const place = { first, last: first, kind: 'address', prefixLength: null } as const
    const asker = this.now.userId === null ? null : this.now.actor
    const allocation = this.claims.claim(network, place, {
      ...{ hostname, tags, ttlMs: null, owner: facts.owner ?? asker },
      description: description ?? convertedFrom(found),
      details: detailsAfter(noDetails(), facts),
    })
    const reservation = this.end(found, { allocationId: allocation.id })
    return { type: 'conversion', reservation, network: null, allocation }
  }

  private end(
    found: Reservation,
    made: Partial<Pick<Reservation, 'madeNetworkId' | 'allocationId'>>,
  ): Reservation {
    const { timeMs: endedMs, revision } = this.now
    return this.claims.putReservation({ ...found, ...made, status: 'converted', endedMs, revision })
  }
}

/** Refuses the conversion unless a 10.X.Y.0/24 becomes a region, or a single address becomes a host. */
function checkKind(found: Reservation, to: To): void {
  const isRegion = /^10\..*\.0\/24$/.test(reservationText(found))
  const fits = 'region' in to ? isRegion : isSingleAddress(found)
  if (!fits) refuse('invalid')
}

function convertedFrom({ reason }: Reservation): string | null {
  return reason === null ? null : `Converted from reservation: ${reason}`
}
