// Sightings. Part of the slow reference model that the ledger is compared with. The tests send valid sightings in
// network 1 of the default VRF, less than a slice of them, and for less than 90 days.
import { type Command, dhcpOf, type Reservation, type Result } from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import type { ModelReservations } from './model-reservations.js'
import { contains, isFree, isLive, single } from './model-space.js'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS

type Seen = { readonly mac: string | null; readonly source: string; readonly timeMs: number }

export class ModelSightings {
  readonly seen = new Map<bigint, Seen>()
  private scanTimes: number[] = []

  constructor(
    private readonly claims: ModelClaims,
    private readonly reservations: ModelReservations,
  ) {
    claims.space.isSeen = address => this.isRecent(this.seen.get(address))
  }

  private isRecent(seen: Seen | undefined): boolean {
    if (seen === undefined || seen.source === 'dhcp') return false
    const isOfGuest = seen.source === 'snmp' && dhcpOf(this.claims.findNetwork(1)) !== null
    const isMissed = this.scanTimes.some(timeMs => timeMs > seen.timeMs + HOUR_MS)
    return !isOfGuest && !isMissed && this.claims.now.timeMs <= seen.timeMs + DAY_MS
  }

  record({ sightings, scanned }: Command<'sightings.record'>): Result {
    const { space, now } = this.claims
    const network = this.claims.findNetwork(1)
    const served = space.ranges.filter(({ id }) => dhcpOf(network)?.rangeIds.includes(id))
    const reserved: string[] = []
    for (const { ip, mac: told, source } of sightings) {
      const { value: first, cell } = this.claims.own(network, ip)
      const [old, { claim }] = [this.seen.get(first), cell]
      const isNewer = claim && isLive(claim) && old && claim.allocatedMs > old.timeMs
      const mac =
        told ??
        (isNewer && claim.details?.mac && claim.details.mac !== old.mac ? null : (old?.mac ?? null))
      this.seen.set(first, { mac, source, timeMs: now.timeMs })
      const isGuest = source === 'snmp' && served.some(range => contains(range, single(first)))
      if (!isFree(cell) || source === 'dhcp' || isGuest) continue
      const facts = {
        uid: '',
        reason: `Seen by ${source}${mac ? ` with ${mac}` : ''}`,
        expiresMs: null,
      }
      const made = this.reservations.reserve({ family: 4, first, prefixLength: 32 }, network, facts)
      this.claims.putReservation({ ...made, holder: 'discovery', holderId: null, discovered: true })
      reserved.push(ip)
    }
    if (scanned.length > 0) this.scanTimes.push(now.timeMs)
    return { type: 'sightings', recorded: sightings.length, reserved, ignored: 0 }
  }

  forget(): Result {
    const rows = this.cancel(() => true) + this.seen.size
    this.seen.clear()
    this.scanTimes = []
    return { type: 'slice', rows, more: false }
  }

  sweep(): Result {
    const [firstMs, lastMs] = [Math.min(...this.scanTimes), Math.max(...this.scanTimes)]
    const isSilent = ({ first }: Reservation) =>
      lastMs > Math.max(firstMs, this.seen.get(first)?.timeMs ?? 0) + DAY_MS
    return { type: 'slice', rows: this.cancel(isSilent), more: false }
  }

  private cancel(isDue: (one: Reservation) => boolean): number {
    const { timeMs: endedMs, revision } = this.claims.now
    const due = this.claims.space.reserved(1).filter(one => one.discovered && isDue(one))
    for (const one of due)
      this.claims.putReservation({ ...one, status: 'cancelled', endedMs, revision })
    return due.length
  }
}
