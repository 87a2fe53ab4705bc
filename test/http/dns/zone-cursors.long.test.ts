// The cursor of zones that are sorted by name, while a node of release 1.5.0 may get the request for the next page.
import { writeCursor } from '../../../src/http/lists/lists.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'

const PAGE = '/api/v1/zones?sort=name&limit=1'

for (const version of [19, 20])
  t.test(`the released cursor works under command version ${version}`, async t => {
    const harness = await new Harness(await StoreGateway.openFor(t, version)).start()
    t.teardown(() => harness.server.close())
    for (const name of ['b.example', 'a.example'])
      await harness.call('POST', '/api/v1/zones', { name })
    const released = writeCursor(1)
    const { headers } = await harness.call('GET', PAGE)
    t.equal(headers.get('ipam-next-cursor') === released, version === 19)
    t.match((await harness.call('GET', `${PAGE}&cursor=${released}`)).json.zones, [
      { name: 'b.example' },
    ])
  })
