// Schema 19: the value 4 of a number pool's column `kind` marks a pool of VXLAN network identifiers. No table changes.
import type { Reverse } from './reverse.js'

export const vniPools0019Reverse: Reverse = {
  sql: '',
  losses: { 'pools of VXLAN network identifiers': 'number_pools WHERE kind = 4' },
  copies: 1,
}
