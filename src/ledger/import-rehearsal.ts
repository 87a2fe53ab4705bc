// Runs the steps of an import to tell what applying them would do: on a copy of the state, or as a trial on the node's own
// ledger. It goes through the same `runImportStep` as `import.advance`, so a preview needs no copy of any rule.

import type { Grant, Narrowing } from './core/access/entities.js'
import { placeCovers, placeOfScope } from './core/access/places.js'
import { CommandContext, type LedgerState } from './core/command-context.js'
import type { Allocation, Network, Vrf } from './core/entities.js'
import type { Refusal } from './core/outcomes.js'
import type { LedgerImage, LedgerRows } from './core/ports.js'
import { rolledBack } from './core/rolled-back.js'
import { TRIAL_LIMITS, Trial, type TrialLimits } from './core/trial.js'
import type { Warning } from './core/warnings.js'
import { partId } from './features/imports/entities.js'
import type { ImportExceptions, KeptRow, RowWarning } from './features/imports/exceptions.js'
import { guardedNetworkOf } from './features/imports/give-back.js'
import { advanceImport, isDoneAlready } from './features/imports/import-advance.js'
import { runImportStep } from './features/imports/import-steps.js'
import { parseSteps } from './features/imports/part-text.js'
import { lastingWarnings, RowWarnings } from './features/imports/row-warnings.js'
import type { ImportCommand, UndoRecord } from './features/imports/steps.js'
import { admitToTrial } from './features/previews.js'
import { hasReadEnoughContents } from './features/sources/removal.js'
import { recordRun } from './features/sources/sources.js'
import { loadState } from './ledger-memory.js'
import { commandTable } from './registry.js'

/** Who would apply the import, and when. */
export type RehearsalTerms = {
  readonly actor: string
  /** null for an anonymous caller. */
  readonly userId: number | null
  readonly narrowing: Narrowing | null
  /** The command version that the steps need. */
  readonly version: number
  /** Cluster time. */
  readonly timeMs: number
  /** The uid of a stored import, if its undo is rehearsed instead of new steps. */
  readonly undoOf?: string
  /** The name of the import's source, which need not exist yet. */
  readonly source?: string
}

/** A whole import, to be rehearsed in one go. */
export type ImportTrial = {
  readonly terms: RehearsalTerms
  /** The steps of each part, as they are stored. */
  readonly parts: readonly string[]
  readonly limits?: TrialLimits
}

/** What a refusal names by id, and only the import itself makes. */
export type PlannedThings = {
  readonly vrfs: readonly Vrf[]
  readonly networks: readonly Network[]
  readonly allocations: readonly Allocation[]
}

/** A step that would not do what its row says, or would do more. */
export type Surprise = { readonly row: number } & (
  | { readonly result: 'same' }
  /** It does what its row says, and these grants end or shrink with its network. */
  | { readonly result: 'cuts-grants'; readonly grantIds: readonly number[] }
  /** It does what its row says, and the ledger gives this warning. */
  | { readonly result: 'warns'; readonly warning: Warning }
  | {
      readonly result: 'refused'
      readonly refusal: Refusal
      readonly planned: PlannedThings
      /** Set if its network is made, and only this is refused. */
      readonly facet?: 'pool' | 'region'
    }
)

export class ImportRehearsal {
  /** The last ids of the real state. */
  readonly #lastIds: { readonly [Kind in 'vrf' | 'network' | 'allocation']: number }
  /** The last revision of the real state. */
  readonly #lastRevision: number
  readonly #grants: readonly Grant[]
  /** null until the first step. */
  #warnings: RowWarnings | null = null

  private constructor(
    private readonly rows: LedgerRows,
    private readonly state: LedgerState,
    private readonly terms: RehearsalTerms,
    private revision: number,
    private readonly trial: Trial | null = null,
  ) {
    const [vrf, network, allocation] = [
      rows.lastId('vrf'),
      rows.lastId('network'),
      rows.lastId('allocation'),
    ]
    this.#lastIds = { vrf, network, allocation }
    this.#lastRevision = revision
    this.#grants = state.identities.grants()
  }

