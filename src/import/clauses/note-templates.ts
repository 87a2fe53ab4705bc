// The notes on a file as a whole. Each is a full sentence.

export const noteTemplates = {
  'row-read-as-vrf': "'{text}' is read as the VRF {name}.",
  'row-mentioned': 'Addresses that stay free, as the file only mentions them: {addresses}.',
  'row-warned': 'Rows with warnings: {n}.',
  'row-cannot-keep': 'Some addresses cannot be kept from automatic choice:',
  'row-too-many-mentions':
    'The file mentions more than {max} addresses that it does not allocate. The rest stay free.',
  'row-former-site':
    "The site '{name}' was renamed to '{current}'. Change the name in the file, or the import starts a separate site with the old name, and firewall lists for that name get only its addresses.",
  'row-networks-mentioned': 'Networks that are not made, as they stand only in a text: {names}.',
  'row-ranges-mentioned':
    'Ranges that the file mentions, but that the import does not protect: {names}. If one is in use, create a range for it.',
  'row-end-columns':
    'Columns that contain only the first or last usable address of each network: {names}. If no device uses these addresses, skip the column (--column HEADER=none), or free the import reservations afterwards (--free).',
  'row-cells-left-out': 'Columns with cells that are left out, as their rows say: {names}.',
  'row-titles-left-out': 'Rows above a table with cells that are left out: {names}.',
  'row-fields-left-out': 'Fields that are left out: {names}.',
  'row-vlans-left-out': 'VLANs that are left out, as no network has them: {names}.',
  'row-table-left-out':
    'The table at {place} has no column of addresses, networks, VLANs or AS numbers and is left out.',
  'row-statuses-unknown': 'Statuses that were not understood, and count as in use: {names}.',
  'row-no-header': 'There is no header row, so the columns were guessed from their contents.',
  'row-columns-left-out': 'Columns that are left out: {names}.',
  'row-sheet-left-out':
    "Sheet '{name}' has no column of addresses, networks, VLANs or AS numbers and is left out.",
  'row-encoding': "Read as {encoding}: is '{sample}' right? If not, choose another encoding.",
  'row-servers': 'Servers named in settings are not imported: {addresses}.',
  'row-old-server-unused':
    "The old server's addresses (--old-server) are not used: only a dnsmasq file needs them.",
  'row-files-read': 'Included files that were read: {names}.',
  'row-in-files': 'In {names}:',
  'row-octets-unplaced':
    'Last octets that are not reserved, as they cannot be tied to one network: {names}.',
  'row-tables-left-out': 'Tables that have data and are left out: {names}.',
  'row-one-page':
    "The file is only one page of a longer list, as its '{key}' shows: import the other pages too.",
  'row-networks-guessed':
    'Networks that are guessed, as the file gives no mask for them: {cidrs}. If they are wrong, create the right ones first, or import the addresses without a network (--outside).',
  'row-no-known-network':
    'Addresses that are left out, as they lie in no known network: {n}. Create their networks first, or import them without a network (--outside).',
  'row-vlans-differ':
    "The VLANs of the addresses in {cidrs} are left out, as they differ from each other or from the network's.",
  'row-columns-guessed': 'Columns that were guessed from their contents: {columns}.',
  'row-bare-in-use':
    'Rows that have only an address count as in use, because the list does not go through their whole network.',
  'row-left-behind':
    'DHCP settings that are not carried over: {n}. Read their list before the take-over.',
  'row-not-kept': 'NetBox also has what is not kept here: {list}.',
  'row-not-readable': 'The token may not read {list}, so these may be incomplete.',
  'row-records-left-out':
    'Other records that are left out: {n}. Create their zone first, or import it too (--zones).',
  'row-not-rehearsed':
    'This preview was not rehearsed, as the node has no room for a copy of its data. Applying may refuse rows that it shows as added or changed.',
  'row-no-leases': 'No leases are in the file.',
} as const
