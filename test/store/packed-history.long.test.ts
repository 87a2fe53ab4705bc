// History in blocks reads like a plain list of lines, whatever was written, rolled back, pruned or packed.
import { createHash } from 'node:crypto'
import type { Change } from '../../src/ledger/index.js'
import { checkChain } from '../../src/store/check/check-chain.js'
import { Findings } from '../../src/store/check/findings.js'
import { migrate } from '../../src/store/migrations/index.js'
import { type Database, openDatabase } from '../../src/store/open.js'
import { packHistory } from '../../src/store/pack-history.js'
import { SqliteRows } from '../../src/store/rows.js'
import { hashState } from '../../src/store/scan/state-hash.js'
import {
  CHAIN_START,
  packChangePosition,
  serializeChange,
} from '../../src/store/tables/change-encoding.js'
import { ChangeLines, type ChangeRaw } from '../../src/store/tables/change-lines.js'
import { cases } from '../support/depth.js'
import { changeRow } from '../support/ledger-rows-samples.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'
import { silentLog, temporaryDirectory, unpackHistory } from './support.js'

const CACHE_BYTES = 1 << 20
const SEEDS = cases(5)
const STEPS = 120

type Listed = ChangeRaw & { readonly change: Change }

const shown = (lines: readonly ChangeRaw[]) =>
  lines.map(({ position, line, hash }) => `${position} ${line} ${hex(hash)}`).join('\n')
const hex = (hash: Uint8Array | null) => hash && Buffer.from(hash).toString('hex')
const countOf = (db: Database, sql: string) => db.prepare(sql).pluck().get() as number

function stateHashOf(db: Database): string {
  const hashing = hashState(db)
  for (;;) {
    const step = hashing.next()
    if (step.done) return step.value.hash
  }
}

/** The real rows, and beside them the plain list of every line ever kept. */
class Histories {
  db: Database
  rows: SqliteRows
  lines: ChangeLines
  readonly all: Listed[] = []
  prunedCount = 0
  revision = 0

  constructor(
    path: string,
    readonly below: (end: number) => number,
  ) {
    this.db = openDatabase(path, { mode: 'create', cacheBytes: CACHE_BYTES })
    migrate(this.db)
    this.db.exec('BEGIN')
    this.rows = new SqliteRows(this.db)
    this.lines = new ChangeLines(this.db)
  }

  get kept(): Listed[] {
    return this.all.slice(this.prunedCount)
  }

  write(count: number): void {
    this.revision += 1 + this.below(3)
    const { revision } = this
    this.rows.state.appliedIndex = revision
    for (let n = 0; n < count; n++) {
      const text = `ü\n"${this.below(1e6)}\ud800`.repeat(this.below(300) === 0 ? 5000 : 1)
      const change: Change = {
        ...changeRow({ revision, n, timeMs: revision * 10 }),
        entity: this.below(10) === 0 ? 'network' : 'allocation',
        after: { text },
      }
      this.rows.addChange(change)
      const line = serializeChange(change)
      const previous = this.all.at(-1)?.hash ?? CHAIN_START
      const hash = createHash('sha256').update(previous).update(line).digest()
      this.all.push({ position: packChangePosition(change), line, hash, change })
    }
  }

  prune(): void {
    const limit = 1 + this.below(this.below(8) === 0 ? 2000 : 130)
    const batch = { beforeMs: this.below(this.revision * 10), excess: this.below(50), limit }
    const isDue = ({ change }: Listed, at: number) =>
      at < limit && (at < batch.excess || change.timeMs < batch.beforeMs)
    this.prunedCount += this.kept.filter(isDue).length
    this.rows.pruneChanges(batch)
  }

  /** The same revisions are written again afterwards, with other lines. */
  rollBack(work: () => void): void {
    const { revision, prunedCount } = this
    const count = this.all.length
    this.rows.atomically(() => {
      work()
      return false
    })
    Object.assign(this, { revision, prunedCount })
    this.all.length = count
  }

  commit(): void {
    this.rows.flush()
    this.db.exec('COMMIT; BEGIN')
  }

