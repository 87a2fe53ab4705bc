// A short walk, the same on every machine: its length is counted in episodes, not in seconds.

import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { cases, isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { walk } from './walk.js'

const EPISODES_MIN = cases(40)
/** Reached only if a generator cannot get its command accepted, or refused. */
const EPISODES_MAX = 400

// The limit is for a busy machine.
t.setTimeout(600_000)

t.test('every command is accepted and refused, and none breaks anything', async t => {
  const lines: string[] = []
  const { tally, failures } = await walk({
    seed: 21,
    version: COMMAND_VERSION,
    isOver: tally =>
      tally.episodes >= (isDeep && tally.gaps().length > 0 ? EPISODES_MAX : EPISODES_MIN),
    keepsGoing: false,
    print: line => lines.push(line),
  })
  t.comment(tally.summary())
  t.ok(failures.length === 0, 'nothing is found', { found: lines.join('\n') })
  if (isDeep) t.same(tally.gaps(), [])
})
