// One change of a zone can withhold only so many of the names that members have chosen.
import type { Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { Caller, grant, MIA, worldOfMembers } from '../granted.js'
import { allocate, network } from '../world.js'
import { editZone, zone } from '../zone-commands.js'

const CORP = 'corp.example'

t.test('a change of a zone that would withhold too many names can be made in parts', async t => {
  const world = worldOfMembers()
  const halves = ['10.4.0.0/21', '10.4.8.0/21']
  world.result(zone(CORP, { networks: ['192.0.2.0/24'] }))
  world.result(grant(MIA, 'allocate', '10.4.0.0/20'))
  const mia = new Caller(world, MIA)
  for (const cidr of halves) {
    const { id } = world.network(network(cidr))
    // A member may publish no name that begins with `wpad`.
    for (let n = 0; n < 1100; n++)
      mia.run(allocate(id, { count: 1 }, { hostname: `wpad.lab-${id}-${n}.${CORP}` }))
  }
  const covering = (networks: string[]): Command => editZone(CORP, { networks })
  t.match(world.refusal(covering(halves)), { code: 'invalid', reason: /in smaller parts/ })
  t.doesNotThrow(() => world.result(covering(halves.slice(0, 1))))
  t.doesNotThrow(() => world.result(covering(halves)))
})
