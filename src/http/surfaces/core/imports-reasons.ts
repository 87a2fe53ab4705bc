// Gives the clauses of an import's reasons and notes a code and fields, so that a client can word them. Imports are
// stored with their sentences only, so the codes are read from those.

export type ReasonPart = {
  /** null for a clause that has no code. */
  readonly code: string | null
  readonly fields: object
  readonly text: string
}

/** The first match wins. A clause that ends in a colon is followed by another. */
export const reasonClauses: { readonly [code: string]: string } = {
  'row-exists': 'it already exists:',
  'row-stays': 'it stays:',
  'row-network-impossible': 'its network {cidr} cannot be made:',
  'row-changed-since': 'somebody has changed it since',
  'row-done-by-other': 'someone else had already made this change',
  'row-empty-here': '{field} is empty here and {imported} in the file',
  'row-empty-in-file': '{field} is {stored} here and empty in the file',
  'row-differs': '{field} is {stored} here and {imported} in the file',
  'row-no-address': 'the row has no address',
  'row-no-network': 'the row has no network',
  'row-no-number': 'the row has no number',
  'row-no-name': 'the row has no name',
  'row-no-kind': 'the row does not say what kind of entry it is',
  'row-cell-left-out': "its {column} '{text}' is left out",
  'row-tags-left-out': 'it does not get the tags {tags}',
  'row-two-masks': 'the mask {mask} contradicts /{length} and is left out',
  'row-not-in-subnet': 'it is not in its subnet {cidr}',
  'row-open-end': 'the + after {ip} names no end, so the addresses above it stay free',
  'row-subnet': 'the file names it inside {cidr}',
  'row-takes-gateway': 'it takes the gateway of {cidr}',
  'row-would-take-gateway': 'it would take the gateway of {cidr}',
  'row-in-served': 'DHCP serves {cidr}, in which it lies',
  'row-gateway-unused': '{ip} does not become the gateway of its network',
  'row-vlan-unused': '{vlan} does not become the VLAN of its network',
  'row-gateway-unusable': 'the gateway {ip} is not usable in it and is left out',
  'row-router': 'the file names it as a gateway, so it is in use',
  'row-vrf-ambiguous': 'the VRF {text} may be {one} or {other}',
  'row-read-as-vrf': "'{text}' is read as the VRF {name}.",
  'row-mentioned': 'Addresses that stay free, as the file only mentions them: {addresses}.',
  'row-cells-left-out': 'Columns with cells that are left out, as their rows say: {names}.',
  'row-titles-left-out': 'Rows above a table with cells that are left out: {names}.',
  'row-fields-left-out': 'Fields that are left out: {names}.',
  'row-vlans-left-out': 'VLANs that are left out, as no network has them: {names}.',
  'row-table-left-out':
    'The table at {place} has no column of addresses, networks, VLANs or AS numbers and is left out.',
  'row-statuses-unknown': 'Statuses that were not understood, and count as in use: {names}.',
  'row-fills': 'it counts as in use, so {cidr} is nearly full',
  'row-unsure':
    'a lease that a restore lost may have it, so wait a lease time or run ipam dhcp resume {cidr}',
  'row-free': 'the file marks it as free',
  'row-only-address': 'the row has only an address, so it counts as free',
  'row-expired': 'it has already expired',
  'row-totals': 'a row of totals',
  'row-not-address-in': "'{text}' is not an address in {cidr}",
  'row-not-address': "'{text}' is not an address",
  'row-contains-address': "'{text}' is not an address, although it contains one",
  'row-address-end': "'{text}' is only the end of an address, and no IPv4 network is named for it",
  'row-bad-address': 'it is not an address',
  'row-bad-network': 'it is not a network',
  'row-bad-end': 'one of its ends is not an address',
  'row-octet-above': 'octet {octet} is above 255',
  'row-octet-count': 'an IPv4 address has four octets, not {n}',
  'row-not-octet': '{text} is not a decimal octet',
  'row-no-mask': 'the prefix length or mask is missing',
  'row-not-mask': "'{text}' is not a mask or prefix length",
  'row-host-as-network': '{ip} is a host address',
  'row-network-used': 'its network {cidr} is used',
  'row-read-as-network': '{text} is read as the network {cidr}',
  'row-read-as': '{text} is read as {value}',
  'row-backwards': 'the range ends ({last}) before it starts ({first})',
  'row-cell-changed': 'the spreadsheet program changed this cell',
  'row-format-as-text': 'format the column as text and type the address again',
  'row-not-date': "'{text}' is not a date",
  'row-ambiguous-date': "'{text}' is ambiguous: say whether the day or the month comes first",
  'row-no-expiry': 'it is imported without an expiry date',
  'row-not-mac': "'{text}' is not a MAC address",
  'row-left-out': 'it is left out',
  'row-not-vlan': "VLAN '{text}' is not a number from 1 to {max}",
  'row-not-hostname': "'{text}' is not a valid host name, so it goes into the description",
  'row-bad-gateway': "the gateway '{text}' is not an address in {cidr}",
  'row-lacks-field': 'it lacks the required field {names}',
  'row-lacks-fields': 'it lacks the required fields {names}',
  'row-twice': 'the file has it twice',
  'row-row-has-it': 'row {row} has it already',
  'row-row-same': 'row {row} says the same',
  'row-rows-differ': 'rows {first} and {second} both have it, as {one} and as {other}',
  'row-first-counts': 'the first one counts',
  'row-no-row': 'the file has no row for it',
  'row-new-vrf': 'there is no VRF of that name yet',
  'row-new-network': 'for addresses that lie in no network yet',
  'row-new-pool': 'there is no pool for these numbers yet',
  'row-given-out': 'pool {pool} has given it out',
  'row-unknown-network': 'it is not in any known network',
  'row-in-use-as': 'it is in use here as {name}',
  'row-in-use': 'it is in use here',
  'row-partly-in-use': 'some of it is in use here',
  'row-reserved': 'it is reserved already',
  'row-held': 'it is kept back for a while after its release',
  'row-own-gateway': 'it is the gateway of its network',
  'row-gateway': 'it is the gateway of {cidr}',
  'row-becomes-gateway': 'it becomes the gateway of {cidr}, not a host',
  'row-network-address': 'it is the network address of {cidr} and cannot be used by a host',
  'row-broadcast-address': 'it is the broadcast address of {cidr} and cannot be used by a host',
  'row-in-block-of-row': 'it lies in the block of row {row}',
  'row-lies-in': 'it lies in {range}',
  'row-overlaps-row': 'some of it is in the range of row {row}',
  'row-overlaps-range': 'some of it is in the range {range}',
  'row-leaves': 'it leaves {cidr}, in which it begins',
  'row-holds-network': 'the network {cidr} is in it',
  'row-cuts': 'it would cut through {range}, which is in use',
  'row-no-fixed-address': 'it has no fixed address',
  'row-special': 'it is a loopback, link-local or other special address',
  'row-lease': 'a DHCP lease',
  'row-leases-off': 'leases are imported only on request',
  'row-lease-expired': 'a lease that has expired',
  'row-name': 'it is a name, and names are not looked up',
  'row-no-header': 'There is no header row, so the columns were guessed from their contents.',
  'row-columns-left-out': 'Columns that are left out: {names}.',
  'row-sheet-left-out':
    "Sheet '{name}' has no column of addresses, networks, VLANs or AS numbers and is left out.",
  'row-encoding': "Read as {encoding}: is '{sample}' right? If not, choose another encoding.",
  'row-servers': 'Servers named in settings are not imported: {addresses}.',
  'row-one-page':
    "The file is only one page of a longer list, as its '{key}' shows: import the other pages too.",
  'row-size-guessed': 'its size is a guess',
  'row-outside': 'it is kept outside every network',
  'row-rows-differ-in': 'the rows differ in {fields}',
  'row-networks-guessed':
    'Networks that are guessed, as the file gives no mask for them: {cidrs}. If they are wrong, create the right ones first, or import the addresses without a network (--outside).',
  'row-no-known-network':
    'Addresses that are left out, as they lie in no known network: {n}. Create their networks first, or import them without a network (--outside).',
  'row-vlans-differ':
    "The VLANs of the addresses in {cidrs} are left out, as they differ from each other or from the network's.",
  'row-columns-guessed': 'Columns that were guessed from their contents: {columns}.',
  'row-bare-in-use':
    'Rows that have only an address count as in use, because the list does not go through their whole network.',
  'row-rd-taken': 'the VRF {name} has its rd {rd}',
  'row-vrf-renamed': 'it is {name} here, as {other} has another rd',
  'row-vrf-name-taken': 'another VRF has the name {name}',
  'row-not-target': 'it is not like 65000:100 or 192.0.2.1:100',
  'row-ranges-joined': 'its ranges become one, {range}',
  'row-scope-left-out': 'its scope {name} is no site and is left out',
  'row-no-nat': 'its inside address {address} is missing, so it has no NAT',
  'row-needs-upgrade': 'it needs every node upgraded',
  'row-too-many-tags': 'there are {n} tags already',
  'row-not-kept': 'NetBox also has what is not kept here: {list}.',
  'row-not-readable': 'The token may not read {list}, so these may be incomplete.',
  'row-holder-in-row': 'row {row} has its holder {name} too',
  'row-holder-taken': 'its holder {name} holds something else in {place}',
  'row-held-by': 'it is held by {name} here',
  'row-holder-left-out': 'it does not get the holder {name}',
  'row-further-holder': 'it is the holder {name} of the address in row {row}',
  'row-not-holder': "'{text}' is not a valid name of a holder",
  'row-too-many-holders': 'only a shared address has several holders, and at most {max}',
  'row-no-zone': 'there is no zone {name}',
  'row-record-type': 'records of this type are not kept here',
  'row-record-text': 'its text cannot be read',
  'row-strings-joined': 'its strings are joined',
  'row-cname-alone': 'a name with a CNAME can have no other record',
  'row-zone-full': 'its zone has {n} records already',
  'row-too-many-zones': 'there are {n} zones already',
  'row-zone-other-vrf': 'a zone of that name is in another VRF here',
  'row-zone-network-taken': 'the zone {name} has its network {cidr}',
  'row-no-secret':
    'no file has the secret of its key {name}, so set the key and the secondaries again',
  'row-records-left-out':
    'CNAME, MX, SRV and TXT records that are left out: {n}. Create their zone first, or import it too (--zones).',
  'row-not-rehearsed':
    'This preview was not rehearsed, as the node has no room for a copy of its data. Applying may refuse rows that it shows as added or changed.',
  'row-not-granted': 'no grant of yours allows it',
  'row-fixed': 'an import cannot change that',
  'row-served': 'an import changes nothing that DHCP serves',
  'row-derived': 'that follows from where it lies',
  'row-no-such-field': 'this kind of pool has no such field',
  'row-needed': 'it cannot be empty',
  'row-bad-hostname': 'that is no valid host name',
  'row-other-thing': 'the row may mean another one, so nothing is filled in',
  'row-never-expires': 'only our own export gives an expiry to what has none',
  'row-cuts-short': 'the file may be out of date, so shorten the expiry with ipam renew',
  'row-several-holders': 'it has several holders',
  'row-no-hostname': 'it has no host name',
  'row-inside-missing': 'its inside address {address} is missing',
  'row-nat-id': 'the file names its inside address by an id, which is left out',
  'row-not-yours': 'only {name} or an admin may change it',
  'row-no-such-vlan': 'that pool has no VLAN with its number',
  'row-region-alone': 'an import makes a region only together with its network',
  'row-tag-removed': 'the tag {tag} is removed',
  'row-clears': '{field}: empty instead of {stored}',
  'row-replaces': '{field}: {imported} instead of {stored}',
}

const patterns = Object.entries(reasonClauses).map(([code, clause]) => {
  // A field's length is limited, so that no cell makes the match slow.
  const source = clause.replace(/[.?()+]/g, '\\$&').replace(/\{(\w+)\}/g, '(?<$1>.{0,250}?)')
  return { code, pattern: new RegExp(`^${source}${clause.endsWith(':') ? '(?= )' : '$'}`) }
})

export function reasonParts(reason: string | null): ReasonPart[] {
  return reason?.split('; ').flatMap(partsOfClause) ?? []
}

function partsOfClause(clause: string): ReasonPart[] {
  for (const { code, pattern } of patterns) {
    const match = pattern.exec(clause)
    if (match === null) continue
    const [text] = match
    const rest = clause.slice(text.length + 1)
    return [
      { code, fields: { ...match.groups }, text },
      ...(rest === '' ? [] : partsOfClause(rest)),
    ]
  }
  return [{ code: null, fields: {}, text: clause }]
}
