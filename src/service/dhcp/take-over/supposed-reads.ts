// What the DHCP server reads of the ledger, and the same as it would be after a take-over.
import type { AddressRange, TakenOver } from '../../../ledger/index.js'
import type { PlanReads, Reads } from '../../../store/index.js'

export type DhcpReads = Pick<
  Reads,
  'cluster' | 'freeRanges' | 'lastEndedAt' | 'networkAt' | 'zones'
> & {
  readonly plan: Pick<
    PlanReads,
    | 'claimsOfClient'
    | 'isInUse'
    | 'isKnownMac'
    | 'isServerOfHost'
    | 'occupants'
    | 'promisesOf'
    | 'servingNetwork'
    | 'sightings'
    | 'unusedInRange'
    | 'unusedInRun'
    | 'useOf'
    | 'wireNaming'
    | 'wireOf'
  > & {
    range(id: number): (AddressRange & { readonly id: number }) | null
  }
}

/** What is taken to be otherwise. */
type Supposed = Partial<Omit<TakenOver, 'network'> & Pick<PlanReads, 'isKnownMac'>>

/** Only for questions about one network's clients. */
export function supposedReads(
  reads: DhcpReads,
  { runs = [], claimsOfClient, isKnownMac }: Supposed,
): DhcpReads {
  const { plan } = reads
  return {
    cluster: () => reads.cluster(),
    zones: () => reads.zones(),
    networkAt: (vrfId, address) => reads.networkAt(vrfId, address),
    lastEndedAt: (id, address) => reads.lastEndedAt(id, address),
    freeRanges: (id, from, limit) =>
      runs
        .filter(({ last }) => last >= from)
        .slice(0, limit)
        .map((run): AddressRange => (run.first < from ? { first: from, last: run.last } : run))
        .concat(reads.freeRanges(id, from, limit))
        .sort((a, b) => Number(a.first - b.first))
        .slice(0, limit),
    plan: {
      sightings: plan.sightings,
      claimsOfClient: (network, client) =>
        claimsOfClient?.(client) ?? plan.claimsOfClient(network, client),
      isKnownMac: isKnownMac ?? ((mac, nowMs) => plan.isKnownMac(mac, nowMs)),
      occupants: (id, range) => plan.occupants(id, range),
      wireNaming: address => plan.wireNaming(address),
      wireOf: id => plan.wireOf(id),
      isServerOfHost: (id, ip) => plan.isServerOfHost(id, ip),
      isInUse: (id, value) =>
        plan.isInUse(
          id,
          value,
          runs.find(({ first, last }) => first <= value && value <= last),
        ),
      unusedInRange: (id, from = 0n) => {
        const run = runs.find(one => one.id === id)
        if (run === undefined) return plan.unusedInRange(id, from)
        // A run becomes an empty range when it is taken over, so all of its addresses count as free.
        const first = from > run.first ? from : run.first
        return plan.unusedInRun(run.networkId, { first, last: run.last })
      },
      unusedInRun: (id, run) => plan.unusedInRun(id, run),
      promisesOf: (claim, nowMs) => plan.promisesOf(claim, nowMs),
      servingNetwork: id => plan.servingNetwork(id),
      range: id => runs.find(run => run.id === id) ?? plan.range(id),
      useOf: (vrfId, address) => {
        const use = plan.useOf(vrfId, address)
        const isOpened = runs.some(
          ({ first, last }) => first <= address.value && address.value <= last,
        )
        return isOpened ? { ...use, kind: 'free', occupant: null } : use
      },
    },
  }
}
