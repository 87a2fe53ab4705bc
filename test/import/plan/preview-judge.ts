// Judges a preview by what applying it did: by the import's own rows, and by an admin's exports before and after.
import { isDeepStrictEqual } from 'node:util'
import type { EntryKind } from '../../../src/export/index.js'
import { results } from '../../../src/import/index.js'
import { isDerived, keyOf } from '../../export/properties/field-rules.js'
import type { Fail } from '../../export/properties/run.js'
import type { Fields } from '../../export/properties/test-node.js'
import { type Row, rowText, type Shown } from './preview-desk.js'
import { contains, isAbout, spanOf, spanOfEntry } from './preview-places.js'

export type States = { readonly before: readonly Fields[]; readonly after: readonly Fields[] }
/** An entry that is new, gone or different. */
type Effect = { readonly from: Fields | undefined; readonly to: Fields | undefined }
/** An entry's values by their paths. */
type Leaves = ReadonlyMap<string, unknown>

export function judgeRows(preview: Shown, applied: Shown, fail: Fail): void {
  for (const [name, { about, rows }] of Object.entries({ preview, outcome: applied }))
    for (const result of results) {
      const count = rows.filter(row => row.result === result).length
      // Only the run of a source counts `missing` and `remove`.
      if ((about.summary[result] ?? 0) !== count)
        fail(
          `the summary of the ${name} is wrong`,
          `${about.summary[result]} ${result} for ${count}`,
        )
    }
  if (preview.about.rehearsed === false) fail('it was not rehearsed', preview.about.notes[0])
  if (applied.about.state !== 'applied') fail(`the import is ${applied.about.state}`, '')
  if (applied.rows.length !== preview.rows.length) fail('the number of rows changes', '')
  for (const [at, row] of preview.rows.entries()) {
    const outcome = applied.rows[at] ?? row
    const details = `${rowText(row)}, but then ${rowText(outcome)}`
    if (outcome.result !== row.result)
      fail(
        `${row.type}: ${row.result} becomes ${outcome.result} (${outcome.reason_parts[0]?.code})`,
        details,
      )
    else if (outcome.reason !== row.reason) fail(`${row.type}: the reason changes`, details)
  }
}

/**
 * A refused row loses its step, and so stays refused whether the ledger would refuse it or not. Only a plan that was not
 * rehearsed can tell.
 */
export function judgeRefusals(preview: Shown, bare: Shown, applied: Shown, fail: Fail): void {
  const differs = ({ result }: Row, at: number) => result !== applied.rows[at]?.result
  // After a refused network the file is planned anew, with other rows.
  if (bare.rows.some((row, at) => row.type === 'network' && differs(row, at))) return
  // A repeat has no step, so only a rehearsal gives it the refusal of the row that it repeats.
  const repeatsRefused = ({ type, value, result }: Row, at: number) =>
    result === 'refused' &&
    bare.rows[at]?.result === 'same' &&
    applied.rows
      .slice(0, at)
      .some(first => first.result === 'refused' && first.type === type && first.value === value)
  for (const row of preview.rows.filter((one, at) => differs(one, at) && !repeatsRefused(one, at)))
    fail(`${row.type}: ${row.result}, but not without a rehearsal`, rowText(row))
}

export function judgeState({ rows }: Shown, states: States, fail: Fail): void {
  const effects = effectsOf(states)
  const unclaimed = new Set(effects)
  // Rows name no VRF, and a reservation or range may become an address. So the rows of addresses choose first.
  const added = rows
    .filter(({ result }) => result === 'add')
    .sort((one, other) => Number(other.type === 'address') - Number(one.type === 'address'))
  for (const row of added) {
    const own = [...unclaimed].filter(({ to }) => to !== undefined && isAbout(row, to))
    const effect = own.find(({ from }) => from === undefined) ?? own.find(replacesLease)
    if (effect === undefined) fail(`${row.type}: what is added is not there`, rowText(row))
    else unclaimed.delete(effect)
  }
  for (const row of rows.filter(({ result }) => result === 'change')) {
    const own = effects.filter(({ from, to }) => from && to && isAbout(row, to))
    const losesGateway = rows.some(other => takesGateway(other, row.value))
    const lasting = row.changes.filter(
      change => !(losesGateway && change.field === 'gateway') && !repeatsMask(row, change, states),
    )
    if (losesGateway && lasting.length === 0) continue
    const shown = own.filter(effect => lasting.every(change => shows(effect, change)))
    if (shown.length === 0)
      fail(`${row.type}: what is changed is not so`, `${rowText(row)}: ${JSON.stringify(own)}`)
    for (const effect of shown) unclaimed.delete(effect)
  }
  for (const row of rows.filter(({ result }) => result === 'same'))
    if (!isThere(row, states, rows))
      fail(`${row.type}: what is the same is not there`, rowText(row))
  const writing = rows.filter(({ result }) => result === 'add' || result === 'change')
  for (const effect of unclaimed) {
    if (writing.some(row => entails(row, effect))) continue
    const entry = (effect.to ?? effect.from) as Fields
    const about = rows.filter(row => isAbout(row, entry)).map(rowText)
    const what = effect.from ? (effect.to ? 'changes' : 'goes') : 'appears'
    fail(
      `${entry.entry}: it ${what}, and no row says so`,
      `${JSON.stringify(effect)} ${about.join('; ')}`,
    )
  }
}

