// Walks further than episodes.long.test.ts does, and shows on the rules of earlier versions that the walk finds bugs.

import type { Test } from 'tap'
import { COMMAND_VERSION, PROMISE_VERSION } from '../../../src/ledger/index.js'
import { atFullDepth, isDeep, testSeed } from '../../support/depth.js'
import { foundSeedsOf } from '../../support/found-seeds.js'
import { t } from '../../support/tap.js'
import { walk } from './walk.js'

/** `npm run soak` walks further, with new seeds. */
const EPISODES = isDeep ? 10 : 2
/** Each test seed has episodes of its own, beyond those of episodes.long.test.ts. */
const FIRST_SEED = 1000 * testSeed

// The limit is for a busy machine.
t.setTimeout(1_200_000)

async function checkEpisodes(t: Test, seed: number, episodeCount: number): Promise<void> {
  const lines: string[] = []
  const { tally, failures } = await walk({
    seed,
    version: COMMAND_VERSION,
    isOver: ({ episodes }) => episodes >= episodeCount,
    keepsGoing: false,
    print: line => lines.push(line),
  })
  t.comment(tally.summary())
  t.ok(failures.length === 0, 'nothing is found', { found: lines.join('\n') })
}

t.test('no command breaks anything', t => checkEpisodes(t, FIRST_SEED, EPISODES))

for (const seed of foundSeedsOf('walk'))
  t.test(`seed ${seed} finds its fault no more`, t => checkEpisodes(t, seed, 1))

// These two test the walk, and not the ledger.
atFullDepth(t)?.test(
  'a bug of command version 8 is found, and shrunk to a few commands',
  async t => {
    const { failures } = await walk({
      seed: 21,
      version: 8,
      isOver: ({ episodes }) => episodes >= 2000,
      keepsGoing: false,
      print: line => t.comment(line),
    })
    t.equal(failures.length, 1)
    t.ok(failures.every(({ steps }) => steps.length <= 20))
  },
)

atFullDepth(t)?.test(
  'before promises were logged, a static device could lose its address',
  async t => {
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
  },
)
