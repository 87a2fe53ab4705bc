// The walk: episodes of random commands, each from a seed of its own, in which every command meets every other.

import {
  ACCESS_VERSION,
  type Command,
  commandVersionOf,
  DELETION_VERSION,
  DHCP_VERSION,
  FORCED_DELETION_VERSION,
  type Outcome,
  PROMISE_VERSION,
  REFERENCE_VERSION,
  RESTORE_VERSION,
  VRF_NUMBERS_VERSION,
} from '../../../src/ledger/index.js'
import { accessTo } from '../../../src/ledger/registry.js'
import { seededRandom } from '../../support/seeded-random.js'
import { expire, GENESIS, HOUR_MS, release, START_MS } from '../world.js'
import { administration, confinedCaller } from './confined.js'
import { deleteAndUndo, forceAndUndo } from './deletion-stories.js'
import { Draw } from './draw.js'
import { checkEnd } from './end-checks.js'
import { Episode, type Step } from './episode.js'
import { type Failure, failureLines, kindOf, shrink } from './failure.js'
import { commandTypes, drawCommand } from './generators.js'
import { meetingsOf } from './meetings.js'
import { Mix, type Wish } from './mix.js'
import { referenceStory } from './reference-stories.js'
import { Tally } from './tally.js'
import { abandonedPreview } from './twin.js'
import { reassignmentStory } from './undo/reassignment-story.js'
import { nextUndoWish, undoOpening } from './undo/undo-mix.js'
import { nextVrfCommand, VRF_OPENING } from './vrfs/vrf-mix.js'

export type WalkOptions = {
  /** Of the first episode; the others follow it. */
  readonly seed: number
  readonly version: number
  /** Asked before each episode. */
  readonly isOver: (tally: Tally) => boolean
  /** Whether to go on after a failure, and report each kind of failure once. */
  readonly keepsGoing: boolean
  readonly print: (line: string) => void
}

const STEPS_MAX = 300
const CHECK_EVERY_STEPS = 16
/** One episode in so many ends with a careful and a careless command of each type, so that rare ones meet both fates. */
const ROUND_EVERY_EPISODES = 3
/** In one episode of so many, most requests depend on grants. */
const CONFINED_EVERY_EPISODES = 3
/** One episode in so many begins with the rules from before promises, and is upgraded on the way. */
const UPGRADE_EVERY_EPISODES = 5
/** The share of the other episodes that are mostly about DHCP devices. */
const DEVICES_RATE = 0.15
/** One episode in so many is restored from a real backup file. */
const FILE_EVERY_EPISODES = 20
/** One episode in so many ends with stories about referenced addresses. */
const REFERENCES_EVERY_EPISODES = 2
const REFERENCE_STORIES = 3
/** One episode in so many is about undo and restore. */
const UNDO_EVERY_EPISODES = 7
const UNDO_STEPS = 250
/** Such an episode ends with these steps about VRFs and pools. */
const VRF_STEPS = 80

export function isUndoSeed(seed: number): boolean {
  return seed % UNDO_EVERY_EPISODES === 3
}

export async function walk(options: WalkOptions): Promise<{ tally: Tally; failures: Failure[] }> {
  const { version, isOver, keepsGoing, print } = options
  const tally = new Tally()
  const failures = new Map<string, Failure>()
  for (let { seed } = options; !isOver(tally) && (keepsGoing || failures.size === 0); seed++) {
    const hasStories = version >= REFERENCE_VERSION && seed % REFERENCES_EVERY_EPISODES === 0
    const end = (episode: Episode) => checkEnd(episode, seed % FILE_EVERY_EPISODES === 0)
    const isAboutUndo = version >= RESTORE_VERSION && isUndoSeed(seed)
    const topics = { referenceStories: hasStories ? REFERENCE_STORIES : 0, isAboutUndo }
    const failure = await runEpisode(seed, version, tally, end, topics)
    tally.episodes += 1
    if (failure === null || failures.has(kindOf(failure))) continue
    const smallest = await shrink(failure)
    failures.set(kindOf(failure), smallest)
    print(`FOUND ${kindOf(failure)}`)
    for (const line of failureLines(smallest)) print(line)
    print(`again: npm run walk -- --seed ${seed} --episodes 1 --command-version ${version}\n`)
  }
  return { tally, failures: [...failures.values()] }
}

