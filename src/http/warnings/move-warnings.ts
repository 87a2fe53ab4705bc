// Sentences for the warnings about a host that gets another address.
import type { MoveWarning } from '../../ledger/index.js'
import { equipment } from './scope-warnings.js'
import type { Sentences } from './sentences.js'

export const moveWarnings: Sentences<MoveWarning> = {
  'name-stays-behind': ({ ip, name }) =>
    `${name} does not follow the host, as ${ip} is in another DNS zone, or in none.`,
  'client-leaves-scope': ({ ip, mac }) =>
    `${ip} is not in the DHCP scope that serves ${mac}. The device loses its old address at its next renewal, so connect it to the new network.`,
  'setting-stays-behind': ({ ip, what }) =>
    `${ip} is still ${equipment[what]}. If that moved with the host, change it too.`,
}
