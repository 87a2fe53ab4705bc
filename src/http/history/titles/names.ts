// The history refers to some objects only by id, such as the user of a grant. This finds their names for a title.
import { type Change, type EntityKind, formatCidr, type Image } from '../../../ledger/index.js'
import type { Reads } from '../../../service/index.js'

type Referred = 'network' | 'vrf' | 'number-pool' | 'zone' | 'user' | 'team'

export class Names {
  readonly #reads: Reads
  readonly #page: readonly Change[]

  /**
   * @param reads the caller's view, so that no hidden object is named
   * @param page the changes that the caller sees, newest first; they may name an object that has been deleted
   */
  constructor(reads: Reads, page: readonly Change[]) {
    this.#reads = reads
    this.#page = page
  }

  /** The current name or CIDR, or else the last one on the page; undefined if neither is known. */
  of(entity: Referred, id: unknown): string | undefined {
    const current = this.#current(entity, Number(id))
    if (current !== undefined) return current
    const image = this.#lastImage(entity, id)
    return textOf(image?.username ?? image?.cidr ?? image?.name)
  }

  /** Like `of`, but falls back to the id. */
  orId(entity: Referred, id: unknown): string {
    return this.of(entity, id) ?? `#${id}`
  }

  kindOfPool(id: unknown): unknown {
    const pool = this.#reads.rows.numberPools.byKey(Number(id))
    return pool?.kind ?? this.#lastImage('number-pool', id)?.kind
  }

  #current(entity: Referred, id: number): string | undefined {
    const reads = this.#reads
    switch (entity) {
      case 'network': {
        const network = reads.network(id)
        return network === null || network.isOutside ? undefined : formatCidr(network)
      }
      case 'vrf':
        return reads.vrf(id)?.name
      case 'number-pool':
        return reads.rows.numberPools.byKey(id)?.name
      // Only grants refer to zones, users and teams, and only admins see the values of a grant.
      case 'zone':
        return reads.zones().byId(id)?.name
      case 'user':
        return reads.identities().user(id)?.username
      case 'team':
        return reads.identities().team(id)?.name
    }
  }

  #lastImage(entity: EntityKind, id: unknown): Image | undefined {
    const change = this.#page.find(each => each.entity === entity && each.entityId === id)
    return change && imageOf(change)
  }
}

/** The object after the change, or before it for a deletion. */
export function imageOf({ before, after }: Change): Image {
  return after ?? before ?? {}
}

/** @returns undefined unless the value is a number, or a text that is not empty */
export function textOf(value: unknown): string | undefined {
  if (typeof value === 'number') return String(value)
  return typeof value === 'string' && value !== '' ? value : undefined
}
