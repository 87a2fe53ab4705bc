// A static address's own DHCP settings and further MACs, over HTTP and on the command line.

import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { listed, startScoped } from '../access/scoped.js'
import { startPlan } from '../networks/plan.js'
import { lease } from './dhcp-leases.js'

const [A, B] = ['02:00:00:00:00:0a', '02:00:00:00:00:0b']

t.test('they are replaced, changed, listed and removed, only with manage', async t => {
  const { admin, anna, make } = await startScoped(t)
  const { id } = await make('allocations', { ip: '10.1.2.5', mac_address: A })
  const path = `allocations/${id}/dhcp`
  await admin('PUT networks/net-1/dhcp', {})
  const own = { lease_time: 600, dns_servers: [], domain: '', other_macs: [B] }
  const first = await admin(`PUT ${path}`, own)
  t.hasStrict(first.json, { ...own, ntp_servers: null, scope_cidr: '10.0.0.0/8' })
  t.hasStrict((await anna(`GET ${path}`)).json, { ...own, scope_cidr: null })
  t.has((await admin(`GET allocations/${id}`)).json, { has_dhcp_settings: true, other_macs: [B] })

  const patch = () => admin(`PATCH ${path}`, { lease_time: null }, { 'idempotency-key': 'once' })
  const patched = (await patch()).json
  t.hasStrict(patched, { ...own, lease_time: null })
  for (const method of ['PUT', 'PATCH', 'DELETE']) {
    const body = method === 'DELETE' ? undefined : { router: 'none' }
    const stale = { 'if-match': first.headers.get('etag') }
    t.equal((await admin(`${method} ${path}`, body, stale)).status, 412, method)
    t.equal((await anna(`${method} ${path}`, body)).status, 403, method)
  }
  await Promise.all(
    [{ lease_time: 900 }, { router: 'none' }].map(body => admin(`PATCH ${path}`, body)),
  )
  t.has((await admin(`GET ${path}`)).json, { lease_time: 900, router: 'none' }, 'neither is lost')
  t.strictSame((await patch()).json, patched, 'a repeat gets its first answer')
  for (const wrong of [
    { ranges: [] },
    { lease_time: 1 },
    { other_macs: ['wifi'] },
    { other_macs: [A] },
  ])
    t.match((await admin(`PATCH ${path}`, wrong)).json, { code: 400, error: Object.keys(wrong)[0] })

  await make('allocations', { ip: '10.1.2.6' })
  t.strictSame(await listed(anna, 'networks/net-3/dhcp/hosts', 'ip'), ['10.1.2.5'])
  t.equal((await admin(`DELETE ${path}`)).status, 204)
  t.strictSame(await listed(anna, 'networks/net-3/dhcp/hosts', 'ip'), [])
  t.notMatch((await admin(`GET allocations/${id}`)).text, /has_dhcp_settings|other_macs/)
})

t.test('the command line changes only what it is given', async t => {
  const { harness, gateway, json } = await startPlan(t)
  const check = async (line: string, text: RegExp, code = 0) => {
    const run = await ipam(line.split(' '), { IPAM_SERVER: harness.url })
    t.match({ code: run.code, text: run.out + run.err }, { code, text }, line)
  }
  await check(`allocate --ip 10.0.0.20 -H printer --mac ${A}`, /10.0.0.20/)
  await check('dhcp host printer', /has no DHCP settings.*No DHCP scope/s)
  await check('dhcp set net-1 --range 10.0.0.100-199', /DHCP is configured/)
  await check(
    `dhcp host printer --dns none --other-macs ${B}`,
    /0a,.*0b\ndns: +not sent\n.*10.0.0.0\/24/,
  )
  await check(
    'history 10.0.0.20',
    /Changed the DHCP settings and further MACs .*dns_servers: - → none/,
  )
  await check(
    'dhcp host printer --boot-file a --option mtu=1400 --no-send-hostname',
    /not sent.*1400.*not sent/s,
  )
  await check('dhcp host printer --boot-server 10.0.0.5', /server=10.0.0.5, file=a/)
  await check(
    'dhcp host printer --unset boot,send-hostname --boot-bios b --dns=',
    /0b\noptions.*\nboot: +bios=b\nAll/,
  )
  await check('dhcp host printer --unset nds', /knows no nds.* dns, .* options, /, 2)
  await check('who printer', /other macs: .*0b\ndhcp settings: .*boot bios=b/)
  await check('dhcp host printer --unset all', /has no DHCP settings.*\nmac: +\S+0a\n/)
  await check(`undo ${(await json('GET /audit?limit=1'))[0].revision} --yes`, /undone/)
  await check('dhcp hosts net-1', /10.0.0.20 +printer +\S+0b .*1400; boot bios=b/)
  await check('dhcp host printer --other-macs=', /0a\noptions/)
  lease(gateway, 1, '10.0.0.100', 'laptop')
  await check('dhcp host laptop --router none', /ipam dhcp static 10.0.0.100/, 1)
})
