// Runs alone: its clients saturate three nodes, and a request that times out fails the test.
// Blocks the main threads of a three-node cluster under load, and checks the clients' history. IPAM_TEST_SEED chooses the
// victims and the lengths of the stalls.
import { setTimeout as sleep } from 'node:timers/promises'
import { testSeed } from '../support/depth.js'
import { foundSeedsOf } from '../support/found-seeds.js'
import type { Daemon } from '../support/processes.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'
import { leaderAmong, logOf, startCluster } from './cluster-of-three.js'
import { allocateUnderFaults } from './kill-workloads/allocations.js'
import { blockMainThread, releaseMainThread, withThreadFaults } from './thread-faults.js'

type Range = { readonly min: number; readonly max: number }

const STALLS = 6
const BETWEEN_STALLS_MS: Range = { min: 200, max: 2_000 }
const SHORT_MS: Range = { min: 1_000, max: 2_000 }
/** A leader hands over after 3 s, so some of these end during the hand-over. */
const LONG_MS: Range = { min: 3_000, max: 4_500 }
const KILL_SHARE = 0.15

// The runner stops a file that hangs.
t.setTimeout(0)

for (const seed of [testSeed, ...foundSeedsOf('stall')])
  t.test(`main threads stall under load (seed ${seed})`, async t => {
    const cluster = await startCluster(t, withThreadFaults)
    const { daemons } = cluster
    const random = seededRandom(seed)
    await allocateUnderFaults(t, cluster, seed, async () => {
      for (let count = 0; count < STALLS; count++) t.comment(await stallOnce(daemons, random))
    })
    const handOvers = daemons.flatMap(
      daemon => logOf(daemon).match(/because the main thread is stalled/g) ?? [],
    )
    t.comment(`hand-overs ${handOvers.length}`)
  })

/** @returns a description of what it did */
async function stallOnce(daemons: readonly Daemon[], random: () => number): Promise<string> {
  const draw = ({ min, max }: Range): number => Math.round(min + random() * (max - min))
  await sleep(draw(BETWEEN_STALLS_MS))
  const leader = await leaderAmong(daemons)
  const victims = chooseVictims(daemons, leader, random)
  const range = random() < 0.5 ? SHORT_MS : LONG_MS
  // A node that dies in a stall has acknowledged entries that it has never applied.
  const isKilled = random() < KILL_SHARE && victims.length === 1
  const stalls = victims.map(async victim => {
    const stallMs = draw(range)
    await blockMainThread(victim)
    await sleep(stallMs)
    if (isKilled) await victim.end('SIGKILL')
    releaseMainThread(victim)
    if (isKilled) victim.start()
    return `${victim === leader ? 'the leader' : 'a follower'} for ${stallMs} ms`
  })
  const descriptions = await Promise.all(stalls)
  await Promise.all(daemons.map(daemon => daemon.ready()))
  return `stalled ${descriptions.join(', ')}${isKilled ? ', and killed it' : ''}`
}

function chooseVictims(
  daemons: readonly Daemon[],
  leader: Daemon,
  random: () => number,
): readonly Daemon[] {
  const followers = daemons.filter(daemon => daemon !== leader)
  const follower = followers[Math.floor(random() * followers.length)] as Daemon
  const roll = random()
  if (roll < 0.5) return [leader]
  if (roll < 0.65) return [follower]
  return roll < 0.8 ? [leader, follower] : daemons
}
