// Filters for querying the change history of an address.
import type { Call } from '../call.js'
import { notFound } from '../request/ids.js'

export const addressChangeFilter = {
  userId: null,
  actions: null,
  entities: ['allocation', 'reservation', 'network'],
  fromMs: null,
  beforeMs: null,
} as const

/**
 * A history filter for the named VRF. Call `call.awaitRead()` first.
 * @param name undefined for the default VRF
 * @throws ApiError 404
 */
export function vrfHistoryFilter(
  { view }: Call,
  name: string | undefined,
): { readonly vrfId?: number } {
  if (name === undefined) return {}
  return { vrfId: (view.reads.vrfNamed(name) ?? notFound('VRF', name)).id }
}
