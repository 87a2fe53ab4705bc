// Where lookups run and which of them are shared, with fake resolvers in virtual time.
import {
  LookupScheduler,
  REMEMBER_MS,
  SLOW_MS,
  TURN_WAIT_MS,
} from '../../../src/node/name-lookup/lookup-scheduler.js'
import type { LookupAnswer, LookupQuestion } from '../../../src/node/name-lookup/system-lookup.js'
import { SimClock, settle } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

const FOUND: LookupAnswer = { addresses: [{ address: '192.0.2.1', family: 4 }] }
const TIMED_OUT: LookupAnswer = { failure: { message: 'timed out', code: 'EAI_AGAIN' } }
const SILENT_MS = 20_000

/** Names that begin with `silent` time out, `slow` resolves late, and all others resolve in 1 ms. */
class World {
  readonly calls: string[] = []
  readonly answers = new Map<string, LookupAnswer>()
  childFailures = 0
  readonly #clock = new SimClock()
  readonly #scheduler = new LookupScheduler(
    {
      inThisProcess: question => this.#resolve('node', question),
      inChildProcess: async question => {
        if (this.childFailures-- > 0) throw new Error('the child has ended')
        return this.#resolve('child', question)
      },
    },
    this.#clock.node(),
  )

  /** Starts the lookups together, and lets the time pass. */
  async lookUp(hostnames: readonly string[], durationMs: number, family = 0): Promise<void> {
    for (const hostname of hostnames) {
      void this.#scheduler
        .lookUp({ hostname, options: { family } })
        .then(answer => this.answers.set(hostname, answer))
    }
    await settle()
    await this.#clock.run(durationMs)
  }

  #resolve(place: string, { hostname }: LookupQuestion): Promise<LookupAnswer> {
    this.calls.push(`${place} ${hostname}`)
    return new Promise(resolve => {
      if (hostname.startsWith('silent')) this.#clock.at(SILENT_MS, () => resolve(TIMED_OUT))
      else this.#clock.at(hostname === 'slow' ? SLOW_MS : 1, () => resolve(FOUND))
    })
  }
}

t.test('healthy lookups need no child process, and are not remembered', async t => {
  const world = new World()
  await world.lookUp(['a', 'b', 'c'], TURN_WAIT_MS)
  await world.lookUp(['a'], TURN_WAIT_MS)
  t.strictSame(world.calls, ['node a', 'node b', 'node c', 'node a'])
  t.equal(world.answers.size, 3)
})

t.test('only lookups with the same name and options are shared', async t => {
  const world = new World()
  await world.lookUp(['silent', 'silent'], 5_000)
  await world.lookUp(['silent'], 5_000)
  await world.lookUp(['silent'], 5_000, 6)
  t.strictSame(world.calls, ['node silent', 'child silent'])
})

t.test('ten silent names delay another name only by the wait for its turn', async t => {
  const world = new World()
  const silent = Array.from({ length: 10 }, (_, index) => `silent-${index}`)
  await world.lookUp([...silent, 'good'], TURN_WAIT_MS + 1)
  t.strictSame([...world.answers], [['good', FOUND]])
  t.strictSame(
    world.calls.filter(call => call.startsWith('node')),
    ['node silent-0'],
  )
})

t.test('a name that has hung is asked again in the child, which frees the node', async t => {
  const world = new World()
  await world.lookUp(['silent'], SILENT_MS)
  t.strictSame(world.answers.get('silent'), TIMED_OUT)
  await world.lookUp(['silent', 'good'], 1)
  t.strictSame(world.calls, ['node silent', 'child silent', 'node good'])
})

t.test('addresses that came late serve the next attempts, for a short time', async t => {
  const world = new World()
  await world.lookUp(['slow'], SLOW_MS)
  world.answers.clear()
  await world.lookUp(['slow'], 0)
  t.strictSame(world.answers.get('slow'), FOUND)
  await world.lookUp([], REMEMBER_MS)
  t.equal(world.calls.length, 1)
  await world.lookUp(['slow'], 0)
  t.equal(world.calls.length, 2)
})

t.test('a failed child is replaced once, and then the node does the lookup itself', async t => {
  for (const [childFailures, call] of [
    [1, 'child good'],
    [2, 'node good'],
  ] as const) {
    const world = Object.assign(new World(), { childFailures })
    await world.lookUp(['silent', 'good'], TURN_WAIT_MS + 1)
    t.strictSame(world.calls, ['node silent', call])
    t.strictSame(world.answers.get('good'), FOUND)
  }
})
