// The rules and the walk's judge agree on who may lease an address that a scan found. Chance seldom draws these cases.

import { COMMAND_VERSION, type Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { client, lease, serve } from '../dhcp-commands.js'
import { GENESIS, network, START_MS } from '../world.js'
import { watchDiscovered } from './discovered-check.js'
import { Episode, type Step } from './episode.js'

const IP = '10.0.0.10'

/** An episode in which a scan has found `mac` at an address that DHCP serves, and what makes its next step. */
async function scanned(mac: string | null) {
  const episode = await Episode.open()
  t.teardown(() => episode.close())
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const common = { origin, principal: null, idempotency: null, timeMs: START_MS }
  let revision = 0
  const stepOf = (command: Command): Step => {
    revision += 1
    return { ...common, version: COMMAND_VERSION, command, revision, lastIds: episode.lastIds }
  }
  const sightings = [{ ip: IP, mac, source: 'neighbor' }] as const
  const commands: Command[] = [
    GENESIS,
    network('10.0.0.0/24'),
    {
      type: 'range.create',
      networkId: 1,
      vrf: 'default',
      outside: false,
      first: IP,
      last: IP,
      details: {},
    },
    serve(1, { rangeIds: [1] }),
    { type: 'sightings.record', vrf: 'default', sightings, scanned: [] },
  ]
  for (const command of commands)
    if (!episode.take(stepOf(command)).ok) throw new Error(`${command.type} was refused`)
  return { episode, stepOf }
}

for (const { name, mac, rightful, stranger } of [
  {
    name: 'without a MAC, it goes only to a client that uses it',
    mac: null,
    rightful: lease(1, IP, { isOwn: true }),
    stranger: lease(2, IP),
  },
  {
    name: 'with a MAC, it goes only to that client',
    mac: client(1).mac,
    rightful: lease(1, IP),
    stranger: lease(2, IP, { isOwn: true }),
  },
])
  t.test(name, async t => {
    const { episode, stepOf } = await scanned(mac)
    t.notOk(episode.take(stepOf(stranger)).ok)
    const step = stepOf(rightful)
    const judgeStranger = watchDiscovered(episode.reads, { ...step, command: stranger })
    const outcome = episode.take(step)
    t.ok(outcome.ok)
    t.throws(() => judgeStranger(outcome), /seen in use/, 'had the stranger got it')
  })
