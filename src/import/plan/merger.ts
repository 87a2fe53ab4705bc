// Gives the verdict on a row whose thing exists already, or is in an earlier row.
import type { Entry, EntryField, EntryKind } from '../../export/index.js'
import { type Clause, clause } from '../clauses/clause.js'
import type { Compared } from '../rows.js'
import { Comparison, type ObstacleOf, valueIn } from './comparison.js'
import type { FieldRule, FieldTable } from './entry-fields.js'
import type { SourcePlan } from './sources/source-plan.js'
import type { SourceEntry } from './sources/types.js'
import type { MergeMode, PlanningState, Step } from './types.js'
import { changeVerdict, leftOut, refused, unchangedVerdict, type Verdict } from './verdict.js'

type Values = Omit<Entry, 'entry'>
/** Why fields cannot change in this row, although they usually can. */
export type Obstacles = { readonly [Field in EntryField]?: Clause | false | null | undefined }
export type MergeTerms<Set> = {
  /** Without it, nothing is changed. */
  readonly step?: ((set: Set) => Step) | null
  readonly obstacles?: Obstacles
  /** What else of the row is left out. */
  readonly lost?: readonly Clause[]
}

export class Merger {
  /** Set only in a source's run. */
  source: SourcePlan | null = null
  /** By type and key. */
  readonly #firstItems = new Map<string, Compared>()

  constructor(
    readonly state: PlanningState,
    readonly mode: MergeMode,
    /** Whether it edits an entry of the running source, which must become what a first import would create. */
    readonly isOfSource = false,
  ) {}

  /** The merger for a row whose entry exists. A source overwrites its own entries, and only compares the others. */
  forEntry(entry: SourceEntry): Merger {
    return this.source?.claim(entry) ? new Merger(this.state, 'overwrite', true) : this
  }

  verdict<Kind extends EntryKind, Of extends Compared, Set>(
    table: FieldTable<Kind, Of, Set>,
    stored: Values,
    item: NoInfer<Of>,
    { step: stepOf, obstacles = {}, lost = [] }: MergeTerms<NoInfer<Set>> = {},
  ): Verdict {
    const isBadName = item.own?.written.hostname !== undefined
    const obstacleOf = (field: EntryField, rule: FieldRule): Clause | null => {
      if (obstacles[field]) return obstacles[field]
      if ('fixed' in rule) return rule.fixed
      if (field === 'hostname' && isBadName) return clause('row-bad-hostname')
      // In other files, the time may be that of a lease, or of a warranty.
      const isTrusted = item.own !== undefined || this.isOfSource
      if (field === 'expires_at' && !isTrusted && stored.expires_at === undefined)
        return clause('row-never-expires')
      return null
    }
    const compared = (mode: MergeMode) => compare(table, stored, item, mode, obstacleOf)
    const conflict = item.own?.conflict
    if (conflict && compared('overwrite').changes.length > 0) return refused(...conflict)
    const { set, changes, kept, isOther } = compared(stepOf ? this.mode : 'keep')
    if (!stepOf || changes.length === 0) return unapplied([...kept, ...lost])
    const step = stepOf(set as Set)
    const obstacle = isOther && this.mode === 'fill' && clause('row-other-thing')
    return obstacle
      ? unapplied([...compared('keep').kept.filter(one => one !== obstacle), ...lost, obstacle])
      : changeVerdict(step, changes, [...kept, ...lost])
  }

  /** A thing gets only one step, so that it can be undone. @returns null for the first row with that key */
  repeated<Kind extends EntryKind, Of extends Compared, Set>(
    table: FieldTable<Kind, Of, Set>,
    key: string,
    item: NoInfer<Of>,
  ): Verdict | null {
    const first = this.#firstItems.get(key)
    if (first !== undefined) return repeatVerdict(table, first, item, clause('row-twice'))
    this.#firstItems.set(key, item)
    return null
  }
}

type AnyTable = { readonly rules: object }

/** For a further row of one thing. */
export function repeatVerdict(
  table: AnyTable,
  first: Compared,
  item: Compared,
  reason: Clause,
): Verdict {
  const values = rulesOf(table).map(([field, rule]) => [field, valueIn(first, field, rule)])
  const { keptFields } = compare(table, Object.fromEntries(values), item, 'keep', () => null)
  return keptFields.length === 0
    ? unchangedVerdict(reason)
    : leftOut(
        reason,
        clause('row-rows-differ-in', { fields: keptFields.join(', ') }),
        clause('row-first-counts'),
      )
}

function compare(
  table: AnyTable,
  stored: Values,
  item: Compared,
  mode: MergeMode,
  obstacleOf: ObstacleOf,
): Comparison {
  const comparison = new Comparison(item, mode)
  for (const [field, rule] of rulesOf(table))
    comparison.field(field, rule, stored[field], obstacleOf)
  return comparison
}

type Rules = readonly (readonly [EntryField, FieldRule])[]
const rulesByTable = new Map<AnyTable, Rules>()

function rulesOf(table: AnyTable): Rules {
  return rulesByTable.getOrInsertComputed(
    table,
    ({ rules }) =>
      Object.entries(rules).filter(([, rule]) => rule !== 'key') as [EntryField, FieldRule][],
  )
}

function unapplied(kept: readonly Clause[]): Verdict {
  return kept.length === 0 ? unchangedVerdict() : leftOut(clause('row-exists'), ...kept)
}
