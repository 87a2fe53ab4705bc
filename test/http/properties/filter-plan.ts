// A small random plan in which every list that has filters has several different rows.
import type { Test } from 'tap'
import { seededRandom } from '../../support/seeded-random.js'
import { startNetBox } from '../netbox/netbox.js'
import { lightClient } from './light-client.js'

export type Json = ReturnType<typeof JSON.parse>
export type Reply = { readonly status: number; readonly json: Json; readonly next: string | null }

export type Plan = {
  readonly get: (url: string) => Promise<Reply>
  readonly pick: <Item>(items: readonly Item[]) => Item
}
type Builder = Pick<Plan, 'pick'> & {
  readonly post: (path: string, body: object) => Promise<Json>
}

const TIERS = ['Gold', 'Silver']
/** The custom fields of addresses and prefixes, by their type. The plan also uses `loose`, which has no definition. */
const CUSTOM_FIELDS = {
  keep: 'boolean',
  price: 'decimal',
  due: 'date',
  tier: 'select',
  note: 'text',
} as const
const NAMES = {
  'extras/tags': ['Do Not Delete', 'Blue Team'],
  'tenancy/tenants': ['Payments', 'Web Shop'],
  'dcim/sites': ['New York', 'Oslo'],
  'ipam/roles': ['Core Servers', 'Clients'],
  'ipam/rirs': ['RFC 1918', 'Ripe'],
}
const DESCRIPTIONS = ['', 'Büro', 'rack 7', 'Rack 70']
const STEP_MS = 20 * 60_000

export async function openPlan(t: Test, seed: number): Promise<Plan> {
  const { office, token, url } = await startNetBox(t, {}, 'admin')
  const random = seededRandom(seed)
  const pick: Plan['pick'] = items => items[Math.floor(random() * items.length)] as never
  const send = lightClient(t, url, token)
  const post: Builder['post'] = async (path, body) => {
    office.harness.gateway.timeMs += STEP_MS
    const { status, text } = await send('POST', path, body)
    if (status >= 300) throw new Error(`POST ${path}: ${text}`)
    return JSON.parse(text)
  }
  await addNetBoxObjects({ post, pick })
  await addOtherObjects({ post, pick })
  const get = async (path: string): Promise<Reply> => {
    const { status, headers, text } = await send('GET', path)
    const json: Json = /\bjson/.test(headers['content-type'] ?? '') ? JSON.parse(text) : null
    const link = /<([^>]+)>; rel="next"/.exec(String(headers.link))?.[1]
    return { status, json, next: link ?? (json?.results ? json.next : null) }
  }
  return { get, pick }
}

