// The list of VLANs, editing a number, the history that readers may search, and the capacity of regions.
import type { Test } from 'tap'
import type { Api } from '../../../src/client/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

async function start(t: Test) {
  const gateway = await StoreGateway.open()
  const office = await startOffice(t, { auth: 'required' }, new Harness(gateway))
  t.teardown(() => gateway.store.close())
  await office.addUser('rita', 'user')
  const signIn = async (name: string) => {
    const token = await office.token(name)
    return (method: string, path: string, body?: object) =>
      office.callWithToken(token, method, path, body)
  }
  return { admin: await signIn('admin'), reader: await signIn('rita'), office, signIn }
}

t.test('VLANs are listed with their networks, and renamed', async t => {
  const { admin, reader } = await start(t)
  const pool = { name: 'campus', kind: 'vlan', range_start: 100, range_end: 199 }
  await admin('POST', '/api/v1/number-pools', pool)
  const path = '/api/v1/number-pools/campus'
  const { json: vlan } = await admin('POST', `${path}/allocate`, { description: 'First floor' })
  await admin('POST', '/api/v1/networks', { cidr: '10.1.0.0/24', vlan: vlan.id })
  await admin('POST', '/api/v1/networks', { cidr: '10.2.0.0/24', vlan_id: 100 })
  const rename = { value: '100', name: 'staff', revision: vlan.revision }
  t.equal((await reader('POST', `${path}/update`, rename)).status, 403)
  t.equal((await admin('POST', `${path}/update`, rename)).status, 200)
  t.equal((await admin('POST', `${path}/update`, { ...rename, name: 'late' })).status, 412)
  t.equal((await admin('POST', `${path}/update`, { value: '101', name: 'x' })).status, 404)
  const { json } = await reader('GET', '/api/v1/vlans')
  const only = (cidr: string) => ({ length: 1, 0: { cidr, vrf: 'default' } })
  t.match(json, {
    vlans: [{ name: 'staff', description: 'First floor', networks: only('10.1.0.0/24') }],
    bare_numbers: [{ value: '100', networks: only('10.2.0.0/24') }],
  })
})

t.test('VLANs and networks are filtered, searched and paged', async t => {
  const { admin } = await start(t)
  await admin('POST', '/api/v1/vrfs', { name: 'lab' })
  for (const name of ['oslo', 'rome']) {
    const pool = { name, kind: 'vlan', admin_value: name, range_start: 1, range_end: 99 }
    await admin('POST', '/api/v1/number-pools', pool)
    for (const vlan of [
      { value: '20', name: 'Voice' },
      { value: '10', name: 'staff' },
    ])
      await admin('POST', `/api/v1/number-pools/${name}/allocate`, vlan)
  }
  for (const network of [
    { cidr: '10.1.0.0/16', site: 'oslo' },
    { cidr: '10.1.1.0/24', vrf: 'lab', vlan_id: 10 },
    { cidr: '10.1.1.0/24', vlan: 'num-1', description: 'Phones' },
  ])
    await admin('POST', '/api/v1/networks', network)
  const vlansOf = ({ vlans, bare_numbers: bare }: Api.Vlans) => [
    ...vlans.map(vlan => `${vlan.pool_name}/${vlan.value}`),
    ...bare.map(({ value }) => value),
  ]
  async function check(path: string, expected: string): Promise<void> {
    const namesOf = (json: Api.Vlans | Api.Network[]) =>
      Array.isArray(json) ? json.map(({ id }) => id) : vlansOf(json)
    const paged: string[] = []
    for (let next: string | undefined = `/api/v1/${path}&limit=1`; next !== undefined;) {
      const { json, headers } = await admin('GET', next)
      paged.push(...namesOf(json))
      next = /<(.*)>/.exec(headers.get('link') ?? '')?.[1]
    }
    t.equal(paged.join(' '), expected, path)
    t.strictSame(
      namesOf((await admin('GET', `/api/v1/${path}`)).json).sort(),
      paged.sort(),
      `${path}, unpaged`,
    )
  }
  await check('vlans?q=', 'oslo/10 rome/10 10 oslo/20 rome/20')
  await check('vlans?q=voice+10.1.', 'oslo/20')
  await check('vlans?q=1', '')
  await check('vlans?value=10&bare=false', 'oslo/10 rome/10')
  await check('vlans?bare=true', '10')
  await check('vlans?site=rome', 'rome/10 rome/20')
  await check('vlans?name=Voice', 'oslo/20 rome/20')
  await check('vlans?pool=rome&value=20', 'rome/20')
  await check('vlans?id=num-2', 'oslo/10')
  await check('vlans?id=num-2&value=20', '')
  await check('networks?all_vrfs=true', 'net-1 net-2 net-3')
  await check('networks?q=OSLO+phone', 'net-3')
  await check('networks?ids=net-3,net-2,net-99', 'net-2 net-3')
  await check('networks?ids=net-3,net-2&site=oslo&inherited=true', 'net-3')
  await check('networks?contains=10.1.1.7', 'net-1 net-3')
  await check('networks?contains=10.1.1.0/24&vrf=lab', 'net-2')
  for (const query of ['ids=oslo', 'contains=oslo'])
    t.equal((await admin('GET', `/api/v1/networks?${query}`)).status, 400, query)
  const { json: all } = await admin('GET', '/api/v1/vlans?totals=true')
  t.strictSame(vlansOf(all), ['oslo/20', 'oslo/10', 'rome/20', 'rome/10', '10'])
  t.strictSame(all.totals, { vlans: 4, bare_numbers: 1 })
  await admin('POST', '/api/v1/number-pools/oslo/release', { value: '20' })
  await check('vlans?value=20', 'rome/20 20')
  // More networks than a small page reads before it searches in memory.
  for (let octet = 0; octet < 80; octet++)
    await admin('POST', '/api/v1/networks', { cidr: `10.2.${octet}.0/24` })
  await admin('POST', '/api/v1/networks', { cidr: 'fd00::/64' })
  await check('networks?family=6&status=active', 'net-84')
})

