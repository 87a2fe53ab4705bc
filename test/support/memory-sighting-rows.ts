// SightingRows in a plain Map.
import {
  type Reservation,
  type Scan,
  type Sighting,
  type SightingRows,
  type Span,
  silentSinceMs,
} from '../../src/ledger/index.js'

type Tables = {
  readonly sightings: () => Map<string, Sighting>
  readonly scans: () => Scan[]
  /** The active ones. */
  readonly reservations: () => readonly Reservation[]
}

const keyOf = (vrfId: number, family: number, address: bigint) => `${vrfId} ${family} ${address}`

export function memorySightingRows({ sightings, scans, reservations }: Tables): SightingRows {
  const all = () =>
    [...sightings().values()].sort(
      (a, b) => a.vrfId - b.vrfId || a.family - b.family || Number(a.address - b.address),
    )
  const within = (vrfId: number, { family, first, last }: Span) =>
    all().filter(
      one =>
        one.vrfId === vrfId && one.family === family && first <= one.address && one.address <= last,
    )
  const discovered = (networkId: number) =>
    reservations()
      .filter(one => one.discovered && one.networkId === networkId)
      .sort((a, b) => Number(a.first - b.first))
  const sightingOf = (one: Reservation) =>
    sightings().get(keyOf(one.vrfId, one.family, one.first)) ?? null
  const save = (one: Sighting) =>
    void sightings().set(keyOf(one.vrfId, one.family, one.address), one)
  const drop = (one: Sighting) => void sightings().delete(keyOf(one.vrfId, one.family, one.address))
  return {
    at: (vrfId, { family, value }) => sightings().get(keyOf(vrfId, family, value)) ?? null,
    page: (vrfId, span, limit) => within(vrfId, span).slice(0, limit),
    get mayHaveScanned() {
      return sightings().size > 0
    },
    scanned: (vrfId, span, { sinceMs, trustsSnmp }, limit) =>
      within(vrfId, span)
        .filter(({ source }) => source !== 'dhcp' && (trustsSnmp || source !== 'snmp'))
        .filter(({ seenMs }) => seenMs >= sinceMs)
        .slice(0, limit)
        .map(({ address }) => address),
    count: (vrfId, span, limit) => Math.min(within(vrfId, span).length, limit),
    scan: id => scans().find(({ networkId }) => networkId === id) ?? null,
    scans,
    seenBefore: (timeMs, limit) =>
      all()
        .filter(({ seenMs }) => seenMs < timeMs)
        .sort((a, b) => a.seenMs - b.seenMs)
        .slice(0, limit),
    discovered: (networkId, limit) =>
      discovered(networkId)
        .map(({ id }) => id)
        .slice(0, limit),
    silent: limit =>
      scans()
        .flatMap(scan =>
          discovered(scan.networkId).filter(
            one => silentSinceMs({ occupant: null, sighting: sightingOf(one), scan }) !== null,
          ),
        )
        .map(({ id }) => id)
        .slice(0, limit),
    discoveredWithMac: (networkId, mac, limit) =>
      discovered(networkId)
        .filter(one => sightingOf(one)?.mac === mac)
        .map(({ first }) => first)
        .slice(0, limit),
    save,
    delete: drop,
    deleteVrf: id => {
      for (const one of all()) if (one.vrfId === id) drop(one)
    },
    move: (span, { from, to }) => {
      for (const one of within(from, span)) {
        drop(one)
        save({ ...one, vrfId: to })
      }
    },
    capTimes: seenMs => {
      for (const one of all())
        if (one.seenMs > seenMs)
          save({ ...one, seenMs, firstSeenMs: Math.min(one.firstSeenMs, seenMs) })
    },
  }
}
