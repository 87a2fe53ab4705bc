// A real client is told the same at a copied site as at its source, but for the shift.
import { create } from '../dns/nodes.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'
import { call } from '../system/http.js'
import { Client, type Told } from './clients.js'
import { needsLab, openLab, SERVING } from './lab.js'

const CONFIGURATION = 'also request ntp-servers, domain-search, tftp-server-name, log-servers;'

t.setTimeout(300_000)

t.test('dhclient at a site and at its copy', needsLab('dhclient'), async t => {
  const lab = await openLab(t)
  const [{ url }] = await lab.startNodes(SERVING, 1)
  const { id } = await create(url, 'networks', { cidr: '10.1.0.0/24', gateway: '10.1.0.1' })
  const range = (first: string, last: string) => create(url, 'ranges', { first, last })
  const others = await range('10.1.0.100', '10.1.0.149')
  const phones = await range('10.1.0.150', '10.1.0.199')
  const body = {
    ranges: [others.id, phones.id],
    ping_check: false,
    dns_servers: ['10.1.0.53', '192.0.2.53'],
    search: ['corp.example'],
    routes: [{ cidr: '172.16.0.0/12', via: '10.1.0.2' }],
    boot: { server: '10.1.0.5', file: 'any.img' },
    options: [
      { code: 7, type: 'ip', value: '10.1.0.7' },
      { code: 66, type: 'text', value: '10.1.0.5' },
    ],
    rules: [
      {
        name: 'phones',
        match: { mac: ['02:04:*'] },
        ranges: [phones.id],
        settings: { lease_time: 7200, ntp_servers: ['10.1.0.123'] },
      },
    ],
  }
  t.equal((await call(url, `/api/v1/networks/${id}/dhcp`, { method: 'PUT', body })).status, 200)
  const run = (line: string) => ipam(line.split(' '), { IPAM_SERVER: url })
  t.match(await run('network copy 10.1.0.0/24=10.2.0.0/24'), {
    code: 0,
    out: /DHCP is prepared and off: ipam dhcp enable 10\.2\.0\.0\/24\n$/,
  })
  t.match(await run('dhcp enable 10.2.0.0/24'), { code: 0 })

  const toldOn = async (wire: 'a' | 'b', mac: string): Promise<Partial<Told>> => {
    const running = (await Client.plug(lab, wire, mac)).dhclient(CONFIGURATION)
    const { expiry: _expiry, pid: _pid, ...told } = await running.bound()
    await running.stop()
    return told
  }
  for (const mac of ['02:00:00:00:00:01', '02:04:00:00:00:01']) {
    const atSource = await toldOn('a', mac)
    t.has(atSource, { log_servers: '10.1.0.7', tftp_server_name: '10.1.0.5' })
    const shifted = JSON.stringify(atSource).replace(/\b10([. ])1[. ]0\b/g, (_, dot) =>
      ['10', '2', '0'].join(dot),
    )
    t.strictSame(JSON.parse(JSON.stringify(await toldOn('b', mac))), JSON.parse(shifted), mac)
  }
})
