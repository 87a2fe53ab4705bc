// Checks sightings, scans and discovered reservations. The first two have no history to be compared with.
import { sightingSources } from '../../ledger/index.js'
import type { ColumnRule } from './column-rule.js'

const MAC = Array(6).fill('[0-9a-f][0-9a-f]').join(':')

export const sightingColumns: readonly ColumnRule[] = [
  {
    table: 'sightings',
    noun: 'The sighting of the address',
    key: "hex(address) || ' in VRF ' || vrf_id",
    violation: `family NOT IN (4, 6) OR length(address) <> 16 OR vrf_id NOT IN (SELECT id FROM vrfs)
      OR source NOT BETWEEN 0 AND ${sightingSources.highest} OR mac NOT GLOB '${MAC}'`,
    message: 'has an invalid address, VRF, source or MAC',
  },
  {
    table: 'scans',
    noun: 'The scan of network',
    key: 'network_id',
    violation: 'network_id NOT IN (SELECT id FROM networks)',
    message: 'has outlived its network',
  },
  {
    table: 'reservations',
    noun: 'Reservation',
    violation: 'discovered <> 0 AND prefix_length <> iif(family = 4, 32, 128)',
    message: 'was discovered, but is not of one address',
  },
]