  /** @param revision of the last entry that the rows contain */
  static open(
    rows: LedgerRows,
    image: LedgerImage,
    terms: RehearsalTerms,
    revision: number,
  ): ImportRehearsal {
    const loading = loadState(rows, image)
    for (;;) {
      const { done, value } = loading.next()
      if (done) return new ImportRehearsal(rows, value, terms, revision)
    }
  }

  /**
   * Rehearses on a state that is in use, and rolls everything back. After a throw, the memory is left changed.
   * @returns what `run` gives for each part and then for null; null if the import is too large for a trial
   */
  static tryOn(
    rows: LedgerRows,
    state: LedgerState,
    { terms, parts, limits = TRIAL_LIMITS }: ImportTrial,
    revision: number,
  ): Surprise[][] | null {
    const runAll = (trial: Trial): Surprise[][] => {
      const rehearsal = new ImportRehearsal(rows, state, terms, revision, trial)
      return [...parts, null].map(steps => rehearsal.run(steps))
    }
    return rolledBack(rows, state, () => new Trial(limits, admitToTrial).run(runAll))
  }

  /**
   * @param steps one part's, as they are stored. null after the last part asks for the warnings of all parts, which are
   * not known earlier because a later step can remove the cause of one.
   * @throws whatever a bug or the disk causes
   */
  run(steps: string | null): Surprise[] {
    let context = this.#nextContext()
    if (steps === null)
      return warningSurprises(lastingWarnings(context, this.#warnings?.rows ?? []))
    const sourceId = this.#sourceId(context)
    this.#warnings ??= new RowWarnings(sourceId)
    const surprises: Surprise[] = []
    for (const { row, command } of parseSteps(steps, context.version)) {
      if (hasReadEnoughContents(context)) context = this.#nextContext()
      const step = this.#withOwnRevision(command)
      const { decision, undoRecord } = runImportStep(context, step, 'rehearsal', sourceId)
      this.#warnings.collect(context, row, undoRecord !== null)
      // A part that an earlier step left of a grant has no id yet in the real state.
      const grantIds = undoRecord?.took?.flatMap(one =>
        one.kind === 'grant' && one.grant.revision <= this.#lastRevision ? one.grant.id : [],
      )
      if (grantIds?.length) surprises.push({ row, result: 'cuts-grants', grantIds })
      else if (isDoneAlready(decision, undoRecord)) surprises.push({ row, result: 'same' })
      else if (!decision.ok) {
        const { refusal } = decision
        const facet = this.#refusedFacet(command, undoRecord)
        const planned = this.#plannedIn(refusal)
        surprises.push({ row, result: 'refused', refusal, planned, ...(facet && { facet }) })
      }
    }
    return surprises
  }

  /** Undoes a stored import, batch by batch as the leader would. @returns the rows that stay */
  undo(uid: string): KeptRow[] {
    const { imports, parts } = this.rows.imports
    const stored = imports.byKey(uid)
    if (stored === null) return []
    const caller = { actorId: this.terms.userId, apiTokenId: null }
    imports.save({ ...stored, ...caller, state: 'undoing', part: stored.partCount, step: 0 })
    for (let now = imports.byKey(uid); now?.state === 'undoing'; now = imports.byKey(uid))
      advanceImport(this.#nextContext(), {
        type: 'import.advance',
        uid,
        part: now.part,
        step: now.step,
      })
    return Array.from({ length: stored.partCount }).flatMap((_, index) => {
      const part = parts.byKey(partId(uid, index))
      return part === null ? [] : (JSON.parse(part.news) as ImportExceptions).kept
    })
  }

  /** Call it after `undo`. */
  warningsOfUndo(uid: string): Warning[] {
    const news = this.rows.imports.parts.byKey(partId(uid, 0))?.news ?? '{}'
    const { warnings } = JSON.parse(news) as Partial<ImportExceptions>
    const userId = this.#nextContext().rights?.userId ?? null
    const isForCaller = warnings?.isUndo === true && (userId === null || userId === warnings.userId)
    return isForCaller ? warnings.rows.map(([, warning]) => warning) : []
  }

  /** The grants of the real state that are gone by now, unless a wider one has taken their place. */
  endedGrantIds(): number[] {
    const { access } = this.state.identities
    const isReplaced = (grant: Grant): boolean =>
      access
        .grantsTo(grant)
        .some(
          one =>
            one.revision > this.#lastRevision &&
            placeCovers(placeOfScope(one.scope), placeOfScope(grant.scope)),
        )
    return this.#grants
      .filter(one => access.grant(one.id) === null && !isReplaced(one))
      .map(({ id }) => id)
  }

  /** The real run asks the history whether it changed a network itself. Here, nobody else can have changed it. */
  #withOwnRevision(step: ImportCommand): ImportCommand {
    const revision = guardedNetworkOf(this.state.space, step)?.network.revision ?? 0
    const isOwnChange = 'ifRevision' in step && revision > this.#lastRevision
    return isOwnChange ? { ...step, ifRevision: revision } : step
  }