/** Nobody has touched the state in between, so it must be as before. */
export function judgeUndo({ rows }: Shown, states: States, fail: Fail): void {
  const staying = rows.filter(({ reason_parts: [first] }) => first?.code === 'row-stays')
  // What that network needs stays with it.
  if (staying.some(row => hasNowhereToReturn(row, states))) return
  for (const row of staying)
    fail(`${row.type}: the undo leaves it (${row.reason_parts[1]?.code})`, rowText(row))
  for (const effect of staying.length === 0 ? effectsOf(states) : []) {
    const what = effect.from ? (effect.to ? 'differs' : 'is gone') : 'is left'
    fail(`${(effect.to ?? effect.from)?.entry}: after the undo it ${what}`, JSON.stringify(effect))
  }
}

/** A new network with older addresses stays if no plain network lay around them, or if it is a pool or region. */
function hasNowhereToReturn({ type, value }: Row, { before, after }: States): boolean {
  if (type !== 'network') return false
  const span = spanOf(value)
  const isIpPool = ({ entry, kind }: Fields) => entry === 'pool' && kind === 'ip'
  const isFacet = (one: Fields) => one.entry === 'region' || isIpPool(one)
  const older = before.filter(one => (one.address ?? one.block) && contains(span, spanOfEntry(one)))
  const isPool = (one: Fields) => (pool: Fields) => isIpPool(pool) && pool.network === one.network
  const isFixed = after.some(one => isFacet(one) && one.network === value)
  return older.some(one => isFixed || one.network === undefined || before.some(isPool(one)))
}

function effectsOf({ before, after }: States): Effect[] {
  const [old, now] = [before, after].map(
    entries => new Map(entries.map(entry => [keyOf(entry), entry])),
  ) as [Map<string, Fields>, Map<string, Fields>]
  return [...new Set([...old.keys(), ...now.keys()])]
    .map(key => {
      const from = old.get(key)
      const to = withoutKeptMask(now.get(key), from)
      return { from: from && withoutDerived(from), to: to && withoutDerived(to) }
    })
    .filter(({ from, to }) => !isDeepStrictEqual(from, to))
}

/** Whether the row only spells out the mask that its entry had from its network. */
function repeatsMask(row: Row, { field, to }: Row['changes'][number], { before }: States): boolean {
  const hasThatMask = (entry: Fields) =>
    entry.custom_fields?.mask_length === undefined && String(entry.network).endsWith(`/${to}`)
  return field === 'mask_length' && before.some(entry => isAbout(row, entry) && hasThatMask(entry))
}

/** An entry keeps its mask when it passes to a new network and back, and the export may then spell that mask out. */
function withoutKeptMask(
  entry: Fields | undefined,
  former: Fields | undefined,
): Fields | undefined {
  if (entry === undefined || former === undefined) return entry
  const { custom_fields: { mask_length: mask, ...others } = {}, ...fields } = entry
  const formerMask = former.custom_fields?.mask_length
  const isKept = formerMask === undefined && String(former.network).endsWith(`/${mask}`)
  if (!isKept) return entry
  return Object.keys(others).length === 0 ? fields : { ...fields, custom_fields: others }
}

/** A new network takes in what lies there, which is no change of those things. */
function withoutDerived(entry: Fields): Fields {
  const isKept = (field: string) => !isDerived(entry.entry as EntryKind, field)
  return Object.fromEntries(Object.entries(entry).filter(([field]) => isKept(field)))
}

function replacesLease({ from }: Effect): boolean {
  return from?.tags?.includes('status=dhcp') ?? false
}

/** A row names fields in words of its own and shortens values, so the value is looked for in all that changed. */
function shows({ from = {}, to = {} }: Effect, change: Row['changes'][number]): boolean {
  const [old, now] = [leavesOf(from), leavesOf(to)]
  const differing = (one: Leaves, other: Leaves) =>
    [...one].filter(([path, value]) => !isDeepStrictEqual(other.get(path), value))
  if (change.to === '') return differing(old, now).length > 0
  const texts = differing(now, old).map(([path, value]) =>
    value === '' && path.startsWith('dhcp_host_settings.')
      ? 'none'
      : [value].flat().join(', ').replace(/\s+/g, ' '),
  )
  const wanted = change.to.replace(/…$/, '').split(', ')
  return wanted.every(part => texts.some(text => text.includes(part.trim())))
}

function leavesOf(entry: Fields, prefix = ''): Leaves {
  return new Map(
    Object.entries(entry).flatMap(([name, value]): [string, unknown][] =>
      typeof value === 'object' && !Array.isArray(value)
        ? [...leavesOf(value, `${name}.`)]
        : [[prefix + name, value]],
    ),
  )
}

function isThere(row: Row, { after }: States, rows: readonly Row[]): boolean {
  if (after.some(entry => isAbout(row, entry) || entry.gateway === row.value)) return true
  const span = spanOf(row.value)
  const isBlock = ({ block }: Fields) =>
    block && contains(span, spanOf(block)) && contains(spanOf(block), span)
  // Other programs list a block as a network.
  if (row.type === 'network' && after.some(isBlock)) return true
  // A range may have nothing left but addresses with rows of their own.
  return (
    row.type === 'range' &&
    rows.some(other => other !== row && contains(spanOf(row.value), spanOf(other.value)))
  )
}

function takesGateway({ reason_parts: parts }: Row, cidr: string): boolean {
  return parts.some(({ code, fields }) => code === 'row-takes-gateway' && fields.cidr === cidr)
}

/** What the manual says that a row does beside its own entry. */
function entails(row: Row, { from, to }: Effect): boolean {
  const entry = (to ?? from) as Fields
  if (entry.entry === 'network' && takesGateway(row, entry.network))
    return isDeepStrictEqual({ ...from, gateway: null }, { gateway: null, ...to })
  // The first lease opens the run of its scope as a range.
  const isScope = entry.tags?.includes('status=dhcp') && /range$/.test(entry.entry)
  return isScope && row.type === 'address' && contains(spanOfEntry(entry), spanOf(row.value))
}
