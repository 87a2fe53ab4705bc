// Formats ids in the error messages of /ipam: UUIDs for its own entities, such as regions and hosts, and the format of
// /api/v1 (`net-12`) for the rest.
import type { Call } from '../../call.js'
import type { IdFormat } from '../../refusals/refusal-table.js'
import { formatId } from '../../request/ids.js'
import { uuidOf } from '../../request/uuids.js'
import { regionOf } from './lookup.js'

export function ipamIdFormat(call: Call): IdFormat {
  const { reads } = call.view
  return {
    ...formatId,
    network: id => {
      const network = reads.network(id)
      // An entity that no longer exists is assumed to be the region or host that the client named.
      const isRegion = network === null || network.region !== null
      return isRegion ? uuidOf(call, 'region', id) : formatId.network(id)
    },
    allocation: id => {
      const allocation = reads.allocation(id)
      const isHost =
        allocation === null ||
        reads.network(allocation.networkId) === null ||
        regionOf(call, allocation) !== null
      return isHost ? uuidOf(call, 'host', id) : formatId.allocation(id)
    },
    other: (noun, id) => {
      switch (noun) {
        case 'reservation':
          return reads.reservation(id)?.uid ?? formatId.other(noun, id)
        case 'range':
        case 'zone':
        case 'record':
        case 'user':
        case 'team':
        case 'grant':
        case 'tag':
        case 'custom-field':
          return formatId.other(noun, id)
        case 'filter':
          return `filter_${uuidOf(call, noun, id)}`
        default:
          return uuidOf(call, noun, id)
      }
    },
  }
}