t.test('a reader searches the changes of /api/v1, and no others', async t => {
  const { admin, reader } = await start(t)
  await admin('POST', '/api/v1/networks', { cidr: '10.1.0.0/24' })
  await admin('POST', '/api/tags', { name: 'blue' })
  const { json } = await reader('GET', '/api/v1/changes')
  t.equal(json.data.length, (await reader('GET', '/api/v1/audit')).json.length)
  t.match(json.data[0], { entity_type: 'subnet', ip_address: null, user_agent: null })
  for (const filter of ['entity_type=user', 'action=LOGIN', 'entity_type=tag'])
    t.strictSame((await reader('GET', `/api/v1/changes?${filter}`)).json.data, [], filter)
})

t.test("a region's first and last address count if they are usable", async t => {
  const { admin } = await start(t)
  await admin('POST', '/ipam/regions', { country_code: 'US', region_name: 'NAT' })
  const [{ id }] = (await admin('GET', '/api/v1/networks/tree')).json
  await admin('PATCH', `/api/v1/networks/${id}`, { all_usable: true })
  await admin('POST', '/api/v1/allocations', { network_id: id, count: 128 })
  const share = { resource_type: 'country', resource_id: 'US' }
  const { share_token: token } = (await admin('POST', '/ipam/shares', share)).json
  t.equal((await admin('GET', `/ipam/shares/${token}`)).json.resource_data.utilization, 50)
})

t.test('a member is told nothing of a VLAN in a hidden pool', async t => {
  const { admin, office, signIn } = await start(t)
  await office.addUser('mia', 'member')
  const path = '/api/v1/number-pools'
  for (const name of ['hamburg', 'munich'])
    await admin('POST', path, { name, kind: 'vlan', range_start: 2, range_end: 99 })
  await admin('POST', `${path}/hamburg/allocate`, { value: 20, name: 'servers' })
  for (const scope of [{ pool: 'munich' }, { vrf: 'default' }])
    t.match(await admin('POST', '/api/v1/grants', { user: 'mia', level: 'manage', scope }), {
      status: 201,
    })
  const mia = await signIn('mia')
  const taken = await mia('POST', `${path}/munich/allocate`, { value: 20 })
  t.match(taken.json, { holder: 'outside your scope', obstacle: 'same-domain' })
  const made = await mia('POST', '/api/v1/networks', { cidr: '10.1.0.0/24', vlan_id: 20 })
  t.equal(made.status, 201)
  t.notMatch(JSON.stringify([taken.json, made.json]), /hamburg|servers|num-/)
})
