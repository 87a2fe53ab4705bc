// While versions are mixed, a network's new fields wait for the upgrade, in a dry run too.

import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'
import { Harness } from './harness.js'

const PATH = '/api/v1/networks'
const plain = { cidr: '10.1.0.0/24', gateway: '10.1.0.1' }

for (const version of [8, COMMAND_VERSION])
  t.test(`at command version ${version}`, async t => {
    const harness = await new Harness(await StoreGateway.openFor(t, version)).start()
    t.teardown(() => harness.server.close())
    const gated = { status: 503, json: { reason: 'version-gate' } }
    const expected = (status: number) => (version === 8 ? gated : { status })
    const dryRun = (body: object) => harness.call('POST', `${PATH}?dry_run=true`, body)
    t.has(await dryRun(plain), { status: 200 })
    t.has(await dryRun({ ...plain, gateway_name: 'router' }), expected(200))
    t.has(await dryRun({ ...plain, all_usable: true }), expected(200))
    t.has(await dryRun({ cidr: plain.cidr, gateway_name: 'router' }), { status: 400 })
    const { id } = (await harness.call('POST', PATH, plain)).json
    t.has(await harness.call('PATCH', `${PATH}/${id}`, { gateway_name: null }), { status: 200 })
    t.has(await harness.call('PATCH', `${PATH}/${id}`, { gateway_name: 'a' }), expected(200))
    const named = { cidr: '10.2.0.0/24', gateway: '10.2.0.1', gateway_name: 'b' }
    t.has(await harness.call('POST', PATH, named), expected(201))
  })