  /** Creates a new source, as applying its first import does. */
  #sourceId(context: CommandContext): number | null {
    const { source: name, userId } = this.terms
    if (name === undefined) return null
    const run = { name, id: null, lastRunRevision: 0, refusedCount: 0 }
    const settings = { format: '', accounts: [], expectedIntervalMs: null }
    const source =
      this.rows.sources.byName(name) ??
      recordRun(context, { ...run, ...settings }, { uid: null, userId })
    return source.id
  }

  #nextContext(): CommandContext {
    const { rows, state } = this
    const { actor, userId, narrowing, timeMs } = this.terms
    const version = Math.max(this.terms.version, state.cluster?.commandVersion ?? 1)
    const origin = {
      actor,
      clientAddress: null,
      userAgent: null,
      ...(userId !== null && { userId }),
    }
    this.revision += 1
    const context = new CommandContext(
      rows,
      state,
      this.revision,
      timeMs,
      origin,
      version,
      commandTable,
    )
    const rights = userId === null ? null : state.identities.rightsOf(userId, narrowing)
    if (rights?.permits('update') === false) context.rights = rights
    context.trial = this.trial
    return context
  }

  #refusedFacet(command: ImportCommand, made: UndoRecord | null): 'pool' | 'region' | null {
    if (command.type !== 'subnet.create' || made === null || !('id' in made)) return null
    return command.pool && !this.state.space.node(made.id)?.network.pool ? 'pool' : 'region'
  }

  /** Which kind of thing an id stands for depends on the refusal, so each kind is tried. */
  #plannedIn(refusal: Refusal): PlannedThings {
    const ids = idsIn(refusal)
    const find = <Thing>(lastId: number, byId: (id: number) => Thing | null | undefined) =>
      ids.flatMap(id => (id > lastId ? (byId(id) ?? []) : []))
    const { vrf, network, allocation } = this.#lastIds
    const networks = find(network, id => this.state.space.nodeOfClaims(id)?.network)
    const allocations = find(allocation, id => this.rows.allocation(id))
    ids.push(...[...networks, ...allocations].map(({ vrfId }) => vrfId))
    return { networks, allocations, vrfs: find(vrf, id => this.state.vrfs.get(id)) }
  }
}

function warningSurprises(rows: readonly RowWarning[]): Surprise[] {
  return rows.map(([row, warning]) => ({ row, result: 'warns', warning }))
}

function idsIn(value: object): number[] {
  return Object.entries(value).flatMap(([name, field]) => {
    if (typeof field === 'object' && field !== null) return idsIn(field)
    return typeof field === 'number' && /^id$|Id$/.test(name) ? [field] : []
  })
}
