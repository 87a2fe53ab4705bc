// Keeps a caller who depends on grants from drawing the traffic of somebody else's DNS name to their own address.
import { placeOf } from '../access/touch-targets.js'
import { keyOfName } from '../zones/names.js'
import { fqdnOf, type Publisher, recordsOf } from '../zones/published.js'
import type { CommandContext } from './command-context.js'
import { type Refused, refuse } from './decision.js'

/**
 * Refuses a name that an address has where the caller may not allocate, or a record in a zone that they do not manage.
 * @param before the same allocation, which may keep the name that it has
 */
export function checkMayPublish(
  context: CommandContext,
  allocation: Publisher,
  before: Publisher | null = null,
): Refused | null {
  const { rights, rows, state } = context
  if (rights === null || state.zones.isEmpty) return null
  const name = publishedName(context, allocation)
  if (
    name === null ||
    (before?.vrfId === allocation.vrfId && name === publishedName(context, before))
  )
    return null
  const taken = refuse({ code: 'dns-name-taken', name })
  const [record] = rows.names.recordsNamed(keyOfName(name))
  if (record !== undefined && !rights.allows('manage', { zoneId: record.zoneId })) return taken
  for (const key of [keyOfName(name), name.slice(0, name.indexOf('.'))])
    for (const other of rows.names.claimsNamed(key))
      if (
        fqdnOf(other, state.zones) === name &&
        !rights.allows('allocate', placeOf(context, other))
      )
        return taken
  return null
}

/** Also where only a PTR would name it, or a CNAME would hide it for now. */
function publishedName({ state }: CommandContext, allocation: Publisher): string | null {
  const [record] = recordsOf(allocation, state.zones, () => false)
  return record === undefined ? null : record.type === 'PTR' ? record.data : record.name
}
