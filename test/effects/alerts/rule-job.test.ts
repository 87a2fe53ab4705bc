// The leader's check of notification rules, on virtual time. It proposes a `rules.review` command only when a region or
// country crosses a rule's utilization threshold (in hundredths of a percent), in either direction. A "crossing" names
// the rule and that region or country.
import type { Test } from 'tap'
import { RuleJob } from '../../../src/effects/index.js'
import { GatewayError } from '../../../src/gateway/index.js'
import {
  type Command,
  type Country,
  type Crossing,
  isThresholdReached,
  type Network,
  type NotificationRule,
  ruleAppliesTo,
} from '../../../src/ledger/index.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

const EVERY_MS = 5_000
const [CANADA, BRAZIL] = [2, 3]

/** The rule job with a fake ledger. A region is a network 10.X.Y.0/24, and belongs to the country that owns its X. */
class RuleWorld {
  readonly clock = new SimClock()
  readonly rules: NotificationRule[] = []
  /** The thresholds that are currently crossed and have been notified. */
  readonly notified: Crossing[] = []
  /** By region id: the region's X, and how many of its addresses are allocated. */
  readonly allocated = new Map<number, { readonly x: number; readonly count: number }>()
  readonly proposed: Crossing[][] = []
  readonly warnings: string[] = []
  isLeader = true
  effectsOff = false
  failure: Error | null = null
  users = new Set([1])
  /** The applied log index. Raising it tells the job that something has changed. */
  index = 1
  regionsRead = 0

  constructor(t: Test) {
    const job = new RuleJob(
      { everyMs: EVERY_MS },
      {
        gateway: { submit: async command => this.#submit(command) },
        isLeader: () => this.isLeader,
        effectsOff: () => this.effectsOff,
        appliedIndex: () => this.index,
        hasUser: id => this.users.has(id),
        reads: {
          personal: {
            activeRules: ({ afterId, limit }) =>
              this.rules.filter(({ id, isActive }) => isActive && id > afterId).slice(0, limit),
            crossingsOf: ruleId => this.notified.filter(crossing => crossing.ruleId === ruleId),
          },
          regions: {
            countries: () => [country(CANADA, 32, 47), country(BRAZIL, 48, 63)],
            regions: () => [...this.allocated.keys()].map(id => ({ id }) as Network),
            regionFigures: id => {
              this.regionsRead += 1
              const region = this.allocated.get(id)
              return region === undefined ? null : { allocated: region.count }
            },
            regionTotals: () => this.#totals(),
          },
        },
        clock: this.clock.node(),
        log: { warn: (_, message) => void this.warnings.push(message) },
      },
    )
    t.teardown(() => job.close())
  }

  setRegion(id: number, count: number, x = 32): void {
    this.allocated.set(id, { x, count })
    this.index += 1
  }

  addRule(overrides: Partial<NotificationRule> = {}): void {
    this.rules.push({
      ...{ id: this.rules.length + 1, userId: 1, name: 'r', threshold: 8000, resourceType: null },
      ...{ resourceIds: [], channels: ['in_app'], severity: 'warning', isActive: true },
      ...{ lastTriggeredMs: null, createdMs: 0, updatedMs: 0, revision: 1 },
      ...overrides,
    })
    this.index += 1
  }

  runChecks(times = 1): Promise<void> {
    return this.clock.run(times * (EVERY_MS + 500))
  }

  /** Each proposed crossing as "ruleId resourceType resourceId". */
  get proposals(): readonly string[] {
    return this.proposed
      .flat()
      .map(({ ruleId, resourceType, resourceId }) => [ruleId, resourceType, resourceId].join(' '))
  }

  /** The number of regions and of allocated addresses, indexed by X. */
  #totals() {
    const [regions, allocated] = [Array(256).fill(0), Array(256).fill(0)]
    for (const { x, count } of this.allocated.values()) {
      regions[x] += 1
      allocated[x] += count
    }
    return { regions, allocated }
  }

  #utilization({ resourceType, resourceId }: Crossing): number | null {
    if (resourceType === 'region') {
      const region = this.allocated.get(resourceId)
      return region === undefined ? null : Math.floor((10_000 * region.count) / 254)
    }
    const [first, last] = resourceId === CANADA ? [32, 47] : [48, 63]
    const regions = [...this.allocated.values()].filter(({ x }) => x >= first && x <= last)
    const count = regions.reduce((sum, region) => sum + region.count, 0)
    return regions.length === 0 ? 0 : Math.floor((10_000 * count) / (254 * regions.length))
  }

  #submit(command: Command) {
    if (this.failure !== null) throw this.failure
    if (command.type !== 'rules.review') throw new Error(command.type)
    this.proposed.push([...command.crossings])
    this.index += 1
    for (const crossing of command.crossings) this.#review(crossing)
    const result = { type: 'slice', rows: 1, more: false } as const
    return { ok: true, revision: this.index, originalRevision: this.index, result } as const
  }

  #review(crossing: Crossing): void {
    const { ruleId, resourceType, resourceId } = crossing
    const rule = this.rules.find(({ id }) => id === ruleId)
    const utilization = this.#utilization(crossing)
    const isCleared =
      rule === undefined ||
      utilization === null ||
      !ruleAppliesTo(rule, resourceType, resourceId) ||
      !isThresholdReached(rule, utilization)
    const at = this.notified.findIndex(each => JSON.stringify(each) === JSON.stringify(crossing))
    if (isCleared && at >= 0) this.notified.splice(at, 1)
    if (!isCleared && at < 0) this.notified.push(crossing)
  }
}

