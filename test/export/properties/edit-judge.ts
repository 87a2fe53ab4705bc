// Imports one edit, judges what became of it, and undoes it.

import { isDeepStrictEqual } from 'node:util'
import { FileRefused } from '../../../src/import/refusal.js'
import { isOldVlanLink } from '../../../src/ledger/index.js'
import { type Difference, differences, differenceText } from './differences.js'
import { fileOf } from './edited-file.js'
import { type Edit, editText } from './edits.js'
import { dependents, isDerived, isIdentifying, keyOf, meaningOf } from './field-rules.js'
import { apply, isNamed, preview, type Row, rowText, undo } from './quick-import.js'
import type { Fail } from './run.js'
import type { Fields, TestNode } from './test-node.js'

/**
 * `named late`: only after applying. `no change`: the edited row says what is there already. `network stays`: it made a
 * network that adopted something older, which the undo cannot delete and says so.
 */
export type Fate = 'applied' | 'named' | 'named late' | 'no change' | 'network stays' | 'failed'
/** The exported entries, by `keyOf`. */
export type State = Readonly<Record<string, Fields>>
type Trial = {
  readonly planned: readonly Row[]
  readonly rows: readonly Row[]
  readonly after: State
  readonly undone: State
  readonly kept?: readonly string[]
}
type Fault = readonly [kind: string, difference?: Difference]

export async function stateOf(node: TestNode): Promise<State> {
  return Object.fromEntries((await node.entries()).map(entry => [keyOf(entry), entry]))
}

export async function judgeEdit(
  node: TestNode,
  before: State,
  edit: Edit,
  fail: Fail,
): Promise<Fate> {
  const trial = await tryEdit(node, before, edit).catch((error: Error) => error)
  if (trial instanceof FileRefused && edit.typed === undefined) return 'named'
  if (trial instanceof Error) {
    fail(`${edit.entry.entry}: ${trial.message.replace(/\d+/g, 'N')}`, editText(edit))
    return 'failed'
  }
  const verdict = verdictOf(before, edit, trial)
  if (typeof verdict === 'string') return verdict
  const [kind, difference] = verdict
  const rows = trial.rows.filter(row => row.result !== 'same' || !edit.hasAllRows).map(rowText)
  const details = [editText(edit), ...rows, ...(difference ? [differenceText(difference)] : [])]
  fail(`${edit.entry.entry}.${edit.field}: ${kind}`, details.join('; '))
  return 'failed'
}

async function tryEdit(node: TestNode, before: State, edit: Edit): Promise<Trial> {
  const { entry, field, typed, format, hasAllRows } = edit
  const edited = { ...entry, [field]: typed }
  // A whole export keeps its stamps, and a single row stands for a file that a script has written.
  const entries = hasAllRows
    ? (await node.stampedEntries()).map(one =>
        keyOf(one) === keyOf(entry) ? { ...one, ...edited } : one,
      )
    : [edited]
  const file = fileOf(format, entries, typed === undefined ? field : undefined)
  const plan = preview(node, file, 'overwrite')
  const planned = plan.rows
  if (plan.parts.stepCount === 0) return { planned, rows: planned, after: before, undone: before }
  const applied = apply(node, plan)
  const after = await stateOf(node)
  const kept = undo(node, applied)
  node.runAsUser({ type: 'import.delete', uid: applied.uid })
  return { planned, rows: applied.rows, after, kept, undone: await stateOf(node) }
}

function verdictOf(
  before: State,
  asTyped: Edit,
  { planned, rows, after, undone, kept }: Trial,
): Fate | Fault {
  const edit = asStored(asTyped)
  const { entry, field, typed } = edit
  const meant = { ...entry, [field]: meaningOf(entry, field, typed) }
  const changes = differences(before, after)
  const stray = changes.find(change => !follows(change, edit, meant))
  if (stray) return ['something else changed', stray]
  const isAdoption = ({ path: [, name], from, to }: Difference) =>
    name === 'network' || name === 'outside' || (from === undefined && to.entry === 'network')
  const isKept = kept?.includes('network-in-use') === true
  const left = differences(before, undone).find(one => !(isKept && isAdoption(one)))
  if (left) return ['the undo left a difference', left]
  if (typed === undefined && changes[0]) return ['a removed column changed it', changes[0]]
  if (isKept) return 'network stays'
  if (planned.some(isNamed)) return 'named'
  if (rows.some(isNamed)) return 'named late'

  const found = after[keyOf(meant)]
  const isThere = found !== undefined && isDeepStrictEqual(found[field], meant[field])
  const isAnnounced = rows.some(({ result }) => result === 'add' || result === 'change')
  if (!isAnnounced) return isThere && changes.length === 0 ? 'no change' : ['silently the same']
  if (!isThere)
    return ['the value is not there', { path: [field], from: entry[field], to: found?.[field] }]
  return changes.length > 0 ? 'applied' : ['a change was announced, and none made']
}

/** Where nothing is served, an import keeps DHCP settings as custom fields, ready for a take-over. */
function asStored(edit: Edit): Edit {
  const { entry, field, typed } = edit
  if (field !== 'dhcp_settings' || field in entry) return edit
  return { ...edit, field: 'custom_fields', typed: { ...entry.custom_fields, ...typed } }
}

/** Whether the change is the edit itself, or follows from it. */
function follows({ path, from, to }: Difference, { entry, field }: Edit, meant: Fields): boolean {
  const [key = '', changed = ''] = path
  const isOwn = key === keyOf(meant)
  // Beside a VLAN, another number in the custom field `vlan` is an earlier release's link, which is not carried.
  if (isOwn && field === 'vlan' && changed === 'custom_fields') {
    const { vlan, ...others } = from ?? {}
    return isOldVlanLink(vlan, meant.vlan ?? null) && differences(others, to ?? {}).length === 0
  }
  const isElsewhere = isDerived(entry.entry, field) && meant[field] !== entry[field]
  if (!isIdentifying(entry.entry, field) && !isElsewhere)
    return isOwn && (changed === field || (changed === dependents[field] && to === undefined))
  // Another thing may need a place to be in, and a new network adopts what lies in it.
  const isNewPlace = from === undefined && ['vrf', 'network', 'pool'].includes(to.entry)
  return (
    (isOwn && isIdentifying(entry.entry, field)) ||
    isNewPlace ||
    isDerived(key.split(' ')[0] as Fields['entry'], changed)
  )
}
