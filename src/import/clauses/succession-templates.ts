// What the planner says when an entry of a source moves, changes its size, or gives way to another row.

export const successionTemplates = {
  'row-moves-from': 'it moves from {ip}',
  'row-gets-address-back': 'it gets back the address that an earlier run released',
  'row-resized-from': 'it is resized from {cidr}',
  'row-inherits-from': 'it gets the other fields of {cidr}',
  'row-takes-place-of': 'it takes the place of {entry}',
  'row-ends-own-hold': 'it ends the address hold that an earlier run caused',
  'row-host-cannot-leave': '{host} keeps this address, because its own row is refused',
  'row-other-host': 'the address belongs to another host, {host}',
  'row-overlaps-refused': 'it overlaps {cidr}, which is refused',
  'row-edge-of-network': 'it becomes the first or last address of a new network',
  'row-listed-gateway': 'the listing now has a gateway at this address',
  'row-no-longer-refused': 'it was reserved for a refused row, which the listing no longer has',
  'row-names-entry':
    'it has no address, so {entry} stays; remove the row if the entry is no longer needed',
} as const
