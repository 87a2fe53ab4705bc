// What one name has while an update is worked through. Nothing is written until all of its changes are accepted, and
// then only what differs: a record that is deleted and added again stays as it is.
import { valueAt } from '../../../../lib/index.js'
import type { CommandContext } from '../../../core/command-context.js'
import { isClientNamed } from '../../../core/dhcp/leases.js'
import { type HostsAt, hostsAt } from '../../../core/dns/hosts-at.js'
import { keyOfName } from '../../../core/dns/names.js'
import { overrulesPtr } from '../../../core/dns/published.js'
import type { Allocation } from '../../../core/entities.js'
import { type RecordData, recordText } from '../data/record-data.js'
import { type RecordBrief, soaNumbersOf, type Zone } from '../entities.js'
import { RecordSets } from '../record-sets.js'

/** The records of one type, by `recordText`. Its `ttl` is undefined while it is the zone's. */
export type DraftSet = { readonly records: Map<string, RecordData>; ttl: number | undefined }

export class NameDraft {
  /** The entered records from before the update, in id order. */
  readonly stored: readonly RecordBrief[]
  /** By type; none is empty. */
  readonly sets = new Map<string, DraftSet>()
  #displacesClients = false
  #hosts: HostsAt | null = null

  constructor(
    private readonly context: CommandContext,
    readonly zone: Zone,
    readonly name: string,
  ) {
    this.stored = RecordSets.of(context).named(keyOfName(name)).all()
    for (const record of this.stored) this.add(record, record.ttl)
  }

  /** Read only when asked for: a TXT has nothing to do with hosts. */
  get hosts(): HostsAt {
    this.#hosts ??= hostsAt(this.context, this.zone, this.name)
    return this.#hosts
  }

  /** Those that DNS answers with, as no record hides them. */
  get answeringHosts(): HostsAt['records'] {
    const types = [...this.sets.keys()]
    const isHidden = ({ type }: RecordData) =>
      type === 'PTR' ? types.some(other => overrulesPtr({ type: other })) : this.sets.has('CNAME')
    const hasYielded = (host: Allocation) => this.#displacesClients && isClientNamed(host)
    return this.hosts.records.filter(record => !isHidden(record) && !hasYielded(record.host))
  }

  /** Whether the DHCP clients that have the name must give it up. */
  get displacesClients(): boolean {
    return this.#displacesClients
  }

  displaceClients(): void {
    this.#displacesClients = true
  }

  /** The zone's SOA and NS, if this is its top. */
  get topRecords(): RecordData[] {
    const { name, ns, contact } = this.zone
    if (this.name !== name) return []
    const soa = { type: 'SOA', data: `${ns[0]} ${contact} ${soaNumbersOf(this.zone)}` }
    return [soa, ...ns.map(data => ({ type: 'NS', data }))]
  }

  has(record: RecordData): boolean {
    return this.sets.get(record.type)?.records.has(recordText(record)) === true
  }

  /** The TTL goes to the whole set (RFC 2181, section 5.2). */
  add(record: RecordData, ttl: number | undefined): void {
    const set = valueAt(this.sets, record.type, { records: new Map(), ttl })
    set.records.set(recordText(record), record)
    set.ttl = ttl
  }

  delete(record: RecordData): void {
    const set = this.sets.get(record.type)
    set?.records.delete(recordText(record))
    if (set?.records.size === 0) this.sets.delete(record.type)
  }
}

export class Drafts {
  readonly #byName = new Map<string, NameDraft>()

  constructor(
    private readonly context: CommandContext,
    private readonly zone: Zone,
  ) {}

  of(name: string): NameDraft {
    const draft = this.#byName.get(name) ?? new NameDraft(this.context, this.zone, name)
    this.#byName.set(name, draft)
    return draft
  }

  all(): Iterable<NameDraft> {
    return this.#byName.values()
  }
}
