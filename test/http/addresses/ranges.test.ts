// Ranges with a given first and last address, reserved CIDRs and link-local gateways, over HTTP and the CLI.
import type { Test } from 'tap'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

async function start(t: Test) {
  const { harness } = await startImportServer(t)
  const runCli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  await runCli('network add 10.0.0.0/24')
  return { harness, runCli }
}

t.test('a range is allocated from its first address to its last', async t => {
  const { harness, runCli } = await start(t)
  const allocate = (body: object) =>
    harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', ...body })
  const range = { ip: '10.0.0.1', end_ip: '10.0.0.9' }
  t.match(await allocate(range), { status: 201, json: range })
  t.equal((await allocate({ ip: '10.0.0.9', end_ip: '10.0.0.12' })).status, 409)
  for (const wrong of [{}, { ip: '10.0.0.30' }, { ip: '::1' }])
    t.match(await allocate({ end_ip: '10.0.0.20', ...wrong }), { status: 400, text: /end_ip/ })
  t.match(await runCli('allocate -n net-1 --ip 10.0.0.10-20'), {
    out: /^10.0.0.10-10.0.0.20 alloc/,
  })
  t.match(await runCli('allocate -n net-1 --ip 10.0.0.21-10.0.0.22'), { code: 0 })
  t.match((await allocate({})).json, { ip: '10.0.0.23' })
})

t.test('a reserved CIDR is not allocated until the reservation is cancelled', async t => {
  const { runCli } = await start(t)
  t.match(await runCli('reservation add 10.0.0.0/28 --reason routers'), {
    out: /as reservation-1\./,
  })
  t.match(await runCli('reservation add 10.0.0.16'), { out: /^10.0.0.16 reserved/ })
  t.match(await runCli('reservation add 2001:db8::/48'), { out: /no network contains it yet/ })
  t.match(await runCli('allocate -n net-1'), { out: /^10.0.0.17 / })
  t.match(await runCli('reservation add 10.0.0.16/28'), { code: 1, err: /10.0.0.17/ })
  t.match(await runCli('reservation list'), { out: /10.0.0.0\/28 .*routers/ })
  t.match(await runCli('reservation cancel 1'), { code: 1, err: /looks like reservation-1/ })
  t.match(await runCli('reservation cancel reservation-1'), { code: 0 })
  t.match(await runCli('allocate -n net-1'), { out: /^10.0.0.1 / })
})

t.test('the command line lists reservations beyond the first page', async t => {
  const { harness, runCli } = await start(t)
  await runCli('network add 10.1.0.0/16')
  for (let octet = 0; octet < 5; octet++) {
    const steps = Array.from({ length: 250 }, (_, n) => ({
      reserve: { network_id: 'net-2', ip: `10.1.${octet}.${n + 1}` },
    }))
    await harness.call('POST', '/api/v1/allocations/bulk', { steps })
  }
  t.equal(JSON.parse((await runCli('reservation list -o json')).out).length, 1250)
})

t.test(
  'fe80::1 can be the gateway of any IPv6 network, and takes none of its addresses',
  async t => {
    const { harness, runCli } = await start(t)
    const gateway = 'fe80::1'
    const setGateway = (id: string) => harness.call('PATCH', `/api/v1/networks/${id}`, { gateway })
    t.equal((await setGateway('net-1')).status, 409, 'but not of an IPv4 network')
    await runCli('network add 2001:db8::/63')
    t.match(await setGateway('net-2'), { status: 200, json: { gateway } })
    t.match(await runCli('network stats net-2'), { out: /allocated_ips: +0\n/ })
    await harness.call('POST', '/api/v1/networks/net-2/split', { prefix_length: 64 })
    t.match((await harness.call('GET', '/api/v1/networks')).json, [{}, { gateway }, { gateway }])
    const merged = await harness.call('POST', '/api/v1/networks/net-2/merge', { with: ['net-3'] })
    t.match(merged.json, { cidr: '2001:db8::/63', gateway })
    const resized = await harness.call('POST', '/api/v1/networks/net-2/resize', { cidr: '::/0' })
    t.match(resized, { status: 400, text: /fe80::1/ }, 'the network cannot grow to contain it')
  },
)
