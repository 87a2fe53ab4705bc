// Says which subnets of a file share a wire: each names the first, and those that get no scope are named by it.

import { isIPv4 } from 'node:net'
import { WIRE_SCOPES_MAX } from '../../../ledger/index.js'
import { DHCP_LIST_MAX } from '../../../lib/index.js'
import type { Fields } from '../../rows.js'
import type { Losses } from './losses.js'
import { harms, type Source } from './settings.js'

/** An address outside a subnet from which its clients ask, such as a relay's. */
export type Entrance = { readonly ip: string; readonly source: Source }
export type WireMember = {
  readonly cidr: string
  /** The statement that makes a wire; the same object for all its subnets. */
  readonly wire: Source | undefined
  readonly entrances: readonly Entrance[]
  readonly isIdle: boolean
}

/** @param memberAt the subnet that has an address @returns the custom field of each CIDR that needs one */
export function carryWires(
  members: readonly WireMember[],
  memberAt: (ip: string) => WireMember | undefined,
  losses: Losses,
): Map<string, Fields> {
  const fields = new Map<string, Fields>()
  for (const all of Map.groupBy(members, member => member.wire ?? member).values()) {
    const [first, ...others] = all.filter(({ isIdle }) => !isIdle)
    if (first === undefined) continue
    const idle = all.filter(({ isIdle }) => isIdle).map(({ cidr }) => cidr)
    const isShared = others.length < WIRE_SCOPES_MAX && idle.length <= DHCP_LIST_MAX
    for (const member of [first, ...others]) {
      const lose = losses.within(member.cidr)
      if (!isShared && member.wire) lose(member.wire, harms.wire)
      const places = new Set(!isShared ? [] : member === first ? idle : [first.cidr])
      for (const { ip, source } of member.entrances) {
        const there = memberAt(ip)
        if (there === member || (there?.wire && there.wire === member.wire)) continue
        // To name it would also give the clients of this subnet the addresses of that one.
        const isServed = there !== undefined && !there.isIdle
        if (isServed || !isIPv4(ip) || places.size >= DHCP_LIST_MAX) lose(source, harms.wire)
        else places.add(`${ip}/32`)
      }
      if (places.size > 0)
        fields.set(member.cidr, { dhcp_shares_wire_with: [...places].join(', ') })
    }
  }
  return fields
}
