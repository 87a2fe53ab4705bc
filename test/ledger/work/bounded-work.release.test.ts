// A command's work is bounded by what it changes. Every command of the walk runs on a lopsided state and on one ten
// times as large, as admin and as member, and may read more there only if it changes more.

import { AccessTable } from '../../../src/ledger/core/access/access-table.js'
import { Rights } from '../../../src/ledger/core/access/rights.js'
import { COMMAND_ROWS_MAX, type Command } from '../../../src/ledger/index.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { lease } from '../dhcp-scopes.js'
import { move, resize, split } from '../reshaping.js'
import { Draw } from '../walk/draw.js'
import { commandTypes, drawCommand } from '../walk/generators.js'
import { allocate, childNetwork, deleteNetwork, START_MS } from '../world.js'
import {
  ADMIN,
  BUSY,
  CountedLedger,
  CROWDED,
  INNER,
  lopsidedState,
  MAC,
  MEMBER,
  SEEN,
} from './lopsided-state.js'

/** The smaller stays above the usual limits of a slice, also after a round has ended some rows, so what these cap does not grow. */
const SIZES = [1700, 17_000]
const ROUNDS = 3
/** The states drift apart a little, as their next free addresses differ. */
const SLACK_ROWS = 200
const READS_PER_WRITE = 8
/** One row more than it may take tells that there are too many, and one finds where they begin. */
const ADOPTION_READS_MAX = COMMAND_ROWS_MAX + 2
const GRANTS = 'grants in memory'

/** What may grow, up to a limit in docs/reference/limits.md. */
const capped: readonly (readonly [commands: RegExp, source: RegExp, limit: string])[] = [
  [
    /^(network\.(move|resize|split|merge|delete)|transaction)$/,
    /^claims INDEXED BY claims_by_address WHERE network_id = \? AND first > \?/,
    '65,536 contents',
  ],
  [
    /^(network\.|pool\.|subnet\.create|dhcp\.set|(merge|creation)\.undo|transaction)/,
    /^claims .* first BETWEEN/,
    '65,536 under own_only',
  ],
  [
    // A network's grants end and return with it, and the rights of their holders are then built again.
    /^(grant\.|team\.|user\.|(vrf|zone|number-pool|network|pool)\.delete|network\.(move|resize|merge)|deletion\.undo|transaction)/,
    /^grants in/,
    '50,000 grants',
  ],
  [
    /^(site\.delete|network\.delete-with-contents)$/,
    /^claims INDEXED BY claims_by_address WHERE network_id = \? AND last >= \?/,
    '4,000 objects in one deletion',
  ],
  [
    /^zone\.update$/,
    /^claims INDEXED BY claims_by_address WHERE network_id = \? AND last >= \?/,
    '4,096 addresses for the warning about names that leave a zone',
  ],
  // The search for a free subnet skips every address at which a device was seen.
  [/^network\.create$/, /^sightings .* \+seen_ms >= \?/, '65,536 reads of sightings'],
]

/** Chance seldom aims at the crowded places. These come first in a round. */
const aimed: readonly Command[] = [
  ...[CROWDED, INNER].map(id => ({
    ...allocate(id, { count: 1 }, { hostname: 'web' }),
    facts: { mac: MAC },
  })),
  lease(CROWDED, '10.1.0.16', 1, 'web'),
  childNetwork(SEEN, 22),
  { ...resize(CROWDED, '10.0.0.0/15'), carry: ['zones', 'grants'] },
  { type: 'dhcp.off', networkId: CROWDED, ifRevision: null },
  { type: 'allocation.release', id: 2, ifRevision: null, force: true },
  ...[CROWDED, SEEN, BUSY].flatMap(id => [move(id, 'red'), move(id, 'default')]),
  resize(CROWDED, '10.1.0.0/17'),
  { type: 'network.delete', id: INNER, ifRevision: null, toParent: true },
  split(CROWDED, 18),
  ...[CROWDED, SEEN, BUSY].map(id => deleteNetwork(id)),
]

type Work = {
  readonly reads: ReadonlyMap<string, number>
  readonly writes: number
  readonly isAccepted: boolean
  readonly isBlocked: boolean
}

t.setTimeout(600_000)

let measured: CountedLedger | null = null

/** Counts the items that a method gives. */
function countGrants<Name extends string>(
  prototype: Record<Name, (...values: never[]) => readonly unknown[]>,
  name: Name,
): void {
  const original = prototype[name]
  prototype[name] = function (this: unknown, ...values) {
    const found = original.apply(this, values)
    measured?.counter?.add(GRANTS, found.length)
    return found
  }
}
countGrants(AccessTable.prototype, 'grantsTo')
countGrants(Rights.prototype, 'allowances')

