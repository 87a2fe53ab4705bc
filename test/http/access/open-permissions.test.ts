// With `auth.core: open`, a signed-in caller may do what an anonymous one may, under every command version.

import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

t.test('a reader may write before, while and after the cluster reaches version 9', async t => {
  const gateway = await openGateway(t, 8)
  const office = await startOffice(t, {}, new Harness(gateway))
  const reader = await office.token('reader')
  const permissionsNamedFor = async (cidr: string) => {
    const before = gateway.submitsAsked.length
    const { status } = await office.callWithToken(reader, 'POST', '/api/v1/networks', { cidr })
    t.equal(status, 201, cidr)
    return gateway.submitsAsked.slice(before).map(({ context }) => context.principal?.permission)
  }
  t.same(await permissionsNamedFor('10.0.0.0/24'), ['read'], 'what earlier releases can read')
  // Such a step needs version 9.
  gateway.unapplied.push({
    type: 'transaction',
    steps: [{ type: 'vrf.create', name: 'blue', description: null }],
  })
  t.same(await permissionsNamedFor('10.0.1.0/24'), ['read', 'open'], 'this node was behind')
  t.same(await permissionsNamedFor('10.0.2.0/24'), ['open'])
  const tag = await office.callWithToken(reader, 'POST', '/api/tags', { name: 'a' })
  t.equal(tag.status, 403, 'an API that always needs a token is not open')
})
