// Sentences for the warnings about a resize, split, merge or move.
import type {
  CarryObstacle,
  GrantWarning,
  ReshapeWarning,
  SourceWarning,
} from '../../ledger/index.js'
import { countWithNoun } from '../refusals/refusal-table.js'
import type { Sentences } from './sentences.js'

const obstacles: { readonly [Obstacle in CarryObstacle]: string } = {
  'not-permitted': 'A manager or admin can change zones.',
  'other-networks': 'A zone lies in one VRF, so it can follow only if all its networks move.',
  taken: 'Another zone has the new CIDR or its reverse names.',
  limit: 'There would be too many zones, or too many networks in one.',
}

function listed({ count, names }: { count: number; names: string }, noun: string): string {
  return `${countWithNoun(count, noun)}${names === '' ? '' : ` (${names})`}`
}

export const reshapeWarnings: Sentences<GrantWarning | ReshapeWarning | SourceWarning> = {
  'zones-stay-behind': warning =>
    `DNS does not follow ${warning.cidr}: ${listed(warning, 'zone')} would have to be changed or added. ${warning.obstacle === null ? 'Carry the zones, or edit them afterwards.' : obstacles[warning.obstacle]}`,
  'grants-stay-behind': warning =>
    `With this change, ${warning.cidr} is no longer covered by ${listed(warning, 'grant')}. An admin can carry the grants, or grant it again afterwards.`,
  'grants-stay-wider': warning =>
    `The space that ${warning.cidr} gives up is still covered by ${listed(warning, 'grant')}. An admin can carry the grants, or replace them afterwards.`,
  'grants-end': warning =>
    `This change ends ${listed(warning, 'grant')}, so that the next tenant of the space is not exposed.`,
  'grants-shrink': warning =>
    `This change takes the space that it frees out of ${listed(warning, 'grant')}, so that the next tenant is not exposed.`,
  'grants-not-restored': warning =>
    `The undo does not bring back ${listed(warning, 'grant')}, because grants or networks in that space have changed since. An admin can grant it again.`,
  'tokens-stay-wider': ({ count }) =>
    `The space that this change frees is still within the scope of ${countWithNoun(count, 'narrowed token')}. Automatic choice skips it until you revoke ${count === 1 ? 'that token' : 'those tokens'}.`,
  'grants-widened': warning =>
    `With this change, all of ${warning.cidr} is covered by ${listed(warning, 'grant')}, also what belonged to other networks.`,
  'tokens-stay-behind': ({ cidr, count }) =>
    `With this change, ${cidr} is no longer within the scope of ${countWithNoun(count, 'narrowed token')}. A token is never widened, so make a new one.`,
  'names-vanish': ({ count, name }) =>
    `DNS loses ${countWithNoun(count, 'record')}, such as ${name}.`,
  'clients-learn-mask': ({ cidr, mask }) =>
    `The DHCP clients of ${cidr} learn the new mask ${mask} at their next renewal. Give it to the router and other fixed hosts before you widen the range.`,
  'broadcast-option-stays': ({ cidr }) =>
    `The DHCP scope of ${cidr} sets option 28, the broadcast address, which does not follow the new mask. Change or remove it.`,
  'other-site-loses-hosts': ({ site, count, ip }) =>
    `This also deletes ${countWithNoun(count, 'host')} labelled with the site ${site}${count === 1 ? ':' : ', such as'} ${ip}. Check whether that site still needs ${count === 1 ? 'it' : 'them'}.`,
  'source-ownership-ended': ({ what, source }) =>
    `With this change, the source ${source} no longer owns ${what}. Update its listing, or its next run will try to add the entry again.`,
  'gateway-merged-away': ({ cidr, ip }) =>
    `The hosts of ${cidr} get the gateway of the resulting network. Their former gateway ${ip} is not handed out.`,
  'gateway-goes-to-parent': ({ cidr, ip }) =>
    `${ip} becomes the gateway of ${cidr}, so that it is not handed out.`,
}
