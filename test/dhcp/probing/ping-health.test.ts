// When the silence of a pinged address counts.

import { PingHealth } from '../../../src/dhcp/probing/ping-health.js'
import { t } from '../../support/tap.js'

const [NOBODY, ITSELF, ROUTER] = [new Set<string>(), new Set(['127.0.0.1']), new Set(['10.0.0.1'])]

t.test('a node that stops hearing itself is deaf at the second run', async t => {
  const hearing = new PingHealth()
  const runs = [ITSELF, NOBODY, NOBODY, ITSELF].map(answered => [
    hearing.noteRun(answered, 0),
    hearing.isDeaf,
  ])
  t.same(runs, [
    [true, false],
    [false, false],
    [false, true],
    [true, false],
  ])
})

t.test('for one that never hears itself, any answer is proof for a while', async t => {
  const hearing = new PingHealth()
  t.same([hearing.noteRun(NOBODY, 0), hearing.isDeaf], [false, true])
  t.same([hearing.noteRun(ROUTER, 0), hearing.isDeaf], [true, false])
  t.ok(hearing.witnesses.includes('10.0.0.1'))
  t.same([hearing.noteRun(NOBODY, 60_000), hearing.noteRun(NOBODY, 3_600_000)], [true, false])
})
