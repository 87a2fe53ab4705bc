// Generators of the commands of DHCP. The clients are few, so that they meet.
import { DEFAULT_DHCP_SCOPE, formatAddress, isDhcpLease } from '../../../src/ledger/index.js'
import type { Generators } from './draw.js'

export const dhcpGenerators = {
  'dhcp.set': draw => {
    const range = draw.pick(draw.ranges())
    const scope = { ...DEFAULT_DHCP_SCOPE, rangeIds: range ? [range.id] : [] }
    return { networkId: range?.networkId ?? draw.network().id, scope, takeOver: draw.chance(0.3) }
  },
  'dhcp.off': draw => ({ networkId: draw.network().id, ifRevision: draw.ifRevision() }),
  'dhcp.lease': draw => {
    const range = draw.existing(draw.ranges())
    const ip = range ? formatAddress(range.family, draw.oneOf(range.first, range.last)) : draw.ip()
    const client = draw.integer(1, 3)
    const names = { key: `0${client}`, mac: `02:00:00:00:00:0${client}`, hostname: 'web' }
    return { networkId: range?.networkId ?? 0, ip, ...names }
  },
  'dhcp.end': draw => {
    const lease = draw.existing(draw.liveAllocations().filter(isDhcpLease))
    return { id: lease?.id ?? 0, expiresMs: lease?.expiresMs ?? 0, declined: draw.chance(0.3) }
  },
} satisfies Partial<Generators>
