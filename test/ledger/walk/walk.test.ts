// A short walk, the same on every machine: its length is counted in episodes, not in seconds.
import t from 'tap'
import { COMMAND_VERSION, PROMISE_VERSION } from '../../../src/ledger/index.js'
import { walk } from './walk.js'

const EPISODES_MIN = 40
/** Reached only if a generator cannot get its command accepted, or refused. */
const EPISODES_MAX = 400

// The limit is for a busy machine.
t.setTimeout(600_000)

t.test('every command is accepted and refused, and none breaks anything', async t => {
  const { tally, failures } = await walk({
    seed: 21,
    version: COMMAND_VERSION,
    isOver: tally => tally.episodes >= (tally.gaps().length > 0 ? EPISODES_MAX : EPISODES_MIN),
    keepsGoing: false,
    print: line => t.comment(line),
  })
  t.comment(tally.summary())
  t.equal(failures.length, 0)
  t.same(tally.gaps(), [])
})

t.test('before promises were logged, a static device could lose its address', async t => {
  const { failures } = await walk({
    seed: 1,
    version: PROMISE_VERSION - 1,
    isOver: ({ episodes }) => episodes >= EPISODES_MAX,
    keepsGoing: false,
    print: line => t.comment(line),
  })
  const [failure] = failures
  t.match(failure?.error.message, /freed an address that a device still uses/)
  t.ok(failure?.steps.some(({ command }) => command.type === 'dhcp.promise'))
  t.ok(Number(failure?.steps.length) <= 15)
})
