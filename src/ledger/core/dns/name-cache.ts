// The first live claims and records of names that many have, kept for the rest of one command. Each step of a bulk
// would otherwise read the same rows again.

import type { DnsRecord } from '../../features/dns/entities.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { keyOfName } from './names.js'
import { NAMESAKES_MAX, publishedKeyOf } from './published.js'

/** One more, as the claim that asks may be among them. */
const KEPT_MAX = NAMESAKES_MAX + 1

export class NameCache {
  readonly #byKey = new Map<string, Allocation[]>()
  readonly #recordsByKey = new Map<string, DnsRecord[]>()

  constructor(private readonly context: CommandContext) {}

  /** The beginning of `NameRows.claimsNamed`. */
  claimsNamed(key: string): readonly Allocation[] {
    const known = this.#byKey.get(key)
    if (known !== undefined) return known
    const claims = firstOf(this.context.rows.names.claimsNamed(key))
    this.#byKey.set(key, claims)
    return claims
  }

  /** The beginning of `NameRows.recordsNamed`. */
  recordsNamed(key: string): readonly DnsRecord[] {
    const records =
      this.#recordsByKey.get(key) ?? firstOf(this.context.rows.names.recordsNamed(key))
    this.#recordsByKey.set(key, records)
    return records
  }

  /** As in `NameRows`. */
  readonly hasCname = (name: string): boolean =>
    this.recordsNamed(keyOfName(name))[0]?.type === 'CNAME'

  /** As in `NameRows`. */
  otherClaimsNamed(keys: readonly string[], exceptId: number): Allocation[] {
    return keys
      .toSorted()
      .flatMap(key => this.claimsNamed(key).filter(({ id }) => id !== exceptId))
      .slice(0, NAMESAKES_MAX)
  }

  allocationChanged(before: Allocation | null, after: Allocation): void {
    const newKey = after.status === 'allocated' ? publishedKeyOf(after) : null
    for (const key of new Set([before && publishedKeyOf(before), newKey])) {
      const claims = key === null ? undefined : this.#byKey.get(key)
      if (key === null || claims === undefined) continue
      if (after.id <= (claims.at(-1)?.id ?? 0)) this.#byKey.delete(key)
      else if (key === newKey && claims.length < KEPT_MAX) claims.push(after)
    }
  }

  recordChanged({ nameKey }: DnsRecord): void {
    this.#recordsByKey.delete(nameKey)
  }
}

function firstOf<Row>(rows: Iterable<Row>): Row[] {
  const first: Row[] = []
  for (const row of rows) if (first.push(row) === KEPT_MAX) break
  return first
}
