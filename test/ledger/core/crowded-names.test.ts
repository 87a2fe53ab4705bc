// Names with many records or hosts: a command reads them once, and its steps answer as single commands would.

import {
  BATCH_READS_VERSION,
  type Command,
  type ImportStep,
  NAMESAKES_MAX,
  PART_STEPS_MAX,
  stepText,
  type TransactionStep,
  WARNINGS_MAX,
} from '../../../src/ledger/index.js'
import { cases } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { hostsIn } from '../import-samples.js'
import { allocate, network, release, World } from '../world.js'
import { deleteRecord, editRecord, record, rename, zone } from '../zone-commands.js'

const uid = 'import'
const times = <Item>(count: number, make: (n: number) => Item) =>
  Array.from({ length: count }, (_, n) => make(n))
const transaction = (steps: readonly TransactionStep[]): Command => ({ type: 'transaction', steps })
const host = (hostname: string) => allocate(1, { count: 1 }, { hostname }) as TransactionStep

function worldOf(version?: number): World {
  const world = new World(true, version)
  world.result(network('10.0.0.0/16'))
  world.result(zone('corp.example', { networks: ['10.0.0.0/16'] }))
  return world
}

/** Counts the rows that are read by name from now on, and how often a zone's records are counted. */
function countReads({ rows: { names } }: World): { rows: number; counts: number } {
  const reads = { rows: 0, counts: 0 }
  const { briefsNamed, recordsNamed, claimsNamed, otherClaimsNamed, recordCount } = names
  function* counted<Row>(rows: Iterable<Row>): Generator<Row> {
    for (const row of rows) {
      reads.rows++
      yield row
    }
  }
  Object.assign(names, {
    briefsNamed: (key: string) => [...counted(briefsNamed(key))],
    recordsNamed: (key: string) => counted(recordsNamed(key)),
    claimsNamed: (key: string) => counted(claimsNamed(key)),
    otherClaimsNamed: (keys: string[], id: number) => [...counted(otherClaimsNamed(keys, id))],
    recordCount: (id: number) => {
      reads.counts++
      return recordCount(id)
    },
  })
  return reads
}

/** @returns how many batches it took */
function applyImport(world: World, commands: readonly ImportStep['command'][]): number {
  const steps = commands.map((command, row) => stepText({ row, command }, 17))
  const header = { uid, name: null, about: '{}', partCount: 1, stepCount: steps.length }
  world.result({ type: 'import.create', ...header, rows: '', steps: `[${steps.join()}]` })
  world.result({ type: 'import.apply', uid })
  for (let batches = 0; ; batches++) {
    const at = world.rows.imports.imports.byKey(uid)
    if (at?.state !== 'applying') return batches
    world.result({ type: 'import.advance', uid, part: at.part, step: at.step })
  }
}

t.test('a transaction and a batch of an import read the records of a name once', async t => {
  const world = worldOf()
  world.result(transaction(times(300, n => record('one', 'TXT', `old ${n}`))))
  const reads = countReads(world)
  world.result(transaction(times(100, n => record('one', 'TXT', `new ${n}`))))
  t.strictSame(reads, { rows: 300, counts: 1 })
  t.equal(
    applyImport(
      world,
      times(PART_STEPS_MAX, n => record('one', 'TXT', `imported ${n}`)),
    ),
    1,
  )
  t.strictSame(reads, { rows: 300 + 400, counts: 2 })
  t.match(world.rows.imports.imports.byKey(uid), { made: PART_STEPS_MAX, refused: 0 })
})

t.test('what hosts of one name read does not grow with the steps', async t => {
  const world = worldOf()
  world.result(transaction(times(100, () => host('same'))))
  world.result(
    transaction([
      record('mail', 'A', '10.9.0.1'),
      ...times(100, n => record('same', 'TXT', `${n}`)),
    ]),
  )
  const reads = countReads(world)
  world.result(transaction(times(200, () => host('same'))))
  t.ok(reads.rows <= 4 * NAMESAKES_MAX, `${reads.rows} rows`)
})

t.test(
  'a batch ends once it has looked at many rows, but not under the former version',
  async t => {
    const hosts = hostsIn('10.0', PART_STEPS_MAX).map(step => ({ ...step, hostname: 'same' }))
    const worlds = [BATCH_READS_VERSION - 1, BATCH_READS_VERSION].map(worldOf)
    t.strictSame(
      worlds.map(world => applyImport(world, hosts)),
      [1, 2],
    )
    for (const world of worlds)
      t.match(world.rows.imports.imports.byKey(uid), { made: PART_STEPS_MAX })
  },
)

t.test('steps do and warn what they would as single commands', async t => {
  for (let seed = 1; seed <= cases(60); seed++) {
    const random = seededRandom(seed)
    const pick = <Item>(...items: Item[]) => items[Math.floor(random() * items.length)] as Item
    const id = (max: number) => 1 + Math.floor(random() * max)
    const name = () => pick('a', 'a', 'b')
    const ttl = () => pick({}, {}, { ttl: 5 }, { ttl: 9 })
    const [single, joined] = [worldOf(), worldOf()]
    const crowd = transaction(
      times(pick(5, NAMESAKES_MAX), () => host(pick('a', 'a.corp.example'))),
    )
    for (const world of [single, joined]) world.result(crowd)
    const steps: TransactionStep[] = []
    const warnings: unknown[] = []
    for (let n = 0; n < 40; n++) {
      // The address is given, because a transaction does not choose one that it has freed, whereas a later command does.
      const newHost = () => allocate(1, { ip: `10.0.200.${n}` }, { hostname: name() })
      const step = pick<TransactionStep>(
        { ...record(name(), 'TXT', `${id(4)}`), ...ttl() },
        { ...record(name(), 'A', `10.9.0.${id(3)}`), ...ttl() },
        record(name(), 'CNAME', 'c'),
        editRecord(id(6), { name: name(), ...ttl() }),
        deleteRecord(id(6)),
        newHost() as TransactionStep,
        newHost() as TransactionStep,
        rename(id(8), name()),
        release(id(8)),
      )
      const outcome = single.run(step as Command)
      if (outcome.ok) {
        steps.push(step)
        warnings.push(...(outcome.warnings ?? []))
      } else {
        const { refusal } = outcome
        const expected = { code: 'step-refused', step: steps.length, refusal }
        // A refusal may name a time.
        t.match(
          joined.refusal(transaction([...steps, step])),
          { ...expected, refusal: { code: refusal.code } },
          `seed ${seed}`,
        )
      }
    }
    const outcome = joined.run(transaction(steps))
    const said = (outcome.ok && outcome.warnings) || []
    t.strictSame(said, warnings.slice(0, WARNINGS_MAX), `seed ${seed}`)
    const [expected, actual] = [single, joined].map(({ rows }) =>
      rows.names
        .recordPage(1, { afterId: 0, limit: 100 })
        .map(({ id, name, data, ttl }) => [id, name, data, ttl]),
    )
    t.strictSame(actual, expected, `seed ${seed}`)
  }
})
