// The zones as they will be after the rows of an import so far, and what hosts publish in them.
import {
  type Allocation,
  type DnsRecord,
  dnsOnlyOf,
  keyOfName,
  type PublishedRecord,
  type Publisher,
  type Refusal,
  recordsOf,
  ZONES_MAX,
  type Zone,
  ZoneTable,
  type ZoneView,
} from '../../ledger/index.js'
import { clause, uncoded } from '../clauses/clause.js'
import { excerptOf } from '../fitting.js'
import type { PlanningState } from './types.js'
import { refused, type Verdict } from './verdict.js'

export class PlannedZones {
  /** As they are before the import. */
  readonly stored: ZoneView
  planned: ZoneView
  /** Stand-ins for the ids of the VRFs that the import creates. */
  readonly #newVrfIds = new Map<string, number>()

  constructor(readonly state: PlanningState) {
    this.stored = ZoneTable.of(state.zones())
    this.planned = this.stored
  }

  put(zone: Zone): void {
    this.planned = ZoneTable.of([...this.planned.all(), zone])
  }

  vrfIdOf(name: string): number {
    if (!this.#newVrfIds.has(name)) this.#newVrfIds.set(name, -1 - this.#newVrfIds.size)
    return this.state.vrfIdOf(name) ?? (this.#newVrfIds.get(name) as number)
  }

  /** Those that are stored. */
  recordsAt({ id }: Zone, name: string): DnsRecord[] {
    if (id < 0) return []
    return [...this.state.names().recordsNamed(keyOfName(name))].filter(one => one.zoneId === id)
  }

  publishedBy(host: Publisher, zones: ZoneView = this.planned): PublishedRecord[] {
    return recordsOf(host, zones, name => {
      const zone = zones.longestFor(name)
      return zone !== null && this.recordsAt(zone, name).some(({ type }) => type === 'CNAME')
    })
  }
}

export function markOf(host: Allocation | null): ReturnType<typeof dnsOnlyOf> {
  return host === null ? undefined : dnsOnlyOf(host)
}

export function refusedFor(refusal: Refusal): Verdict {
  if (refusal.code === 'invalid')
    return refused(
      uncoded(`its ${refusal.field} '${excerptOf(`${refusal.value}`)}' ${refusal.reason}`),
    )
  if (refusal.code === 'zone-network-taken')
    return refused(clause('row-zone-network-taken', { name: refusal.name, cidr: refusal.cidr }))
  return refused(clause('row-too-many-zones', { n: ZONES_MAX }))
}