function country(id: number, xFirst: number, xLast: number): Country {
  const [code, name, continent] = ['XX', 'x', 'y']
  return { id, code, name, continent, xFirst, xLast, createdMs: 0, updatedMs: 0, revision: 0 }
}

t.test(
  'a region is proposed once when it reaches a threshold, and again when it drops below',
  async t => {
    const world = new RuleWorld(t)
    world.addRule({ resourceType: 'region' })
    world.setRegion(10, 203)
    await world.runChecks()
    t.strictSame(world.proposals, [], '79.9 % is below the threshold of 80 %')
    world.setRegion(10, 204)
    await world.runChecks(5)
    t.strictSame(world.proposals, ['1 region 10'])
    world.setRegion(10, 100)
    await world.runChecks(3)
    t.strictSame(
      world.proposals,
      ['1 region 10', '1 region 10'],
      'the second proposal clears the crossing',
    )
    t.strictSame(world.notified, [])
    world.setRegion(10, 254)
    await world.runChecks(3)
    t.equal(world.proposals.length, 3)
    t.strictSame(world.warnings, [])
  },
)

t.test('a country is as full as all its regions together', async t => {
  const world = new RuleWorld(t)
  world.addRule({ resourceType: 'country', threshold: 5000 })
  world.setRegion(10, 254, 32)
  world.setRegion(11, 0, 47)
  world.setRegion(12, 126, 48)
  await world.runChecks()
  t.strictSame(world.proposals, [`1 country ${CANADA}`])
  t.equal(world.regionsRead, 0, 'computed from totals, without reading regions')
})

t.test(
  'a rule watches the resources it names, or all regions and countries if it names none',
  async t => {
    const world = new RuleWorld(t)
    for (const id of [10, 11, 12]) world.setRegion(id, 254)
    world.addRule({ resourceType: 'region', resourceIds: [11, 999] })
    await world.runChecks()
    t.strictSame(world.proposals, ['1 region 11'])
    t.equal(world.regionsRead, 2, 'and no other is read')
    world.addRule()
    await world.runChecks(2)
    t.strictSame(world.proposals.slice(1).sort(), [
      '2 country 2',
      '2 region 10',
      '2 region 11',
      '2 region 12',
    ])
  },
)

t.test('a crossing is cleared when its resource is deleted or no longer watched', async t => {
  const world = new RuleWorld(t)
  world.setRegion(10, 254)
  world.setRegion(11, 254)
  world.addRule({ resourceType: 'region' })
  await world.runChecks()
  t.equal(world.notified.length, 2)
  world.allocated.delete(10)
  world.index += 1
  await world.runChecks(2)
  t.match(world.notified, [{ resourceId: 11 }])
  const [rule] = world.rules
  if (rule !== undefined) world.rules[0] = { ...rule, resourceType: 'country' }
  world.index += 1
  await world.runChecks(2)
  t.match(world.notified, [{ resourceType: 'country', resourceId: CANADA }])
})

t.test('rules that are off, or whose user is gone, are left alone', async t => {
  const world = new RuleWorld(t)
  world.setRegion(10, 254)
  world.addRule({ isActive: false })
  world.addRule({ userId: 2 })
  await world.runChecks(3)
  t.strictSame(world.proposals, [])
  t.equal(world.regionsRead, 0)
})

t.test('many crossings are proposed a hundred at a time', async t => {
  const world = new RuleWorld(t)
  for (let id = 1; id <= 250; id += 1) world.setRegion(id, 254)
  world.addRule({ resourceType: 'region' })
  await world.runChecks(2)
  t.strictSame(
    world.proposed.map(({ length }) => length),
    [100, 100, 50],
  )
})

t.test(
  'nothing is read on a follower, with background jobs off, or when nothing changed',
  async t => {
    const world = new RuleWorld(t)
    world.addRule({ resourceType: 'region' })
    world.setRegion(10, 10)
    world.isLeader = false
    await world.runChecks(3)
    world.isLeader = true
    world.effectsOff = true
    await world.runChecks(3)
    t.equal(world.regionsRead, 0)
    world.effectsOff = false
    await world.runChecks(5)
    t.equal(world.regionsRead, 1)
  },
)

t.test('a missing leader is retried silently; a bug is logged', async t => {
  const world = new RuleWorld(t)
  world.addRule({ resourceType: 'region' })
  world.setRegion(10, 254)
  world.failure = new GatewayError('no-leader', 'known', 'no leader')
  await world.runChecks(2)
  t.strictSame(world.warnings, [])
  world.failure = new Error('a bug')
  await world.runChecks()
  t.match(world.warnings, [/will retry/])
  world.failure = null
  await world.runChecks()
  t.strictSame(world.proposals, ['1 region 10'])
})
