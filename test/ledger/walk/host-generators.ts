// Draws the DHCP settings and further MACs of static addresses.
import {
  type AllocationFacts,
  type Cidr,
  HOST_VERSION,
  NO_BOOT,
} from '../../../src/ledger/index.js'
import type { HostSettings } from '../../../src/lib/index.js'
import type { Draw } from './draw.js'

export function anyMac(draw: Draw): string {
  return `02:00:00:00:00:0${draw.integer(1, 5)}`
}

export function hasHosts({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= HOST_VERSION
}

export function hostFacts(draw: Draw, rate: number, network?: Cidr): AllocationFacts {
  if (!hasHosts(draw) || !draw.chance(rate)) return {}
  const ip = () => (network ? draw.ipIn(network) : draw.ip())
  const settings: HostSettings = draw.some({
    leaseSeconds: draw.rarely(1, draw.oneOf(120, 30 * 86_400, 365 * 86_400)),
    router: draw.oneOf('none', ip()),
    dnsServers: draw.list(0, 1, ip),
    domain: draw.oneOf('', 'lab.example'),
    options: [{ code: draw.rarely(51, 224), hex: '01ff' }],
    boot: { ...NO_BOOT, file: 'host.efi' },
    sendHostname: draw.chance(0.5),
  })
  const malformed = draw.oneOf('{', '[]', '{"routes":[1]}', '{"enabled":true}')
  return draw.some(
    {
      dhcpSettings: draw.chance(0.2) ? null : draw.rarely(malformed, JSON.stringify(settings)),
      otherMacs: draw.list(0, 2, () => draw.rarely('none', anyMac(draw))),
    },
    0.7,
  )
}
