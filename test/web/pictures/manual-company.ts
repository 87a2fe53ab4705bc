// Creates the fictional company that the manual's pictures show, on the three nodes of a DHCP lab.
import { once } from 'node:events'
import type { Lab, LabNode } from '../../dhcp/lab.js'
import { type Message, option, packet, readReply } from '../../dhcp/messages.js'
import { ApiUser } from './sample-data.js'

const ZONE = 'corp.example'
const HOST_NAME_OPTION = 12
const REPLY_TIMEOUT_MS = 30_000

type Subnet = {
  readonly cidr: string
  readonly name: string
  readonly vlan: number
  /** The stem of the host names, and the number of hosts. */
  readonly hosts?: readonly [stem: string, count: number]
  /** The DHCP range, the stem of its clients' names, and the number of clients. */
  readonly dhcp?: readonly [first: string, last: string, stem: string, count: number]
}
type Site = { readonly site: string; readonly cidr: string; readonly name: string }

const office: Subnet = {
  cidr: '10.1.1.0/24',
  name: 'Office',
  vlan: 110,
  dhcp: ['10.1.1.128', '10.1.1.223', 'laptop', 58],
}

const plan: readonly (Site & { readonly subnets: readonly Subnet[] })[] = [
  {
    site: 'hamburg',
    cidr: '10.1.0.0/20',
    name: 'Head office Hamburg',
    subnets: [
      { cidr: '10.1.0.0/24', name: 'Servers', vlan: 100, hosts: ['srv', 84] },
      office,
      {
        cidr: '10.1.2.0/25',
        name: 'Phones',
        vlan: 120,
        dhcp: ['10.1.2.10', '10.1.2.109', 'phone', 41],
      },
      { cidr: '10.1.4.0/22', name: 'Lab', vlan: 130, hosts: ['bench', 310] },
      {
        cidr: '10.1.8.0/24',
        name: 'Guests',
        vlan: 140,
        dhcp: ['10.1.8.10', '10.1.8.249', 'guest', 37],
      },
    ],
  },
  {
    site: 'frankfurt',
    cidr: '10.2.0.0/20',
    name: 'Data centre Frankfurt',
    subnets: [
      { cidr: '10.2.0.0/24', name: 'Web', vlan: 200, hosts: ['web', 142] },
      { cidr: '10.2.1.0/24', name: 'Kubernetes', vlan: 210, hosts: ['worker', 231] },
    ],
  },
]

/** The static hosts of the network Office: the stem of their names, and the last octets of their addresses. */
const officeHosts: readonly (readonly [stem: string, octets: readonly number[]])[] = [
  ['switch', [2, 3, 4, 5]],
  ['ap', [8, 9, 10, 11, 12, 13, 15, 16, 17]],
  ['printer', [32, 33, 34, 35, 36, 37, 39, 40, 41]],
  ['desk', [64, 65, 66, 67, 68, 70, 71, 72, 73, 74, 75, 76, 79, 80, 81, 82, 83, 85, 86, 87, 88]],
  ['camera', [96, 97, 98, 99, 100, 101]],
]

const gatewayOf = ({ cidr }: Subnet): string => cidr.replace(/0\/\d+$/, '1')
const withDhcp = plan.flatMap(({ subnets }) => subnets).filter(({ dhcp }) => dhcp)

/** The lab's router relays DHCP from the gateway's address of each network that has a scope. */
export const RELAYS = withDhcp.map(subnet => `${gatewayOf(subnet)}/32`)

export async function createCompany(lab: Lab, node: LabNode, password: string): Promise<void> {
  const admin = await ApiUser.signIn(node.url, 'admin', password)
  for (const username of ['mara', 'jonas'])
    await admin.post('api/users', {
      ...{ username, password, role: 'admin', email: `${username}@${ZONE}` },
    })
  const mara = await ApiUser.signIn(node.url, 'mara', password)
  const jonas = await ApiUser.signIn(node.url, 'jonas', password)
  await jonas.post('api/v1/number-pools', {
    ...{ name: 'campus', kind: 'vlan', range_start: 100, range_end: 299 },
  })
  const networkIds = new Map<Subnet, string>()
  for (const { site, cidr, name, subnets } of plan) {
    await jonas.post('api/v1/networks', { cidr, site, description: name, status: 'container' })
    for (const subnet of subnets) networkIds.set(subnet, await createSubnet(jonas, subnet))
  }
  await jonas.post('api/v1/networks', {
    ...{ cidr: '2001:db8:2::/48', site: 'frankfurt', description: 'Frankfurt, IPv6' },
  })
  await createZone(jonas)
  for (const [position, subnet] of withDhcp.entries()) {
    await takeLeases(lab, node, subnet, 1000 * (position + 1))
    // Probing was off until now, because it delays every offer.
    await jonas.patch(`api/v1/networks/${networkIds.get(subnet)}/dhcp`, { ping_check: true })
  }
  await fillOffice(mara, jonas)
}

