// The limit on the relays that a node reports.
import { MANY_RELAYS_VERSION, RELAYS_MAX } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { reportRelays } from '../../dhcp-commands.js'
import { World } from '../../world.js'

for (const [version, max] of [
  [MANY_RELAYS_VERSION - 1, 256],
  [MANY_RELAYS_VERSION, RELAYS_MAX],
] as const)
  t.test(`command version ${version} accepts ${max} relays`, async t => {
    const world = new World(true, version)
    t.ok(world.result(reportRelays(max)))
    t.match(world.refusal(reportRelays(max + 1)), { code: 'invalid', field: 'relays' })
  })
