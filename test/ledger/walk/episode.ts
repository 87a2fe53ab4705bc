// One ledger on SQLite in memory, which takes steps and is checked after each. Exceptions of rules reach the caller.

import { deepStrictEqual } from 'node:assert'
import {
  type Command,
  Ledger,
  type Outcome,
  PROMISE_VERSION,
  RESTORE_VERSION,
  type Request,
  type Sequence,
  sequences,
} from '../../../src/ledger/index.js'
import { checkClaims } from '../../../src/store/check/check-claims.js'
import { checkDhcp } from '../../../src/store/check/check-dhcp.js'
import { checkPools } from '../../../src/store/check/check-pools.js'
import { checkRanges } from '../../../src/store/check/check-ranges.js'
import { checkReservations } from '../../../src/store/check/check-reservations.js'
import { checkNames } from '../../../src/store/check/check-zones.js'
import { Findings } from '../../../src/store/check/findings.js'
import { misplacedNotes } from '../../../src/store/check/misplaced-notes.js'
import { decodeOutcome, encodeOutcome } from '../../../src/store/codec/outcome-codec.js'
import {
  type CheckReport,
  decodeRequest,
  encodeRequest,
  type OpenStoreOptions,
  type Reads,
} from '../../../src/store/index.js'
import type { Database } from '../../../src/store/open.js'
import { IN_MEMORY, openState } from '../../../src/store/open-state.js'
import { SqliteReads } from '../../../src/store/reads/sqlite-reads.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { checkNetworkIndex } from './choices.js'
import { DeviceJudge } from './device-judge.js'
import { hasPromises } from './dhcp-generators.js'
import { watchDiscovered } from './discovered-check.js'
import { watchEndings } from './ending-judge.js'
import { watchGrants } from './grant-judge.js'
import { GroupJudge } from './group-judge.js'
import { HolderJudge } from './holder-checks.js'
import { checkHoldings } from './holdings-check.js'
import { ImpactJudge } from './impact-judge.js'
import { watchLabels } from './kept-label-judge.js'
import { LabelJudge } from './label-judge.js'
import { differenceOf, loadLedger, spaceLines, toJson } from './memory.js'
import type { Wish } from './mix.js'
import { NameJudge } from './name-judge.js'
import { checkNextFree, checkPlan } from './plan-checks.js'
import { checkPreview, previewOf } from './preview-checks.js'
import { ReferenceJudge } from './reference-judge.js'
import { ScopeJudge } from './scope-judge.js'
import { SourceJudge } from './sources/source-judge.js'
import { rehearsalOf, Twin, tryStepsOf, watchRehearsal } from './twin.js'
import { InventoryJudge } from './undo/inventory-judge.js'
import { LimitJudge } from './undo/limit-judge.js'
import { SiteNameJudge } from './undo/site-name-judge.js'
import { watchChoices } from './unused-judge.js'
import { VrfJudge } from './vrfs/vrf-judge.js'

/** A request with its place in the log. */
export type Step = Wish & {
  readonly version: number
  /** A later step of the episode has command version 13. */
  readonly awaitsUpgrade?: boolean
  /** A command that is previewed before the step, and then never sent. */
  readonly abandoned?: Command
  readonly revision: number
  readonly timeMs: number
  /** The last ids given out before it. With these, a step makes the same ids when earlier steps are left out. */
  readonly lastIds: Readonly<Record<Sequence, number>>
}

/** A refusal is stored in these tables too. */
const ANSWER_TABLES = ['state', 'sessions', 'outcomes', 'idempotency']

export class Episode {
  readonly ledger: Ledger
  readonly reads: Reads
  readonly judge: ScopeJudge
  readonly names: NameJudge
  readonly devices: DeviceJudge
  readonly labels: LabelJudge
  readonly references: ReferenceJudge
  readonly limits: LimitJudge
  readonly inventory: InventoryJudge
  readonly siteNames: SiteNameJudge
  readonly vrfs: VrfJudge
  readonly sources: SourceJudge
  readonly impact = new ImpactJudge(this)
  /** Why the last step ended what it did. */
  endings: readonly string[] = []
  readonly #holders: HolderJudge
  readonly #groups: GroupJudge
  readonly #twin: Twin
  readonly #db: Database
  readonly #rows: SqliteRows
  readonly #countWrites: () => unknown