/** @returns the network's id */
async function createSubnet(user: ApiUser, subnet: Subnet): Promise<string> {
  const { cidr, name, hosts, dhcp } = subnet
  const vlan = await user.post('api/v1/number-pools/campus/allocate', {
    ...{ value: String(subnet.vlan), name },
  })
  const { id } = await user.post('api/v1/networks', {
    ...{ cidr, description: name, vlan: vlan.id, gateway: gatewayOf(subnet), hold_hours: 24 },
  })
  if (hosts) {
    const [stem, count] = hosts
    const steps = Array.from({ length: count }, (_, index) => ({
      allocate: { network_id: id, hostname: `${stem}-${index + 1}` },
    }))
    for (let first = 0; first < count; first += 200)
      await user.post('api/v1/transactions', { steps: steps.slice(first, first + 200) })
  }
  if (!dhcp) return String(id)
  const [first, last] = dhcp
  const range = await user.post('api/v1/ranges', { network_id: id, name: 'DHCP', first, last })
  await user.put(`api/v1/networks/${id}/dhcp`, {
    ...{ ranges: [range.id], dns_servers: ['10.1.0.11', '10.1.0.12'], ping_check: false },
  })
  return String(id)
}

async function createZone(user: ApiUser): Promise<void> {
  await user.post('api/v1/zones', { name: ZONE, networks: ['10.1.0.0/20', '10.2.0.0/20'] })
  const records = [
    { name: '@', type: 'MX', data: `10 srv-25.${ZONE}` },
    { name: '@', type: 'TXT', data: 'v=spf1 mx -all' },
    { name: 'www', type: 'CNAME', data: `web-1.${ZONE}` },
    { name: '_ldap._tcp', type: 'SRV', data: `0 0 389 srv-20.${ZONE}` },
  ]
  for (const record of records) await user.post(`api/v1/zones/${ZONE}/records`, record)
}

/** Only a DHCP client can create a lease, so this plays the clients and their relay. */
async function takeLeases(
  lab: Lab,
  node: LabNode,
  subnet: Subnet,
  firstClient: number,
): Promise<void> {
  const [, , stem = '', count = 0] = subnet.dhcp ?? []
  const giaddr = gatewayOf(subnet)
  await lab.router.ip(`addr add ${giaddr}/32 dev e2`)
  const socket = await lab.router.udpSocket(giaddr, 67)
  const ask = async (message: Message): Promise<string> => {
    socket.send(packet({ ...message, giaddr }), 67, node.address)
    const [reply] = await once(socket, 'message', { signal: AbortSignal.timeout(REPLY_TIMEOUT_MS) })
    return readReply(reply).yiaddr ?? ''
  }
  try {
    for (let n = 1; n <= count; n++) {
      const client = { client: firstClient + n, raw: option(HOST_NAME_OPTION, `${stem}-${n}`) }
      const requested = await ask({ type: 'discover', ...client })
      await ask({ type: 'request', ...client, requested, server: node.address })
    }
  } finally {
    socket.close()
  }
}

/** Ends with a few everyday changes, which History and Overview show. */
async function fillOffice(mara: ApiUser, jonas: ApiUser): Promise<void> {
  const allocate = (user: ApiUser, octet: number, fields: object) =>
    user.post('api/v1/allocations', { ip: `10.1.1.${octet}`, ...fields })
  const { network_id } = await allocate(jonas, 20, { hostname: 'door-controller' })
  await jonas.post('api/v1/ranges', {
    ...{ network_id, name: 'Printers', first: '10.1.1.32', last: '10.1.1.55' },
  })
  const steps = officeHosts.flatMap(([stem, octets]) =>
    octets.map((octet, index) => ({
      allocate: { network_id, ip: `10.1.1.${octet}`, hostname: `${stem}-${index + 1}` },
    })),
  )
  await jonas.post('api/v1/transactions', { steps })
  for (const octet of [240, 241, 242])
    await jonas.post('api/v1/reservations', { cidr: `10.1.1.${octet}`, reason: 'New firewall' })
  await allocate(mara, 112, { hostname: 'demo-kiosk', ttl_hours: 48 })
  const old = await allocate(mara, 69, { hostname: 'desk-old' })
  const plotter = await allocate(mara, 42, {
    ...{ hostname: 'plotter', mac_address: '3c:52:82:4e:19:a7', description: 'Room 108' },
  })
  await jonas.post('api/v1/transactions', { steps: [{ release: { id: old.id } }] })
  await mara.patch(`api/v1/allocations/${plotter.id}`, {
    ...{ description: 'Room 214', assigned_to: 'Facilities' },
  })
}
