// What counts as local: a request from this machine that no proxy has passed on.

import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'

const proxied = [
  { 'x-forwarded-for': '198.51.100.1' },
  { 'x-forwarded-for': '127.0.0.1, 198.51.100.1' },
  { 'x-forwarded-for': '198.51.100.1, 127.0.0.1' },
  { 'x-forwarded-for': '' },
  { 'x-forwarded-proto': 'https' },
  { 'x-forwarded-host': 'ipam' },
  { 'x-real-ip': '198.51.100.1' },
  { forwarded: 'for=198.51.100.1' },
  { via: '1.1 squid' },
] as readonly Record<string, string>[]

for (const trustedProxies of [[], ['127.0.0.1']])
  for (const isOpenOnlyLocally of [false, true])
    t.test(`trusted: [${trustedProxies}], open only locally: ${isOpenOnlyLocally}`, async t => {
      const harness = await new Harness(await openGateway(t)).start({
        trustedProxies,
        isOpenOnlyLocally,
      })
      t.teardown(() => harness.server.close())
      const get = (path: string, headers = {}) => harness.call('GET', path, undefined, headers)
      t.equal((await get('/api/v1/networks')).status, 200)
      t.has((await get('/api/v1/session')).json, { open: true, local_only: true })
      const fromHere = { 'x-forwarded-for': '127.0.0.1' }
      t.equal((await get('/api/v1/networks', fromHere)).status, 200)
      t.equal((await get('/api/v1/webhooks', fromHere)).status, 401)
      for (const headers of proxied) {
        const row = JSON.stringify(headers)
        t.equal((await get('/api/v1/backup', headers)).status, 401, row)
        t.equal((await get('/api/v1/webhooks', headers)).status, 401, row)
        const { status, json } = await get('/api/v1/networks', headers)
        t.equal(status, isOpenOnlyLocally ? 401 : 200, row)
        if (isOpenOnlyLocally)
          t.match(JSON.stringify(json), /through a proxy.*auth\.core: open/, row)
        t.notMatch(JSON.stringify((await get('/api/v1/backup', headers)).json), /auth\.core/, row)
        const session = { open: !isOpenOnlyLocally, local_only: false }
        t.has((await get('/api/v1/session', headers)).json, session, row)
      }
    })
