// Tells the addresses of a site's DHCP configuration, leases, zones and hosts file from those of any other list.
import { IMPORTED_TAG } from '../lib/index.js'
import type { AddressItem } from './rows.js'

/** A lease, or an address that a server hands out. */
const isDhcpItem = ({ own, tags }: AddressItem): boolean => !own && tags.includes(IMPORTED_TAG)

export const isSiteItem = (item: AddressItem): boolean =>
  item.nameFrom !== undefined || isDhcpItem(item)