function measure(state: CountedLedger, command: Command, userId: number | null): Work {
  const written = () => Number(state.db.prepare('SELECT total_changes()').pluck().get())
  // Rights are built when they are next needed. That counts for the command that made it necessary.
  const buildRights = () => [ADMIN, MEMBER].map(id => state.ledger.identities().rightsOf(id, null))
  buildRights()
  const before = written()
  measured = state
  state.counter?.take()
  const outcome = state.execute(command, userId)
  const refusal = outcome.ok ? null : outcome.refusal
  const { code } = (refusal?.code === 'step-refused' ? refusal.refusal : refusal) ?? {}
  const isBlocked = code === 'claim-in-the-way' || code === 'too-many-rows'
  buildRights()
  measured = null
  const reads = state.counter?.take() ?? new Map()
  return { reads, writes: written() - before, isAccepted: outcome.ok, isBlocked }
}

/**
 * The smaller and the larger state, with the same plan. A command that only one of them accepts, such as a merge that
 * is too large for the other, is taken back. Otherwise a network's id would name two things from then on.
 */
class StatePair {
  readonly #images: readonly Uint8Array[]
  readonly #states: CountedLedger[]
  readonly #kept: { command: Command; userId: number | null; revision: number }[] = []

  constructor(images: readonly Uint8Array[]) {
    this.#images = images
    this.#states = images.map(CountedLedger.of)
  }

  get small(): CountedLedger {
    return this.#states[0] as CountedLedger
  }

  measure(command: Command, userId: number | null): [small: Work, large: Work] {
    const { revision } = this.small
    const [small, large] = this.#states.map(one => measure(one, command, userId)) as [Work, Work]
    if (small.isAccepted === large.isAccepted) this.#kept.push({ command, userId, revision })
    else this.#replayKept(small.isAccepted ? 0 : 1)
    return [small, large]
  }

  close(): void {
    for (const { db } of this.#states) db.close()
  }

  #replayKept(index: number): void {
    const former = this.#states[index] as CountedLedger
    former.db.close()
    const state = CountedLedger.of(this.#images[index] as Uint8Array)
    for (const { command, userId, revision } of this.#kept) {
      state.revision = revision
      state.execute(command, userId)
    }
    state.revision = former.revision
    this.#states[index] = state
  }
}

t.test('no command reads more on a larger state, unless it changes more', async t => {
  const images = await Promise.all(SIZES.map(lopsidedState))
  const grown = new Map<string, string>()
  const usedCaps = new Set<unknown>()
  const run = (states: StatePair, command: Command, userId: number | null) => {
    const [small, large] = states.measure(command, userId)
    const allowed = SLACK_ROWS + READS_PER_WRITE * Math.max(0, large.writes - small.writes)
    for (const [source, rows] of large.reads) {
      const fewer = small.reads.get(source) ?? 0
      if (rows - fewer <= allowed) continue
      // A new network's place may be empty in the smaller state. In the larger, it reads what it would take in.
      if (large.isBlocked && fewer === 0 && rows <= ADOPTION_READS_MAX) continue
      const cap = capped.find(([types, from]) => types.test(command.type) && from.test(source))
      if (cap !== undefined) usedCaps.add(cap)
      else grown.set(`${command.type}: ${source}`, `${fewer} to ${rows} rows, as user ${userId}`)
    }
  }
  const inRound = (play: (states: StatePair) => void) => {
    const states = new StatePair(images)
    play(states)
    states.close()
  }
  for (const userId of [MEMBER, ADMIN, null])
    inRound(states => {
      for (const command of aimed) run(states, command, userId)
    })
  for (let round = 1; round <= ROUNDS; round++)
    inRound(states => {
      const random = seededRandom(round)
      // Last what may take the callers' access away.
      const rank = (type: string) => random() + Number(/^(user|team|grant|provider)/.test(type))
      const order = commandTypes.map(type => ({ type, rank: rank(type) }))
      for (const { type } of order.sort((a, b) => a.rank - b.rank))
        for (const userId of [MEMBER, ADMIN, null]) {
          const { reads, revision } = states.small
          const draw = new Draw(random, reads, START_MS + revision, 0, false)
          run(
            states,
            draw.sensible(() => drawCommand(draw, type)),
            userId,
          )
        }
    })
  t.strictSame(
    [...grown].map(entry => entry.join(': ')),
    [],
  )
  t.strictSame(
    capped.filter(cap => !usedCaps.has(cap)),
    [],
    'each exception is needed, which also shows that rows are counted',
  )
})

t.test('one more address of a MAC reads only a few of its others', async t => {
  const state = CountedLedger.of(await lopsidedState(300))
  t.teardown(() => state.db.close())
  const command = { ...allocate(CROWDED, { count: 1 }), facts: { mac: MAC } }
  const { reads } = measure(state, command, ADMIN)
  const byMac = [...reads].filter(([source]) => source.includes('claims_by_mac'))
  t.same(
    byMac.map(([, rows]) => rows),
    [16],
  )
})
