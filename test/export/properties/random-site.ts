// Builds a random site through the API. The same seed gives the same site at any place, so a copy has a twin to equal.
import { seededRandom } from '../../support/seeded-random.js'
import type { Json, TestNode } from './test-node.js'

/** The site is `10.N.0.0/16` and `2001:db8:N::/48`. */
export type Site = { readonly name: string; readonly n: number }

type Removal = readonly [method: string, path: string, body?: object]

export const cidrsOf = ({ n }: Site): string[] => [`10.${n}.0.0/16`, `2001:db8:${n}::/48`]

/** @param hasHosts adds what a copy leaves behind @returns the requests that remove the site again */
export async function buildSite(
  node: TestNode,
  site: Site,
  seed: number,
  hasHosts: boolean,
): Promise<Removal[]> {
  const random = seededRandom(seed)
  const below = (count: number) => Math.floor(random() * count)
  const some = (fields: object) =>
    Object.fromEntries(Object.entries(fields).filter(() => random() < 0.6))
  const removals: Removal[] = []
  const send = async (method: string, path: string, body: object): Promise<Json> => {
    const { status, json, text } = await node.call(method, `/api/v1/${path}`, body)
    if (status >= 300) throw new Error(`${method} ${path}: ${text}`)
    return json
  }
  const make = async (path: string, body: object, idField = 'id'): Promise<Json> => {
    const made = await send('POST', path, body)
    // The holds of released hosts would outlast a plain deletion.
    const query = path === 'networks' ? '?with_contents=true' : ''
    removals.unshift(['DELETE', `/api/v1/${path}/${made[idField]}${query}`])
    return made
  }
  const v4 = `10.${site.n}`
  const hexOf = (text: string) => Buffer.from(text).toString('hex')
  const ipHex = (...octets: number[]) => Buffer.of(10, site.n, ...octets).toString('hex')
  const details = () =>
    some({
      description: `See ${v4}.0.7 and 110.3.0.1`,
      tags: [`gw=${v4}.0.1`, 'prod'],
      custom_fields: { uplink: `${v4}.255.0/31`, floors: 3, core: '10.1.0.1' },
    })

  const pool = { name: site.name, kind: 'vlan', range_start: 2, range_end: 99 }
  await make('number-pools', { ...pool, admin_value: site.name }, 'name')
  for (const cidr of cidrsOf(site))
    await make('networks', { cidr, site: site.name, status: 'container' })
  const count = 1 + below(4)
  for (let at = 1; at <= count; at++) {
    const net = `${v4}.${at}`
    const value = String(10 * at)
    const vlan = await send('POST', `number-pools/${site.name}/allocate`, {
      value,
      name: `lan-${at}`,
    })
    removals.unshift(['POST', `/api/v1/number-pools/${site.name}/release`, { value }])
    const link = at === 1 || random() < 0.7 ? { vlan: vlan.id } : {}
    const { id } = await make('networks', {
      cidr: `${net}.0/24`,
      ...link,
      ...details(),
      ...some({ gateway: `${net}.1`, hold_hours: 2, role: 'office', location: 'Floor 2' }),
    })
    if (random() < 0.6) {
      const cidr = `2001:db8:${site.n}:${at}::/64`
      const gateway = random() < 0.5 ? 'fe80::1' : 'first'
      await make('networks', { cidr, gateway, ...link })
    }
    if (random() < 0.4) await make('networks', { cidr: `${net}.240/28`, ...details() })
    const ranges: string[] = []
    for (const first of [150, 100, 50].slice(0, below(4))) {
      const ends = { first: `${net}.${first}`, last: `${net}.${first + below(40)}` }
      ranges.push((await make('ranges', { ...ends, name: `r${first}`, ...details() })).id)
    }
    if (random() < 0.6)
      await make('reservations', {
        cidr: `${net}.${random() < 0.5 ? '8/30' : '9/32'}`,
        reason: 'Later',
      })
    if (hasHosts) {
      const host = await send('POST', 'allocations', { ip: `${net}.20`, hostname: `pc-${at}` })
      removals.unshift(['POST', `/api/v1/allocations/${host.id}/release`, {}])
    }
    if (random() < 0.25) continue
    const settings = () =>
      some({
        lease_time: 600 * (1 + below(9)),
        dns_servers: [`${v4}.0.53`, '10.1.20.53'],
        router: `${net}.2`,
        routes: [{ cidr: `${v4}.200.0/24`, via: `${net}.3` }],
        boot: { server: `${v4}.0.69`, ipxe: `http://${v4}.0.80/menu` },
        options: [
          { code: 150, hex: ipHex(0, 69) },
          { code: 252, hex: hexOf(`http://${v4}.0.80/wpad.dat`) },
          { code: 224, hex: 'ab'.repeat(900) },
        ],
      })
    const rules = Array.from({ length: below(4) }, (_, index) => ({
      name: `rule ${index}`,
      match: { vendor_class: [`phone-${index}*`] },
      settings: settings(),
      ranges: ranges.slice(index + 1, index + 2),
    }))
    const search = Array.from({ length: 30 }, (_, index) => `${'x'.repeat(40)}${index}.example`)
    await send('PUT', `networks/${id}/dhcp`, {
      ranges,
      rules,
      enabled: false,
      ...settings(),
      ...some({ search, ping_check: false, shares_wire_with: [`${v4}.${100 + at}.0/24`] }),
    })
    removals.unshift(['DELETE', `/api/v1/networks/${id}/dhcp`])
  }
  if (random() < 0.6) {
    await make('networks', { cidr: `${v4}.250.0/24` })
    const links = { name: `${site.name}-links`, pool_type: 'ipv4', cidr: `${v4}.250.0/24` }
    await make('ip-pools', links, 'name')
  }
  return removals
}
