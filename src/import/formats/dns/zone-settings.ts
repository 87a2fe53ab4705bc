// What only a whole zone file tells: the settings of its zone, and the TTL of each set of records.
import { dnsNameOf, ZONE_LIST_LIMITS } from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import { type Clause, uncoded } from '../../clauses/clause.js'
import type { ZoneItem } from '../../rows.js'
import { qualifiedName, type Statement } from './zone-statements.js'

export class ZoneTop {
  soa: Statement | null = null
  /** The zone's name servers, as many as it can have. */
  readonly ns = new Set<string>()
  /** Owner and type → TTL. */
  readonly #sets = new Map<string, number | null>()
  readonly #defaultTtls = new Set<number>()

  constructor(
    readonly zone: string,
    statements: Iterable<Statement>,
  ) {
    for (const statement of statements) {
      const { type, ttl, setTtl = null, origin, words, fault, otherClass } = statement
      if (type === '$TTL' && ttl !== null) this.#defaultTtls.add(ttl)
      if (type.startsWith('$') || fault || otherClass) continue
      const owner = statement.owner.toLowerCase()
      // In BIND, lines further down replace the TTL of their set.
      this.#sets.set(`${owner} ${type}`, setTtl)
      if (owner !== zone) continue
      if (type === 'SOA') this.soa ??= statement
      const server = type === 'NS' && dnsNameOf(qualifiedName(words[0] ?? '', origin))
      if (server && this.ns.size < ZONE_LIST_LIMITS.ns) this.ns.add(server)
    }
  }

  has(owner: string, type: string): boolean {
    return this.#sets.has(`${owner.toLowerCase()} ${type}`)
  }

  ttlOf(owner: string, type: string): number | null {
    return this.#sets.get(`${owner.toLowerCase()} ${type}`) ?? null
  }

  zoneRow(): { readonly row: number; readonly item: ZoneItem; readonly notes: Clause[] } {
    const { zone, soa } = this
    const [primary = '', mailbox = ''] = (soa?.words ?? [])
      .slice(0, 2)
      .map(name => qualifiedName(name, soa?.origin ?? null).toLowerCase())
    const serial = /^\d{1,10}$/.test(soa?.words[2] ?? '') ? Number(soa?.words[2]) : null
    const contact = dnsNameOf(mailbox)
    const ns = [...this.ns].sort(
      (one, other) => Number(other === primary) - Number(one === primary),
    )
    const lacks = [
      contact === null &&
        `its contact '${excerptOf(mailbox)}' is no plain DNS name and is left out`,
      serial === null && 'its SOA record has no serial',
      ns.length === 0 && 'the file has no NS record for it',
    ]
    const item: ZoneItem = {
      ...{ type: 'zone', zone, ttl: this.#zoneTtl(), nsTtl: this.ttlOf(zone, 'NS'), ns, contact },
      ...{ vrf: null, networks: null, secondaries: [], tsigKey: null },
      ...(serial !== null && { serial }),
    }
    const notes = soa === null ? [] : lacks.filter(text => text !== false).map(uncoded)
    return { row: soa?.row ?? 1, item, notes }
  }

  /** `$TTL`, or the commonest if the file has none or several. */
  #zoneTtl(): number | null {
    if (this.#defaultTtls.size === 1) return [...this.#defaultTtls][0] ?? null
    const counts = new Map<number, number>()
    for (const ttl of this.#sets.values())
      if (ttl !== null) counts.set(ttl, (counts.get(ttl) ?? 0) + 1)
    return [...counts].sort(([, one], [, other]) => other - one)[0]?.[0] ?? null
  }
}
