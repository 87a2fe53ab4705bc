// Tells whether the deletion of a pool can be undone.

/** The most blocks or numbers that the deletion of a pool releases itself. Leaves room for its own rows. */
export const CLAIMS_RELEASED_PER_DELETE_MAX = 900

export function isRestorableKind(kind: unknown): boolean {
  return kind === 'vlan' || kind === 'vni' || kind === 'asn'
}

/** @param pool as an API shows it @param count how many numbers or blocks it has */
export function isRestorablePool(pool: object, count: number): boolean {
  const hasRestorableKind = 'kind' in pool && isRestorableKind(pool.kind)
  return hasRestorableKind && count < CLAIMS_RELEASED_PER_DELETE_MAX
}