async function addNetBoxObjects({ post, pick }: Builder): Promise<void> {
  const create = async (path: string, bodies: readonly object[]): Promise<number[]> =>
    (await post(`/api/${path}/`, bodies)).map(({ id }: Json) => id)
  const named = (name: string) => ({ name, slug: `${name.toLowerCase().replaceAll(' ', '-')}-1` })
  const catalogue = (path: keyof typeof NAMES, fields: () => object = () => ({})) =>
    create(
      path,
      NAMES[path].map(name => ({ ...named(name), ...fields() })),
    )
  const orNone = (ids: readonly number[]) => pick([null, ...ids])
  const tags = await catalogue('extras/tags', () => ({ color: pick(['2196f3', 'ff0000']) }))
  const tenants = await catalogue('tenancy/tenants')
  const common = () => ({
    description: pick(DESCRIPTIONS),
    tags: tags.filter(() => pick([true, false])),
    tenant: orNone(tenants),
  })
  const sites = await catalogue('dcim/sites', () => ({
    ...common(),
    status: pick(['active', 'planned']),
    latitude: pick([59.9, 40.5]),
  }))
  const roles = await catalogue('ipam/roles', () => ({ weight: pick([10, 1000]) }))
  const rirs = await catalogue('ipam/rirs', () => ({ is_private: pick([true, false]) }))
  await create(
    'extras/custom-fields',
    Object.entries(CUSTOM_FIELDS).map(([name, type]) => ({
      name,
      type,
      ...(type === 'select' && { choices: TIERS }),
    })),
  )
  const status = () => pick(['active', 'reserved', 'deprecated'])
  const customFields = () => ({
    keep: pick([null, true, false]),
    price: pick([null, 1.5, 20]),
    due: pick([null, '2030-01-31', '2031-06-01']),
    tier: pick([null, ...TIERS]),
    note: pick([null, '1.1', '1.10']),
    loose: pick([null, true, false]),
  })
  const targets = await create(
    'ipam/route-targets',
    [1, 2].map(n => ({ name: `65000:${n}`, ...common() })),
  )
  const vrfs = await create(
    'ipam/vrfs',
    ['Red', 'Green'].map((name, n) => ({
      name,
      rd: `65001:${n}`,
      import_targets: [pick(targets)],
      export_targets: [pick(targets)],
      ...common(),
    })),
  )
  const groups = await create(
    'ipam/vlan-groups',
    ['Campus A', 'Campus B'].map((name, n) => ({
      ...named(name),
      vid_ranges: [[1, 100 + n]],
      scope_type: 'dcim.site',
      scope_id: sites[n],
    })),
  )
  const vlans = await create(
    'ipam/vlans',
    [10, 20, 30, 40].map(vid => ({
      vid,
      name: `vlan${vid}`,
      group: orNone(groups),
      role: orNone(roles),
      status: status(),
      ...common(),
    })),
  )
  await create(
    'ipam/asn-ranges',
    [0, 1].map(n => ({
      ...named(`Private ${n}`),
      start: 64600 + 10 * n,
      end: 64609 + 10 * n,
      rir: pick(rirs),
      ...common(),
    })),
  )
  await create(
    'ipam/asns',
    [64601, 64700].map(asn => ({ asn, rir: pick(rirs), ...common() })),
  )
  await create(
    'ipam/aggregates',
    ['172.16.0.0/12', '2001:db8::/32'].map(prefix => ({
      prefix,
      rir: pick(rirs),
      date_added: pick(['2020-01-31', '2021-02-01']),
      ...common(),
    })),
  )
  for (let n = 1; n <= 6; n++) {
    const vrf = n <= 3 ? null : orNone(vrfs)
    const [start, mask] = n % 3 === 0 ? [`2001:db8:${n}::`, 64] : [`172.16.${n}.`, 24]
    const labels = { site: orNone(sites), role: orNone(roles), vlan: orNone(vlans) }
    await create('ipam/prefixes', [
      {
        prefix: `${start}0/${mask}`,
        vrf,
        status: status(),
        is_pool: pick([true, false]),
        custom_fields: customFields(),
        ...labels,
        ...common(),
      },
    ])
    await create('ipam/ip-ranges', [
      {
        start_address: `${start}100/${mask}`,
        end_address: `${start}10${n}/${mask}`,
        vrf,
        status: status(),
        role: orNone(roles),
        ...common(),
      },
    ])
    await create(
      'ipam/ip-addresses',
      [1, 2, 3].map(host => ({
        address: `${start}${host}/${mask}`,
        vrf,
        status: status(),
        role: pick([null, 'vip', 'loopback']),
        dns_name: pick(['', `web${n}-${host}`, `db${n}-${host}`]),
        custom_fields: {
          ...customFields(),
          mac: pick([null, `02:00:5e:10:0${n}:a${host}`]),
          owner: pick([null, 'Anna', 'Annabel']),
        },
        ...common(),
      })),
    )
  }
}

async function addOtherObjects({ post, pick }: Builder): Promise<void> {
  for (const n of [1, 2, 3]) {
    const network = await post('/api/v1/networks', {
      cidr: `192.168.${n}.0/24`,
      vlan_id: pick([7, 8]),
      tags: [pick(['lab', 'prod'])],
    })
    await post('/api/v1/allocations', {
      network_id: network.id,
      holder: `${pick(['ci', 'cni'])}/job-${n}`,
      ttl_hours: 100 * n,
    })
    await post('/api/v1/reservations', { cidr: `192.168.${n}.64/30`, ttl_hours: 100 * n })
    await post('/api/v1/ranges', {
      first: `192.168.${n}.100`,
      last: `192.168.${n}.120`,
      name: pick(['dhcp', 'printers']),
    })
    await post('/api/v1/zones', { name: `zone${n}.example`, vrf: pick(['default', 'Red']) })
    await post('/api/v1/teams', { name: `team${n}` })
    await post('/api/v1/grants', {
      team: `team${pick([1, n])}`,
      scope: { vrf: 'default', cidr: network.cidr },
      level: 'view',
    })
    const region = await post('/ipam/regions', {
      country: pick(['India', 'Sweden']),
      region_name: `Region ${n}`,
      owner: pick(['Anna', 'Bert']),
    })
    for (const host of ['web', 'db'])
      await post('/ipam/hosts', {
        region_id: region.region_id,
        hostname: `${host}-r${n}`,
        device_type: pick(['VM', 'Container']),
        owner: pick(['Anna', 'Bert']),
      })
  }
}
