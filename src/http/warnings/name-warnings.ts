// Sentences for the warnings about names in DNS.
import type { NameObstacle, NameWarning, UpdateWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

const reasons: { readonly [Reason in NameObstacle]: string } = {
  reserved: 'it is the name of a zone or a name server, or one that other programs trust',
  taken: "a record or somebody else's address has it",
  wildcard: 'a wildcard record answers for it',
  crowded: 'too many addresses or records have that name',
}

export const nameWarnings: Sentences<NameWarning | UpdateWarning> = {
  'update-server-unnamed': ({ name }) =>
    `The first name server of ${name} is localhost, and a client that is given no server sends its updates there. Give it a node's address, or give the zone the nodes' names as its NS.`,
  'name-not-published': ({ name, reason }) =>
    `${name} is not published in DNS, as ${reasons[reason]}. Choose another name, or have somebody who manages the zone set this one.`,
  'record-points-here': ({ name, ip }) =>
    `The DNS record ${name} points to ${ip}, so its traffic now reaches this host. If that is not meant, delete the record or take another address.`,
  'record-left-behind': ({ name, ip }) =>
    `The DNS record ${name} still points to ${ip}, and will reach whoever gets that address next. Delete or replace the record.`,
  'cname-left-behind': ({ name, target }) =>
    `The CNAME record ${name} still points to ${target}, which stops resolving with this change. Delete the record or change its target.`,
  'target-left-behind': ({ type, name, target }) =>
    `The ${type} record of ${name} still names ${target}, which stops resolving with this change. Delete the record or change its target.`,
  'names-unpublished': ({ zone, count, names }) =>
    `With this change, ${zone} no longer publishes ${count === 1 ? '1 host' : `${count} hosts`}: ${names}.`,
  'many-names-unpublished': ({ zone }) =>
    `With this change, ${zone} no longer publishes the hosts in the removed networks, which are too many to count.`,
  'txt-keeps-quotes': () =>
    'The quotes are served as part of the text, which breaks records such as SPF and DKIM. Unless that is meant, leave them out.',
  'name-hidden-by-cname': ({ name, ip }) =>
    `${name} is a CNAME, so DNS does not answer with ${ip}, the host of that name. Rename the host or delete the CNAME.`,
  'name-delegated': ({ name, ip }) =>
    `${name} is delegated to other servers, so DNS does not answer with ${ip}. Rename the host, or enter it on those servers.`,
  'ptr-overruled': ({ name, ip }) =>
    `A record of the reverse zone answers for ${ip} with ${name}, in place of this host's name. If that is not meant, delete the record.`,
  'name-shared': ({ name, ip }) =>
    `${name} is also the name of ${ip}, so DNS answers with both. Unless they are to share its traffic, choose another name.`,
  'name-taken-from-client': ({ name, ip }) =>
    `The DHCP client at ${ip} had the name ${name}, and loses it.`,
  'dns-ttl-capped': ({ ip }) =>
    `The dns_ttl of ${ip} is stored, but counts only up to the TTL of its zone. For more, somebody who manages the zone must set a new value.`,
  'dns-ttl-ignored': () =>
    'The custom field dns_ttl is stored, but has no effect on DNS. For that it must be a whole number of seconds, such as 30.',
  'dns-only-ignored': () =>
    'The custom field dns_only is stored, but has no effect on DNS. For that it must be address or ptr.',
}
