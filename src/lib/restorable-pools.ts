// Tells whether the deletion of a pool can be undone.

/** The most blocks or numbers that the deletion of a pool releases itself. Leaves room for its own rows. */
export const CLAIMS_RELEASED_PER_DELETE_MAX = 900

/** @param pool as an API shows it @param count how many numbers or blocks it has */
export function isRestorablePool(pool: object, count: number): boolean {
  const hasRestorableKind = 'kind' in pool && (pool.kind === 'vlan' || pool.kind === 'asn')
  return hasRestorableKind && count < CLAIMS_RELEASED_PER_DELETE_MAX
}