/** The database that an episode leaves, as the bytes of a file, and the timestamp of its last command. */
export type EndState = { readonly bytes: Uint8Array; readonly timeMs: number }

/** For tests that need varied states. @throws if the episode fails */
export async function endStateOf(seed: number, version: number): Promise<EndState> {
  let state: EndState | undefined
  const failure = await runEpisode(seed, version, new Tally(), async (episode, timeMs) => {
    state = { bytes: episode.finish(), timeMs }
  })
  if (state === undefined) throw failure?.error
  return state
}

async function runEpisode(
  seed: number,
  newest: number,
  tally: Tally,
  end: (episode: Episode, timeMs: number) => Promise<void>,
  { referenceStories = 0, isAboutUndo = false } = {},
): Promise<Failure | null> {
  const random = seededRandom(seed)
  // Previews have their own random numbers, so that the same seed gives the same commands without them.
  const previewRandom = seededRandom(seed + 0x5eed)
  const episode = await Episode.open()
  const steps: Step[] = []
  const outcomes: Outcome[] = []
  let timeMs = START_MS
  let awaitsUpgrade =
    !isAboutUndo && newest >= PROMISE_VERSION && seed % UPGRADE_EVERY_EPISODES === 2
  const take = (wish: Wish): void => {
    const version = awaitsUpgrade ? PROMISE_VERSION - 1 : newest
    // Static devices are answered under any version, though not with a command.
    const isUnlogged = wish.command.type === 'dhcp.promise' && version < PROMISE_VERSION
    if (!isUnlogged && commandVersionOf(wish.command, wish.principal) > version) return
    // The clocks are ahead after a restart, and the log's timestamps leap with them.
    if (wish.command.type === 'clock.set' && wish.command.how === 'standstill')
      timeMs += wish.command.byMs
    const place = { revision: steps.length + 1, timeMs, lastIds: episode.lastIds }
    const abandoned = abandonedPreview(new Draw(previewRandom, episode.reads, timeMs), version)
    const step = { ...wish, version, awaitsUpgrade, ...place, ...(abandoned && { abandoned }) }
    steps.push(step)
    const outcome = episode.take(step)
    outcomes.push(outcome)
    if (isUnlogged) return
    const events = [
      ...episode.devices.events,
      ...episode.impact.events,
      ...episode.references.events,
      ...episode.limits.events,
      ...episode.inventory.events,
      ...episode.siteNames.events,
      ...episode.vrfs.events,
      ...episode.sources.events,
      ...episode.endings,
    ]
    tally.meet(events.map(event => `${wish.command.type}: ${event}`))
    tally.count(wish.command.type, outcome)
    tally.meet(meetingsOf(episode.reads, step, outcome))
    if (episode.names.hasPublished) tally.meet([`${wish.command.type}: a name came or went`])
    if (episode.judge.wasByGrants) tally.meet([`${wish.command.type}: a change by grants`])
  }
  /** As the leader does, once every node has the newer version. */
  const upgrade = (): void => {
    awaitsUpgrade = false
    take(fromCluster(GENESIS))
  }
  /** A promise that was cut short shows only if its allocation ends, and somebody looks just before its time is over. */
  const outwaitDevices = (): void => {
    const { uses } = episode.devices
    if (uses.length === 0) return
    for (const { id } of uses) take(fromCluster(release(id)))
    take(fromCluster({ type: 'clock.move', rowsMax: 1000 }))
    take(fromCluster({ type: 'clock.settle', keep: false }))
    for (const { lastMs } of uses) {
      timeMs = Math.max(timeMs, lastMs)
      take(fromCluster(expire()))
    }
  }
  const mixUndos = async (): Promise<void> => {
    const newDraw = () => new Draw(random, episode.reads, timeMs, 0, false)
    for (const command of undoOpening(newDraw)) take(fromCluster(command))
    for (let left = UNDO_STEPS; left > 0; left--) {
      timeMs += random() < 0.02 ? 25 * HOUR_MS : 1000
      take(await nextUndoWish(newDraw()))
      if (left % (4 * CHECK_EVERY_STEPS) === 0) episode.checkAddresses()
    }
    if (newest < VRF_NUMBERS_VERSION) return
    for (const command of VRF_OPENING) take(fromCluster(command))
    for (let left = VRF_STEPS; left > 0; left--) take(fromCluster(await nextVrfCommand(newDraw())))
    for await (const command of reassignmentStory(newDraw)) take(fromCluster(command))
  }
  try {
    take(fromCluster(GENESIS))
    if (isAboutUndo) {
      await mixUndos()
      await end(episode, timeMs)
      return null
    }
    const setUp = new Draw(random, episode.reads, timeMs)
    const hasDevices = newest >= DHCP_VERSION && (awaitsUpgrade || setUp.chance(DEVICES_RATE))
    const mix = new Mix(setUp, commandTypes, hasDevices)
    const hasMembers = newest >= ACCESS_VERSION && seed % CONFINED_EVERY_EPISODES === 1
    const ipv6Rate = hasDevices ? 0 : setUp.oneOf(0, 0, 0.2, 1)
    const newDraw = (isCareless?: boolean) => {
      const nowMs = timeMs + (episode.ledger.cluster()?.time?.addedMs ?? 0)
      return new Draw(random, episode.reads, nowMs, ipv6Rate, isCareless)
    }
    for (let left = setUp.integer(STEPS_MAX / 4, STEPS_MAX); left > 0; left--) {
      if (awaitsUpgrade && steps.length > STEPS_MAX / 8 && setUp.chance(0.04)) upgrade()
      const hasTimePassed = setUp.chance(0.06)
      timeMs += hasTimePassed ? setUp.oneOf(1, 1, 2, 25) * HOUR_MS : 1000
      const order = hasMembers ? administration(newDraw()) : null
      if (order !== null) take(fromCluster(order))
      const wish = mix.next(newDraw(), hasTimePassed)
      const isTheirs = hasMembers && accessTo(wish.command.type) !== 'role' && setUp.chance(0.7)
      const asked = { ...wish, ...(isTheirs && confinedCaller(newDraw())) }
      take(asked)
      if ('holder' in wish.command && setUp.chance(0.3)) take(asked)
      if (left % CHECK_EVERY_STEPS !== 0) continue
      episode.checkAddresses()
      tally.meet(episode.labels.events.map(event => `list: ${event}`))
    }
    if (awaitsUpgrade) upgrade()
    const apply = (command: Command): Outcome | undefined => {
      take(fromCluster(command))
      return outcomes.at(-1)
    }
    if (newest >= FORCED_DELETION_VERSION)
      forceAndUndo(
        () => newDraw(false),
        apply,
        episode.devices.uses.map(({ id }) => id),
      )
    if (hasDevices) outwaitDevices()
    for (const type of seed % ROUND_EVERY_EPISODES === 0 ? commandTypes : []) {
      for (const isCareless of [false, true]) {
        const draw = newDraw(isCareless)
        take(mix.wishFor(draw, drawCommand(draw, type), 0.85))
      }
    }
    for (let left = referenceStories; left > 0; left--) {
      for (const command of referenceStory(() => newDraw(false))) take(fromCluster(command))
      episode.checkAddresses()
    }
    if (newest >= DELETION_VERSION) {
      deleteAndUndo(newDraw(false), apply)
      episode.checkAddresses()
    }
    await end(episode, timeMs)
    return null
  } catch (error) {
    return { error: error as Error, steps, outcomes }
  } finally {
    episode.close()
  }
}

function fromCluster(command: Command): Wish {
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  return { command, origin, principal: null, idempotency: null }
}