  async reopen(): Promise<void> {
    this.rows.flush()
    this.db.exec('COMMIT')
    this.db = await packHistory(this.db, CACHE_BYTES, silentLog)
    this.db.exec('BEGIN')
    this.rows = new SqliteRows(this.db)
    this.lines = new ChangeLines(this.db)
  }

  /** Pairs of what the rows answer and what the list does. */
  answers(): [unknown, unknown][] {
    const { kept, lines, rows, below } = this
    const revision = below(2) === 0 ? this.revision : below(this.revision + 2)
    const position = packChangePosition({ revision, n: below(2) === 0 ? below(200) : below(3) - 1 })
    const [end, limit] = [position + below(20 * 4096), 1 + below(250)]
    const later = kept.filter(raw => raw.position >= position)
    const earlier = kept.filter(raw => raw.position < position).reverse()
    const changes = kept.map(raw => raw.change).filter(change => change.revision === revision)
    const lastAt = this.all.findLastIndex(raw => raw.change.revision <= revision)
    const hash = lastAt < this.prunedCount - 1 ? null : (this.all[lastAt]?.hash ?? CHAIN_START)
    const between = later.filter(raw => raw.position <= end)
    return [
      [shown(lines.between(position, end, limit)), shown(between.slice(0, limit))],
      [shown(lines.after(position - 1, limit)), shown(later.slice(0, limit))],
      [shown(lines.before(position, limit)), shown(earlier.slice(0, limit))],
      [lines.at(position)?.line, kept.find(raw => raw.position === position)?.line],
      [lines.timeOf(revision), changes[0]?.timeMs ?? null],
      [rows.changesOf(revision).map(serializeChange).join(), changes.map(serializeChange).join()],
      [hex(rows.hashAt(revision)), hex(hash)],
      [rows.changeCount(), kept.length],
    ]
  }
}

for (let seed = 1; seed <= SEEDS; seed++) {
  t.test(`packed history answers like a plain list (seed ${seed})`, async t => {
    const random = seededRandom(seed)
    const below = (end: number) => Math.floor(random() * end)
    const both = new Histories(`${temporaryDirectory(t)}/state.db`, below)
    t.teardown(() => void both.db.close())
    const wrong: unknown[] = []
    const compare = () =>
      wrong.push(...both.answers().filter(([found, wanted]) => found !== wanted))
    const steps = [
      () => both.write(below(260)),
      () => both.write(100),
      () => Array.from({ length: below(60) }, () => both.write(1)),
      () => both.prune(),
      () => both.commit(),
      () => both.reopen(),
      () =>
        both.rollBack(() => {
          both.write(100)
          if (below(2) === 0) both.prune()
          compare()
        }),
      () => {
        both.commit()
        const packed = stateHashOf(both.db)
        unpackHistory(both.db)
        t.equal(stateHashOf(both.db), packed, 'the state hash does not depend on the blocks')
        return both.reopen()
      },
    ]
    let blocksMax = 0
    for (let step = 0; step < STEPS; step++) {
      await steps[below(steps.length)]?.()
      compare()
      compare()
      blocksMax = Math.max(blocksMax, countOf(both.db, 'SELECT count(*) FROM change_blocks'))
    }
    t.strictSame(wrong.slice(0, 1), [])
    both.commit()
    t.ok(shown([...both.lines.allAfter(-1)]) === shown(both.kept))
    t.ok(blocksMax > 5 && both.prunedCount > 0)
    t.ok(countOf(both.db, 'SELECT count(*) FROM changes') < 100, 'all but the newest are packed')
    const findings = new Findings()
    t.equal(checkChain(both.db, both.rows.state, findings), both.kept.length)
    t.strictSame(findings.list, [])
  })
}

t.test('lines that fill a block before the commit are never inserted loose', async t => {
  const both = new Histories(':memory:', () => 1)
  t.teardown(() => void both.db.close())
  const before = countOf(both.db, 'SELECT total_changes()')
  both.write(150)
  for (let count = 0; count < 150; count++) both.write(1)
  t.equal(countOf(both.db, 'SELECT total_changes()') - before, 3)
  t.equal(countOf(both.db, 'SELECT count(*) FROM change_blocks'), 3)
})
