// With `auth.core: open`, a signed-in caller may do what an anonymous one may.

import { t } from '../../support/tap.js'
import { startOffice } from '../subnet/office.js'

t.test('a reader may write, but only in an API that needs no token', async t => {
  const office = await startOffice(t)
  const reader = await office.token('reader')
  const body = { cidr: '10.0.0.0/24' }
  t.equal((await office.callWithToken(reader, 'POST', '/api/v1/networks', body)).status, 201)
  t.equal((await office.callWithToken(reader, 'POST', '/api/tags', { name: 'a' })).status, 403)
})
