// What changes for DHCP clients because of what is here already, and not because of what the file says.

export const takeOverTemplates = {
  'row-host-not-applied': 'the host does not get this address',
  'row-host-differs': 'the host does not get all that the file says',
  'row-range-not-applied': 'these addresses are not handed out as the file says',
  'row-subnet-not-applied': "the subnet's clients do not get what the file says",
  'row-changed-after-preview': 'something changed here between the preview and the import',
  'row-import-unfinished': 'the import has not finished, so anything of the file may be missing',
  'row-smaller-network':
    'the smaller network {cidr} lies in it here, and what is leased there gets its mask, router and settings',
  'row-other-range': 'the range {range} here also leases addresses that the file does not',
  'row-not-switched-on':
    'the network has imported hosts but no imported settings, and is not switched on',
  'row-has-no-gateway': 'the network has no gateway, so its clients get no router',
  'row-no-list-kept':
    'no list is kept of what the old server did besides; import its configuration again, or compare it by hand',
} as const