  private constructor(db: Database, twinDb: Database) {
    this.#twin = new Twin(twinDb)
    this.#db = db
    this.#countWrites = watchWrites(db)
    db.exec('BEGIN')
    this.#rows = new SqliteRows(db)
    this.ledger = new Ledger(this.#rows)
    this.judge = new ScopeJudge(this.#rows)
    this.reads = new SqliteReads(db, { ledger: this.ledger, state: this.#rows.state })
    this.names = new NameJudge(this.reads, this.judge)
    this.labels = new LabelJudge(db, this.reads)
    this.references = new ReferenceJudge(this.ledger, this.reads)
    this.limits = new LimitJudge(this.reads)
    this.inventory = new InventoryJudge(this.reads)
    this.siteNames = new SiteNameJudge(this.reads)
    this.vrfs = new VrfJudge(this.reads)
    this.sources = new SourceJudge(this.reads)
    this.#holders = new HolderJudge(this.reads)
    this.#groups = new GroupJudge(this.reads)
    this.devices = new DeviceJudge(this.ledger, this.reads, this.#rows)
  }

  static async open(): Promise<Episode> {
    const options = { directory: IN_MEMORY, cachePagesBytes: 1 << 20 } as OpenStoreOptions
    return new Episode(await openState(options), await openState(options))
  }

  get lastIds(): Step['lastIds'] {
    return { ...this.#rows.state.sequences }
  }

  /** @throws if the rule does, or if the step shows a bug in another way */
  take(step: Step): Outcome {
    const { revision, timeMs, lastIds, awaitsUpgrade: _, abandoned, ...wish } = step
    if (wish.command.type === 'dhcp.promise' && wish.version < PROMISE_VERSION) {
      this.devices.answerUnlogged(wish.command, step)
      return { revision, originalRevision: revision, ok: true, result: { type: 'none' } }
    }
    if (wish.version >= PROMISE_VERSION && !hasPromises(this.reads)) this.devices.upgrade(timeMs)
    const states = [this.#rows.state, this.#twin.rows.state]
    for (const state of states)
      for (const name of sequences)
        state.sequences[name] = Math.max(state.sequences[name], lastIds[name])
    const session = { nodeId: 1, start: 1 }
    const request: Request = { ...wish, session, sequence: revision, awaitedFrom: revision }
    const decoded = decodeRequest(encodeRequest(request))
    deepStrictEqual(decoded, request, `the codec changes the request ${wish.command.type}`)

    const before = this.#describe()
    const preview = previewOf(this.ledger, decoded, timeMs)
    if (abandoned !== undefined)
      rehearsalOf(this.ledger, { ...decoded, command: abandoned }, { revision, timeMs })
    const rehearsed = rehearsalOf(this.ledger, decoded, { revision, timeMs })
    const hasTriedSteps = tryStepsOf(this.ledger, decoded, { revision, timeMs })
    const hasPreviewed = hasTriedSteps || (rehearsed ?? abandoned) !== undefined
    const written = hasPreviewed && differenceOf(this.#describe(), before)
    if (written) throw new Error(`a preview before ${wish.command.type} changed: ${written}`)
    const judgeRehearsal = watchRehearsal(this.ledger, decoded, rehearsed)
    const judgeStep = this.judge.watch(step)
    const judgeChanges = this.#watchChanges(step)
    const judgeDiscovered = watchDiscovered(this.reads, step)
    const judgeGrants = watchGrants(this.reads, this.#rows, step)
    const judgeLabels = watchLabels(this.reads, this.#rows, step)
    const judgeEndings = watchEndings(this.ledger, step)
    const judgeChoice = this.references.watch(step)
    const impact = preview !== null && 'impact' in preview.said ? preview.said.impact : undefined
    const judgeImpact = this.impact.watch(step, impact)
    const outcome = this.ledger.execute(decoded, { revision, timeMs })
    judgeRehearsal(outcome)
    this.#twin.follow(decoded, { revision, timeMs }, outcome)
    // The judges read the table itself.
    this.#rows.zones.flush()
    judgeStep()
    judgeChanges()
    judgeGrants()
    judgeLabels()
    this.endings = judgeEndings()
    judgeDiscovered(outcome)
    judgeChoice(outcome)
    if (preview !== null) checkPreview(this.ledger, preview, outcome)
    if (wish.idempotency === null) checkNextFree(this.ledger, wish.command, outcome)
    // Compared before the time advances, because a pool's next block changes when a sighting grows old.
    const difference = outcome.ok ? null : differenceOf(this.#describe(), before)
    for (const state of states)
      Object.assign(state, { appliedIndex: revision, appliedTerm: 1, appliedTimeMs: timeMs })
    this.#holders.check(step, outcome)
    this.#groups.check()
    this.devices.check(step, outcome)
    this.names.check(step, outcome)
    judgeImpact(outcome)
    const recoded = decodeOutcome(encodeOutcome(outcome))
    deepStrictEqual(recoded, outcome, `the codec changes the outcome of ${wish.command.type}`)
    if (outcome.ok) return outcome

    if (toJson(outcome.refusal).includes('"internal-error"'))
      throw new Error(`${wish.command.type} was refused with internal-error`)
    if (difference !== null)
      throw new Error(`a refused ${wish.command.type} changed: ${difference}`)
    return outcome
  }

  /**
   * The quick part of the checks at the end, for damage that later steps might wipe out.
   * @throws what is wrong
   */
  checkAddresses(): void {
    this.#rows.flush()
    const findings = new Findings()
    const checks = [checkClaims, checkPools, checkReservations, checkRanges, checkNames, checkDhcp]
    for (const check of checks) check(this.#db, findings)
    requireClean({ findings: findings.list, notes: misplacedNotes(this.#db) })
    const restarted = loadLedger(this.#db, this.#rows)
    const difference = differenceOf(spaceLines(this.ledger), spaceLines(restarted))
    if (difference !== null) throw new Error(`memory differs from the rows: ${difference}`)
    checkPlan(this.ledger, this.reads)
    this.references.checkAnswers([this.ledger, restarted])
    checkNetworkIndex(this.ledger)
    checkHoldings(this.ledger, this.reads)
    this.labels.check()
  }

  /** Commits, and returns the database as the bytes of a file. No step may follow. */
  finish(): Uint8Array {
    this.#rows.flush()
    this.#twin.compare(this.ledger, this.#db)
    this.#db.exec('COMMIT')
    return this.#db.serialize()
  }

  close(): void {
    this.labels.close()
    this.#db.close()
    this.#twin.db.close()
  }

  /** The rules that are judged by a command's changes. Under earlier command versions, the ledger does not obey them. */
  #watchChanges(step: Step): () => void {
    const { command, version, revision } = step
    const isJudged = version >= RESTORE_VERSION
    const caller = isJudged ? this.judge.lastCaller : null
    const judges = [
      this.limits.watch(caller),
      this.inventory.watch(caller),
      this.siteNames.watch(command, isJudged),
      this.vrfs.watch(command, version),
      this.sources.watch(command),
      watchChoices(this.ledger, this.reads, step),
    ]
    return () => {
      const changes = this.#rows.changesOf(revision)
      for (const judge of judges) judge(changes)
    }
  }

  /** What a refusal must leave as it is. */
  #describe(): string[] {
    const { sequences: ids, cluster, changeCount } = this.#rows.state
    const state = toJson([Object.values(ids), cluster, changeCount])
    return [`rows written: ${this.#countWrites()}`, `state ${state}`, ...spaceLines(this.ledger)]
  }
}

export function requireClean({ findings, notes }: Pick<CheckReport, 'findings' | 'notes'>): void {
  const [problem] = [...findings.map(({ area, message }) => `${area}: ${message}`), ...notes]
  if (problem !== undefined) throw new Error(`ipam check: ${problem}`)
}

/** Counts written rows in a temporary table, so that a rollback takes back their count too. */
function watchWrites(db: Database): () => unknown {
  const tables = db
    .prepare<[], string>("SELECT name FROM sqlite_schema WHERE type = 'table'")
    .pluck()
    .all()
  db.exec('CREATE TEMP TABLE writes AS SELECT 0 AS count')
  for (const table of tables.filter(name => !ANSWER_TABLES.includes(name)))
    for (const event of ['INSERT', 'UPDATE', 'DELETE'])
      db.exec(
        `CREATE TEMP TRIGGER ${event}_${table} AFTER ${event} ON ${table} BEGIN UPDATE writes SET count = count + 1; END`,
      )
  const select = db.prepare('SELECT count FROM writes').pluck()
  return () => select.get()
}
