// Finding the client's address from X-Forwarded-For, which is believed only from trusted proxies.

import { TrustedProxies } from '../../../src/http/access/trusted-proxies.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { PASSWORD, startOffice } from '../subnet/office.js'

const proxies = new TrustedProxies(['10.0.0.5', '10.1.0.0/24', '2001:db8::/64', '127.0.0.1'])

for (const [peer, forwarded, client, why] of [
  ['192.0.2.9', '198.51.100.1', '192.0.2.9', 'an untrusted peer is not believed'],
  ['10.0.0.5', '198.51.100.1', '198.51.100.1', 'a trusted proxy names its client'],
  [
    '10.0.0.5',
    '203.0.113.7, 198.51.100.1',
    '198.51.100.1',
    'earlier entries could be forged by the client',
  ],
  ['10.0.0.5', '198.51.100.1, 10.1.0.77', '198.51.100.1', 'through two trusted proxies'],
  ['10.0.0.5', '198.51.100.1, 10.2.0.1', '10.2.0.1', 'the second one is not trusted'],
  ['10.0.0.5', '10.1.0.1, 10.1.0.2', '10.1.0.1', 'only proxies: the farthest of them'],
  ['10.0.0.5', '198.51.100.1:4711', '198.51.100.1', 'with a port'],
  ['10.0.0.5', '[2001:db8:1::1]:4711', '2001:db8:1::1', 'IPv6 with a port'],
  ['2001:db8::5', '2001:db8:1::1', '2001:db8:1::1', 'IPv6'],
  ['10.0.0.5', 'unknown', '10.0.0.5', 'an entry that is not an address ends the list'],
  ['10.0.0.5', '198.51.100.1, nonsense, 10.1.0.2', '10.1.0.2', 'also if it is in the middle'],
  ['10.0.0.5', '', '10.0.0.5', 'an empty header'],
  ['fe80::1%eth0', '198.51.100.1', 'fe80::1%eth0', 'a link-local peer'],
] as const)
  t.test(`${peer}, X-Forwarded-For: ${forwarded}: ${why}`, async t => {
    t.equal(proxies.clientBehind(peer, forwarded), client)
  })

t.test('history records the forwarded address only if the proxy is trusted', async t => {
  for (const [trustedProxies, clientAddress] of [
    [['127.0.0.1'], '198.51.100.1'],
    [[], '127.0.0.1'],
  ] as const) {
    const office = await startOffice(t, { trustedProxies })
    const token = await office.token('admin')
    const headers = { 'x-forwarded-for': '203.0.113.7, 198.51.100.1' }
    await office.callWithToken(token, 'POST', '/api/tags', { name: 'a' }, headers)
    // `submitsAsked` lists the commands submitted to the gateway, newest last.
    const { context } = office.harness.gateway.submitsAsked.at(-1) ?? {}
    t.equal(context?.origin.clientAddress, clientAddress)
  }
})

t.test('failed logins lock out the client address, not the proxy', async t => {
  const office = await startOffice(t, { trustedProxies: ['127.0.0.1'] })
  const from = (address: string) => ({ 'x-forwarded-for': address })
  for (let n = 0; n < 5; n++) await office.login('admin', 'wrong', from('198.51.100.1'))
  t.equal((await office.login('admin', PASSWORD, from('198.51.100.1'))).status, 429)
  t.equal((await office.login('admin', PASSWORD, from('198.51.100.2'))).status, 200)
})

t.test('a forwarded IPv4-mapped address is recorded as plain IPv4', async t => {
  const office = await startOffice(t, { trustedProxies: ['127.0.0.1'] })
  const token = await office.token('admin')
  const headers = { 'x-forwarded-for': '::ffff:198.51.100.1' }
  await office.callWithToken(token, 'POST', '/api/tags', { name: 'a' }, headers)
  const { context } = office.harness.gateway.submitsAsked.at(-1) ?? {}
  t.equal(context?.origin.clientAddress, '198.51.100.1')
})

t.test('a request forwarded by a proxy on this machine does not count as local', async t => {
  const harness = await new Harness(await openGateway(t)).start({ trustedProxies: ['127.0.0.1'] })
  t.teardown(() => harness.server.close())
  const path = '/api/v1/cluster/nodes/2'
  const answer = await harness.call('DELETE', path, undefined, {
    'x-forwarded-for': '198.51.100.1',
  })
  t.equal(answer.status, 401, 'only local clients may change members without a login')
  t.not((await harness.call('DELETE', path)).status, 401)
})
