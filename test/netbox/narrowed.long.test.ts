// The real pynetbox client with a narrowed token. The assertions are in narrowed.py.

import { AccessWorld } from '../http/access/access-world.js'
import { t } from '../support/tap.js'
import { pynetboxSkipReason, runPython } from './python.js'

t.test('pynetbox takes an address in its scope', { skip: pynetboxSkipReason }, async t => {
  const world = await AccessWorld.open(t, ['blue', 'red'])
  const token = await world.narrowedToken('blue', 'allocate')
  const args = [world.office.harness.url, token, world.lookUp('network', 'red')]
  t.equal(await runPython('narrowed.py', args), 'done\n')
})
