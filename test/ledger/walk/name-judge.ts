// Works out what each zone publishes from all rows, sharing no code with the ledger, and judges each step by it: a
// secondary that goes by `changed` and `floor` must miss nothing, and must not be sent for nothing. Nor may a
// caller get a name that is published beyond their grants.
import { deepStrictEqual } from 'node:assert'
import {
  type Allocation,
  type Command,
  formatAddress,
  isClientNamed,
  type Outcome,
  RECORD_DIFFERENCE_VERSION,
  recordsOf,
  TTL_RIGHTS_VERSION,
  type Zone,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { ALL } from './plan-checks.js'
import { endsOf, isWithin, type ScopeJudge } from './scope-judge.js'

type Line = {
  readonly zone: Zone
  readonly name: string
  readonly type: string
  readonly data: string
  readonly ttl?: number
  readonly strings?: string
}
type Seen = {
  readonly zone: Zone
  /** `records` is null once the history tells of them. */
  readonly byHand: { readonly settings: string; readonly records: string | null }
  readonly all: string
}

export class NameJudge {
  /** Whether the last step changed what allocations publish. */
  hasPublished = false
  /** What allocations publish now. */
  published: readonly Line[] = []
  #seen = new Map<number, Seen>()
  #lastRecordId = 0

  /** The allocations with an address record. */
  #named: { readonly claim: Allocation; readonly name: string }[] = []

  constructor(
    private readonly reads: Reads,
    private readonly scopes: ScopeJudge,
  ) {}

  /** Call after each step. @throws what is wrong */
  check({ command, revision }: Step, outcome: Outcome): void {
    const { reads } = this
    deepStrictEqual(
      reads.zones().all(),
      reads.rows.zones.all(),
      'the zones in memory are not those of the rows',
    )
    this.hasPublished = false
    // The episode checks that a refusal changes no row.
    if (!outcome.ok) return
    const [before, namedBefore] = [this.#seen, this.#named]
    const lastRecordId = this.#lastRecordId
    this.#lastRecordId = Math.max(
      lastRecordId,
      ...this.reads.rows.dnsRecords.all().map(({ id }) => id),
    )
    this.#named = []
    this.published = []
    this.#seen = this.#look()
    for (const { claim, name } of this.#named) {
      const owners = namedBefore.filter(one => one.name === name).map(one => one.claim)
      // Deleting a CNAME shows the names that it hid.
      if (claim.revision !== revision || owners.some(({ id }) => this.#isHost(claim, id))) continue
      if (owners.some(owner => this.scopes.isOutOfReach(owner)))
        throw new Error(`${command.type} took a name from beyond the caller's grants\n  ${name}`)
    }
    if (command.type === 'record.apply') this.#checkHostsAnswer(namedBefore, lastRecordId)
    this.#checkTtl(command, outcome, namedBefore)
    for (const [id, { zone, byHand, all }] of this.#seen) {
      const old = before.get(id)
      const hasRisen = zone.changed === revision
      if (zone.changed !== old?.zone.changed && !hasRisen)
        throw new Error(`${command.type} set a serial that is not its revision`)
      if (all !== old?.all && !hasRisen)
        throw new Error(
          `${command.type} changed a zone and not its serial\n  was: ${old?.all}\n  is: ${all}`,
        )
      const hasOtherRecords = byHand.records !== null && byHand.records !== old?.byHand.records
      const isUntold = byHand.settings !== old?.byHand.settings || hasOtherRecords
      if (isUntold && zone.floor !== revision)
        throw new Error(`${command.type} changed what the history does not tell, and not the floor`)
      if (hasRisen && command.type === 'allocation.renew') throw new Error('a renewal set a serial')
      if (hasRisen && zone.floor !== revision) this.hasPublished = true
    }
  }

  /** A DNS update leaves the answer for a host's name alone. Only a DHCP client's name yields. */
  #checkHostsAnswer(before: readonly { claim: Allocation; name: string }[], lastId: number): void {
    const added = this.reads.rows.dnsRecords.all().filter(({ id }) => id > lastId)
    for (const { claim, name } of before.filter(one => !isClientNamed(one.claim))) {
      const hasRival = added.some(one => one.name === name && /^(A|AAAA|CNAME|NS)$/.test(one.type))
      if (hasRival || !this.#named.some(one => one.claim.id === claim.id && one.name === name))
        throw new Error(`an update changed the answer for a host\n  ${name}`)
    }
  }

  /** A TTL that a caller writes exceeds that of the zone only if she manages it. */
  #checkTtl(command: Command, outcome: Outcome, before: readonly { claim: Allocation }[]): void {
    const { reads } = this
    if ((reads.cluster()?.commandVersion ?? 1) < TTL_RIGHTS_VERSION) return
    if (command.type !== 'allocation.create' && command.type !== 'allocation.update') return
    if (!outcome.ok || outcome.result.type !== 'allocation') return
    const { allocation } = outcome.result
    const old = before.find(({ claim }) => claim.id === allocation.id)?.claim
    const isWritten =
      command.type === 'allocation.create'
        ? !outcome.result.repeated && allocation.holders === undefined
        : old && old.details?.customFields.dns_ttl !== allocation.details?.customFields.dns_ttl
    const [line] = linesOf(allocation, reads.zones().all(), [])
    if (!isWritten || line?.ttl === undefined || line.ttl <= line.zone.ttl) return
    if (this.scopes.isUnmanaged(line.zone.id))
      throw new Error(`${command.type} exceeded the TTL of a zone that the caller does not manage`)
  }

  /** Whether the claim is that allocation, or took its place by moves in this step. */
  #isHost(claim: Allocation, id: number): boolean {
    if (claim.id === id) return true
    const former = this.reads.allocation(claim.details?.movedFrom?.id ?? 0)
    return former?.revision === claim.revision && this.#isHost(former, id)
  }

  #look(): Map<number, Seen> {
    const { reads } = this
    const zones = reads.rows.zones.all()
    if (zones.length === 0) return new Map()
    const records = reads.rows.dnsRecords.all()
    for (const { name, type, ttl } of records)
      if (records.some(other => other.name === name && other.type === type && other.ttl !== ttl))
        throw new Error(`the records of a name and type have different TTLs\n  ${name} ${type}`)
    const aliases = records.filter(({ type }) => type === 'CNAME').map(({ name }) => name)
    const claims = reads.allocationPage(
      { networkId: null, ended: true },
      { afterId: 0, limit: ALL },
    )
    this.published = claims
      .filter(({ hostname }) => hostname !== null)
      .flatMap(claim => {
        const lines = linesOf(claim, zones, aliases)
        deepStrictEqual(
          recordsOf(claim, reads.zones(), reads.names.hasCname),
          lines,
          'an allocation publishes something else than it should',
        )
        if (lines[0] && lines[0].type !== 'PTR') this.#named.push({ claim, name: lines[0].name })
        return lines
      })
    const hasDifferences = (this.reads.cluster()?.commandVersion ?? 1) >= RECORD_DIFFERENCE_VERSION
    return new Map(
      zones.map(zone => {
        const own = records.filter(({ zoneId }) => zoneId === zone.id)
        const settings = String([zone.ttl, zone.nsTtl, zone.contact, zone.ns])
        const byHand = { settings, records: hasDifferences ? null : textOf(own) }
        const all = `${settings}; ${textOf(own)}; ${textOf(this.published.filter(line => line.zone === zone))}`
        return [zone.id, { zone, byHand, all }]
      }),
    )
  }
}

