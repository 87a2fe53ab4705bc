// What becomes of a name or an address that several files of one site speak of.

export const siteTemplates = {
  'row-client-name': 'a DHCP server wrote it for a client, whose lease gives that name here',
  'row-client-name-deleted': 'the record is deleted, as a DHCP server wrote it for a client',
  'row-client-released': "it is released for DHCP, and {name} follows its client's lease",
  'row-name-to-record': 'it is released for DHCP, and {name} stays as a record',
  'row-name-released':
    'it is released for DHCP; no zone here publishes {name}, so import its file again once one does',
  'row-name-in-range': 'it is a record, as DHCP hands out its address',
  'row-second-name': 'it is a record, as its host has another name',
  'row-name-stays': 'it keeps the name {stored}, and is not called {imported}',
  'row-name-confirmed': 'the file confirms its name, which a weaker file can no longer replace',
  'row-record-to-host': 'the record is deleted, as the host now gives that answer',
  'row-zone-came-first': 'the zone names addresses there, and came before the network',
  'row-lease-fixed': 'its imported lease ends, as it is a fixed address',
  'row-range-around': 'addresses in it that are in use here, and are not leased: {n}',
  'row-range-skips-kept': 'it skips addresses that an earlier import reserved: {addresses}',
  'row-range-ends-kept': 'it frees addresses that an earlier import reserved: {addresses}',
  'row-range-full':
    'all of its addresses are in use here: release them, or undo the import that brought them, and import this file again',
  'row-name-needs-zone':
    "its name can only be a record, as the address is DHCP's: import the file again once a zone has its network",
} as const
