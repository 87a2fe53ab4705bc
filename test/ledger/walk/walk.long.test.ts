// Walks for two minutes from a new seed, and shows on the rules of earlier versions that the walk finds bugs.

import { COMMAND_VERSION, PROMISE_VERSION } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { walk } from './walk.js'

const WALK_MS = 120_000

t.setTimeout(10 * WALK_MS)

t.test('no command breaks anything', async t => {
  const endMs = performance.now() + WALK_MS
  const lines: string[] = []
  const { tally, failures } = await walk({
    seed: Math.floor(Math.random() * 1e9),
    version: COMMAND_VERSION,
    isOver: () => performance.now() >= endMs,
    keepsGoing: false,
    print: line => lines.push(line),
  })
  t.comment(tally.summary())
  t.ok(failures.length === 0, 'nothing is found', { found: lines.join('\n') })
})

t.test('a bug of command version 8 is found, and shrunk to a few commands', async t => {
  const { failures } = await walk({
    seed: 21,
    version: 8,
    isOver: ({ episodes }) => episodes >= 2000,
    keepsGoing: false,
    print: line => t.comment(line),
  })
  t.equal(failures.length, 1)
  t.ok(failures.every(({ steps }) => steps.length <= 20))
})

t.test('before promises were logged, a static device could lose its address', async t => {
  const { failures } = await walk({
    seed: 1,
    version: PROMISE_VERSION - 1,
    isOver: ({ episodes }) => episodes >= 400,
    keepsGoing: false,
    print: line => t.comment(line),
  })
  const [failure] = failures
  t.match(failure?.error.message, /freed an address that a device still uses/)
  t.ok(failure?.steps.some(({ command }) => command.type === 'dhcp.promise'))
  t.ok(Number(failure?.steps.length) <= 15)
})
