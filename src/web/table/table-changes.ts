// Whether a change in the feed affects the loaded rows of the address table.
import type { InfiniteData } from '@tanstack/react-query'
import {
  isAddressChange,
  isDnsChange,
  isNetworkChange,
  isNumberChange,
  snapshotsOf,
  type Urgency,
} from '../api/refresh-rules'
import type { Query } from '../api/request'
import type { Api, Change } from '../api/types'
import { blockOfAddress, contains, parseBlock } from '../networks/cidr'

export type Question = Query<'GET', '/api/v1/addresses'>
export type LoadedPages = InfiniteData<Api.AddressPage & { readonly next: object | null }>

export function urgencyForTable(
  change: Change,
  { pages }: LoadedPages,
  question: Question,
): Urgency | 'by-size' {
  if (isDnsChange(change) || isNumberChange(change)) return question.q !== undefined && 'soon'
  if (!isAddressChange(change) && !isNetworkChange(change)) return 'now'
  const rows = pages.flatMap(page => page.addresses)
  const snapshots = snapshotsOf(change)
  if (rows.some(row => row.id === change.resource || snapshots.some(({ ip }) => ip === row.ip)))
    return 'now'
  const last =
    pages.at(-1)?.next && question.sort === undefined && blockOfAddress(rows.at(-1)?.ip ?? '')
  const within = parseBlock(question.network ?? '')
  const isElsewhere = snapshots.every(({ ip, cidr, end_ip: endIp }) => {
    const block = blockOfAddress(String(ip)) ?? parseBlock(String(cidr))
    if (!block) return false
    if (within && !endIp && !contains(within, block) && !contains(block, within)) return true
    // In the default order, what lies after the last loaded row belongs to a later page.
    return (
      last &&
      (block.version === last.version ? block.start > last.start : block.version > last.version)
    )
  })
  return !isElsewhere && 'by-size'
}
