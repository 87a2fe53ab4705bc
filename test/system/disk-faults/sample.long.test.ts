// The disk faults that once lost data. The release tier adds a seeded sample, and `npm run disk-faults` runs more.

import { isDeep } from '../../support/depth.js'
import { foundSeedsOf } from '../../support/found-seeds.js'
import { ipamProgram } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { canFailCalls, type Fault } from './faulty-disk.js'
import { describeFault, Judge } from './judge.js'
import { type ScenarioName, scenarios } from './scenarios.js'

type Case = readonly [ScenarioName, Fault]

/** One fault of a running node, and one of each command that needs only a single node. */
const always: readonly Case[] = [
  ['work', { call: 'write', area: 'state', nth: 1, lasts: 'once', error: 'ENOSPC' }],
  ['restore', { call: 'open', area: 'state', nth: 9, lasts: 'from then on', error: 'EIO' }],
  [
    'init of an unused node',
    { call: 'rename', area: 'other', nth: 3, lasts: 'once', error: 'EIO' },
  ],
]
const atFullDepthOnly: readonly Case[] = [
  ['work', { call: 'write', area: 'state', nth: 70, lasts: 'once', error: 'ENOSPC' }],
  ['recover', { call: 'write', area: 'state', nth: 60, lasts: 'from then on', error: 'ENOSPC' }],
  [
    'snapshot, received',
    { call: 'rename', area: 'other', nth: 2, lasts: 'from then on', error: 'EIO' },
  ],
  ['snapshot, sent', { call: 'write', area: 'state', nth: 1, lasts: 'from then on', error: 'EIO' }],
]

t.test(
  'no acknowledged write is lost',
  { skip: !canFailCalls && 'needs Linux and cc' },
  async t => {
    const judge = new Judge(ipamProgram())
    t.teardown(() => judge.close())
    for (const [scenario, fault] of isDeep ? [...always, ...atFullDepthOnly] : always) {
      const verdict = await judge.run(scenario, fault)
      t.equal(verdict.wrong, null, `${scenario}: ${describeFault(verdict)}`)
      t.not(verdict.failedCall, null, 'the fault was reached')
    }
    const names = Object.keys(scenarios) as ScenarioName[]
    for (const seed of foundSeedsOf('disk-faults')) {
      const scenario = names[seed % names.length] as ScenarioName
      const verdict = await judge.runSeed(scenario, seed)
      t.equal(verdict.wrong, null, `${scenario}, seed ${seed}: ${describeFault(verdict)}`)
    }
  },
)
