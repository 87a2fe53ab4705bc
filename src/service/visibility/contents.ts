// Allocations, reservations and free addresses as a confined caller sees them.
import { type Allocation, networkRange, type Reservation } from '../../ledger/index.js'
import type { AddressReads, PageRequest } from '../../store/index.js'
import { occupantsOutside, scopedPlan } from './plan.js'
import { ifShown, type Visibility } from './visibility.js'

type Row = Allocation | Reservation
type ExpiryPage<Item> = (...page: Parameters<AddressReads['expiringLeasePage']>) => readonly Item[]

/** How many rows are read at least, when some of them may be hidden. */
const BATCH_ROWS = 128
/** How many addresses with one MAC, or one NAT inside, are searched for those that are visible. */
const RELATED_ROWS_MAX = 1000

export function scopedContents(visibility: Visibility): AddressReads {
  const { whole } = visibility
  const plan = scopedPlan(visibility)
  const isShown = (row: Row) => visibility.showsContent(row)
  const rowIfShown = <Item extends Row>(row: Item | null) => (row && isShown(row) ? row : null)
  /** Also has all that lies outside every network of the visible VRFs, so its rows are checked. */
  const inScope = visibility.untilNextEntry(() => {
    const outside = visibility.vrfIds().flatMap(plan.outsideNetworks)
    return whole.inNetworks([...visibility.networkIds(), ...outside.map(({ id }) => id)])
  })
  /** A page may have many addresses with the same MAC. */
  const withMac = visibility.eachUntilNextEntry((id: number) =>
    visibility.eachUntilNextEntry((mac: string) =>
      whole.allocationsWithMac(id, mac, RELATED_ROWS_MAX).filter(isShown),
    ),
  )
  const byId = <Item extends Row>(
    read: (page: PageRequest) => readonly Item[],
    page: PageRequest,
  ) =>
    fillPage<Item>(visibility, page.limit, (last, limit) =>
      read({ afterId: last?.id ?? page.afterId, limit }),
    )
  const byExpiry =
    <Item extends Row>(read: ExpiryPage<Item>): ExpiryPage<Item> =>
    (untilMs, after, count) =>
      fillPage<Item>(visibility, count, (last, limit) =>
        read(untilMs, last ? { expiresMs: last.expiresMs ?? 0, id: last.id } : after, limit),
      )
  return {
    allocation: id => rowIfShown(whole.allocation(id)),
    reservation: id => rowIfShown(whole.reservation(id)),
    allocationPage: ({ networkId, ended }, page) => {
      if (networkId === null) return byId(next => inScope().allocationPage(ended, next), page)
      const network = whole.network(networkId)
      if (network !== null && !network.isOutside && !visibility.showsNetwork(network)) return []
      return byId(next => whole.allocationPage({ networkId, ended }, next), page)
    },
    claimCount: (id, kind) => {
      const network = whole.network(id)
      if (network === null || visibility.showsNetwork(network)) return whole.claimCount(id, kind)
      let count = 0
      for (const each of occupantsOutside(visibility, network))
        if (each.kind === 'allocation' && each.allocation.kind === kind) count += 1
      return count
    },
    ownAddresses: ifShown(visibility, whole.ownAddresses.bind(whole), []),
    freeAddresses: ifShown(visibility, whole.freeAddresses.bind(whole), []),
    freeRanges: ifShown(visibility, whole.freeRanges.bind(whole), []),
    keptIn: ifShown(visibility, whole.keptIn.bind(whole), []),
    occupants: (id, first, last, limit) => plan.occupants(id, { first, last, limit }),
    exactReservation: (vrfId, cidr) => {
      const network = whole.networkAt(vrfId, { family: cidr.family, value: cidr.first })
      const place = { ...networkRange(cidr), family: cidr.family, vrfId }
      return visibility.showsContent({ ...place, networkId: network?.id ?? null })
        ? whole.exactReservation(vrfId, cidr)
        : null
    },
    firstReservation: (vrfId, cidr) => rowIfShown(whole.firstReservation(vrfId, cidr)),
    expiringLeasePage: byExpiry((...page) => inScope().expiringLeasePage(...page)),
    expiringReservations: byExpiry((...page) => inScope().expiringReservations(...page)),
    activeReservations: page => byId(inScope().activeReservations, page),
    conflictPage: page => byId(inScope().conflictPage, page),
    macPage: (mac, after, count) =>
      fillPage<Allocation>(visibility, count, (last, limit) =>
        whole.macPage(mac, last ?? after, limit),
      ),
    allocationsWithMac: (id, mac, limit) =>
      whole.network(id)?.isOutside
        ? withMac(id)(mac).slice(0, limit)
        : whole.allocationsWithMac(id, mac, limit).filter(isShown),
    lastEndedAt: (id, address) => rowIfShown(whole.lastEndedAt(id, address)),
    natOutside: (id, limit) =>
      whole.natOutside(id, RELATED_ROWS_MAX).filter(isShown).slice(0, limit),
  }
}

/** Reads on until the page is full of visible rows. @param read gives the rows after `last` */
function fillPage<Item extends Row>(
  visibility: Visibility,
  count: number,
  read: (last: Item | undefined, limit: number) => readonly Item[],
): Item[] {
  const limit = Math.max(count, BATCH_ROWS)
  const found: Item[] = []
  for (let last: Item | undefined; ;) {
    const rows = read(last, limit)
    for (const row of rows) if (visibility.showsContent(row)) found.push(row)
    if (found.length >= count || rows.length < limit) return found.slice(0, count)
    last = rows.at(-1)
  }
}
