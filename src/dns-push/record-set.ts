// The unit that is compared and pushed, and the interface through which ipam's side of the comparison is read.

export const RECORD_TYPES = ['A', 'AAAA', 'PTR', 'CNAME'] as const
export type RecordType = (typeof RECORD_TYPES)[number]

/** All records of one name and type. Names are in lower case and have no final dot. */
export type RecordSet = {
  readonly name: string
  readonly type: RecordType
  readonly ttl: number
  /** Canonical addresses or names, without duplicates, in the order of `Array.prototype.sort`. */
  readonly values: readonly string[]
}

export function keyOf({ name, type }: Pick<RecordSet, 'name' | 'type'>): string {
  return `${name} ${type}`
}

export type WantedSet = RecordSet & {
  /** The zone in ipam that publishes the set. */
  readonly zone: string
  /** Whether a manager of the zone chose the name. If the node or the state does not tell, it counts as a member's. */
  readonly isByManager?: boolean
  /** The addresses of the other family that the set's hosts have under this name, whether or not ipam publishes them. */
  readonly otherAddresses?: readonly string[]
  /** So many hosts have the name that ipam could not read them all. `values` is then empty, and means nothing. */
  readonly isCrowded?: true
}

/** Everything that the zones publish at one revision. */
export type WantedSnapshot = {
  readonly clusterId: string
  readonly revision: number
  /** The zones' names as ipam spells them. A reverse zone may have been given as a CIDR. */
  readonly zones: readonly string[]
  /** By `keyOf`. */
  readonly sets: ReadonlyMap<string, WantedSet>
}

export type WantedChanges =
  | {
      readonly kind: 'sets'
      readonly revision: number
      /** By `keyOf`, the sets that differ from the previous result. null means that the set is no longer wanted. */
      readonly sets: ReadonlyMap<string, WantedSet | null>
    }
  /** The changes cannot be told name by name, so the caller must call `readAll`. */
  | { readonly kind: 'read-all' }

/**
 * Both methods need a quorum, and never return an incomplete result. Call only one at a time.
 * @throws RefusedError, UnreachableError, DoubtfulNamesError, or the signal's reason
 */
export type WantedNames = {
  readAll(signal: AbortSignal): Promise<WantedSnapshot>
  /**
   * Waits for changes after the previous result of either method. If there are none, it returns no sets after a few
   * seconds, which confirms that the previous result is still current. After an error, it may be called again.
   */
  nextChanges(signal: AbortSignal): Promise<WantedChanges>
}

/** ipam answered, but its answer cannot be trusted to be complete. The message names the cause. */
export class DoubtfulNamesError extends Error {
  override readonly name = 'DoubtfulNamesError'
}
