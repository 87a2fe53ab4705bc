// `ipam check` on holders and their index.

import type { Command } from '../../../src/ledger/index.js'
import { checkState } from '../../../src/store/index.js'
import { allocate, childNetwork, GENESIS, network } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { assertDamageFound, dataDirectoryAfter } from './damaged-state.js'

const commands = [
  GENESIS,
  network('10.0.0.0/24'),
  ...['a', 'b'].flatMap(holder => [allocate(1), childNetwork(1, 28)].map(c => ({ ...c, holder }))),
] as Command[]

const damages = [
  ["DELETE FROM holders WHERE name = 'a'", 'holders', /a of allocation 1 is missing/],
  ['UPDATE holders SET place_id = 9', 'holders', /not so in the rows/],
  ['UPDATE holders SET revision = 99', 'holders', /beyond the applied index/],
  [`UPDATE claims SET holders = '["a"]'`, 'holders', /a of allocation . is twice/],
  [`UPDATE networks SET holders = '["a"]'`, 'holders', /a has two children of network 1/],
  [`UPDATE claims SET holders = '[1'`, 'columns', /not a list of names/],
] as const

t.test('an index that disagrees with the rows is found, and a name twice in one place', async t => {
  const directory = await dataDirectoryAfter(t, commands)
  t.same(checkState(directory).findings, [])
  for (const [sql, area, message] of damages)
    assertDamageFound(t, directory, { sql, area, message })
})
