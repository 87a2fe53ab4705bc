// A renewal warns if it makes an allocation end sooner.

import type { Command, Outcome, TransactionStep } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { lease, setScope } from '../dhcp-scopes.js'
import { range } from '../range-commands.js'
import { allocate, HOUR_MS, network, renew, World } from '../world.js'

const IP = '10.0.0.5'
const DAY_MS = 24 * HOUR_MS
const held = (ttlMs: number | null) => ({ ...allocate(1, { ip: IP }, { ttlMs }), holder: 'db' })
const shared = (ttlMs: number | null) => ({ ...held(ttlMs), facts: { shared: true } })
const steps = [renew(1, HOUR_MS) as TransactionStep]
const leased = [range(1, IP, '10.0.0.9'), setScope(1, [1]), lease(1, IP, 1)]

const cases: Record<string, [commands: Command[], code?: string]> = {
  'a permanent address': [[held(null), renew(1, HOUR_MS)], 'expiry-added'],
  'an earlier expiry': [[held(DAY_MS), renew(1, HOUR_MS)], 'expiry-brought-forward'],
  'a later expiry': [[held(HOUR_MS), renew(1, DAY_MS)]],
  'the same date, a moment off': [[held(DAY_MS), renew(1, DAY_MS - 5000)]],
  'no expiry': [[held(DAY_MS), renew(1, null)]],
  'a step': [[held(null), { type: 'transaction', steps }], 'expiry-added'],
  "a holder's permanent address": [[held(null), held(HOUR_MS)], 'expiry-added'],
  "a holder's shorter lease": [[held(DAY_MS), held(HOUR_MS)], 'expiry-brought-forward'],
  "a holder's usual renewal": [[held(HOUR_MS), held(HOUR_MS)]],
  'a shared address, which keeps its expiry': [[shared(null), shared(HOUR_MS)]],
  "a DHCP client's renewal": [[...leased, lease(1, IP, 1)]],
}

function warningsOfLast(world: World, commands: readonly Command[]): unknown {
  for (const command of [network('10.0.0.0/24'), ...commands.slice(0, -1)]) world.result(command)
  const outcome: Outcome = world.run(commands.at(-1) as Command)
  return outcome.ok ? (outcome.warnings ?? []) : outcome.refusal
}

t.test('the last command warns of the new expiry', async t => {
  for (const [name, [commands, code]] of Object.entries(cases))
    for (const version of [19, 20]) {
      const world = new World(true, version)
      const warnings = warningsOfLast(world, commands)
      const until = new Date(world.timeMs + HOUR_MS).toISOString()
      const expected = version === 20 && code ? [{ code, ip: IP, until }] : []
      t.strictSame(warnings, expected, `${name}, version ${version}`)
    }
})

t.test('an undo restores the former expiry without a warning', async t => {
  const undo = { type: 'transaction', steps, undoes: 4 } as const
  t.strictSame(warningsOfLast(new World(), [held(HOUR_MS), renew(1, null), undo]), [])
})