function textOf(lines: readonly Omit<Line, 'zone'>[]): string {
  return lines
    .map(({ name, type, data, ttl, strings }) => `${name} ${ttl} ${type} ${data} ${strings}`)
    .sort()
    .join()
}

export function linesOf(
  claim: Allocation,
  zones: readonly Zone[],
  aliases: readonly string[],
): Line[] {
  const { family, first, vrfId } = claim
  const host = (claim.hostname ?? '').replace(/\.$/, '')
  if (claim.details?.unpublished) return []
  if (claim.status !== 'allocated' || claim.kind !== 'address' || !isValid(host)) return []
  const around = zones
    .filter(zone => zone.vrfId === vrfId)
    .flatMap(zone => zone.networks.map(cidr => ({ zone, ends: endsOf(cidr) })))
    .filter(({ ends }) => isWithin(claim, ends))
    .sort((a, b) => Number(a.ends.last - a.ends.first - (b.ends.last - b.ends.first)))
    .map(({ zone }) => zone)
  const isBare = !host.includes('.')
  const name = (isBare ? `${host}.${around[0]?.name ?? ''}` : host).toLowerCase()
  if (!isValid(name) || (isBare && zones.some(zone => zone.name === name))) return []
  const longest = (full: string) =>
    zones
      .filter(zone => `.${full}`.endsWith(`.${zone.name}`))
      .sort((a, b) => b.name.length - a.name.length)[0]
  const data = formatAddress(family, first)
  const pointer =
    family === 4
      ? `${data.split('.').reverse().join('.')}.in-addr.arpa`
      : `${[...first.toString(16).padStart(32, '0')].reverse().join('.')}.ip6.arpa`
  const [forward, reverse] = [longest(name), longest(pointer)]
  const lines: Line[] = []
  const { dns_ttl: ttl, dns_only: only } = claim.details?.customFields ?? {}
  const mayExceed = [undefined, forward?.id].includes(claim.details?.ttlZoneId)
  const ttlMax = mayExceed ? Infinity : (forward?.ttl ?? 0)
  const own = typeof ttl === 'number' && ttl >= 0 && ttl <= ttlMax ? { ttl } : {}
  if (forward && around.includes(forward) && !aliases.includes(name) && only !== 'ptr')
    lines.push({ zone: forward, name, type: family === 4 ? 'A' : 'AAAA', data, ...own })
  if (reverse?.vrfId === vrfId && only !== 'address')
    lines.push({ zone: reverse, name: pointer, type: 'PTR', data: name })
  return lines
}

export function isValid(name: string): boolean {
  return name.length <= 253 && name.split('.').every(label => /^[A-Za-z0-9_-]{1,63}$/.test(label))
}
