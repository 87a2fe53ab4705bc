// What the DHCP server reads of the ledger, and the same as it would be after a take-over.
import type { AddressRange, TakenOver } from '../../ledger/index.js'
import type { PlanReads, Reads } from '../../store/index.js'

export type DhcpReads = Pick<
  Reads,
  'cluster' | 'freeRanges' | 'lastEndedAt' | 'networkAt' | 'zones'
> & {
  readonly plan: Pick<
    PlanReads,
    'claimsOfClient' | 'isServerOfHost' | 'promisesOf' | 'servingNetwork' | 'sightings' | 'useOf'
  > & {
    range(id: number): AddressRange | null
  }
}

/** Only for questions about that network's clients. */
export function supposedReads(
  reads: DhcpReads,
  { runs, claimsOfClient }: Omit<TakenOver, 'network'>,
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
      claimsOfClient: (_, client) => claimsOfClient(client),
      isServerOfHost: (id, ip) => plan.isServerOfHost(id, ip),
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
