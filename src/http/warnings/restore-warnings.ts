// Sentences for the warnings of a restore or an undo.
import type { RestoreWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const restoreWarnings: Sentences<RestoreWarning> = {
  'site-name-reused': ({ site }) =>
    `Another site has taken the name ${site} in the meantime, and what was restored now belongs to that site. Change its site if that is wrong.`,
  'vlan-id-reused': ({ cidr, vlan }) =>
    `${cidr} has the VLAN id ${vlan} again, but that id now belongs to another VLAN. Link the network to the right VLAN.`,
  'custom-value-outdated': ({ field, value }) =>
    `The custom field ${field} has the value ${value} again, which its definition no longer allows. Change the value or the definition.`,
}
