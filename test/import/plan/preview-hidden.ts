// Previews the same files as a confined caller, before and after an admin changes what is hidden from her.
import { isDeepStrictEqual } from 'node:util'
import { fileOf } from '../../export/properties/edited-file.js'
import type { Fail } from '../../export/properties/run.js'
import type { Fields } from '../../export/properties/test-node.js'
import { addAdmin, addMember, addNarrowedToken, type Caller } from './preview-callers.js'
import { caseText, drawOptions, unlessFileRefused } from './preview-cases.js'
import { Chance } from './preview-chance.js'
import { type Desk, type Row, rowText, type Shown, type Upload } from './preview-desk.js'
import { fileMakers } from './preview-files.js'
import { overlaps, spanOf } from './preview-places.js'
import { occupantsOf, rewritten, secretNamesakes, secretsIn } from './preview-secrets.js'

export type Tally = {
  readonly previewCount: number
  readonly hiddenCount: number
  readonly outsideCount: number
}
/** `entries` is the admin's export of the state. */
type Seen = { readonly preview: Shown; readonly entries: readonly Fields[] }

export async function checkHidden(desk: Desk, seed: number, fail: Fail): Promise<Tally[]> {
  const chance = new Chance(seed)
  const admin = addAdmin(desk)
  const entries = await desk.node.entries()
  const tallies: Tally[] = []
  for (const add of [addMember, addNarrowedToken]) {
    const material = { entries, chance, nowMs: desk.node.nowMs }
    const whole = { name: 'the whole export', bytes: fileOf('json', entries) }
    const files = [whole, ...fileMakers.map(make => make(material))]
    const uploads = files.map(file => ({ ...file, options: drawOptions(chance) }))
    tallies.push(
      await comparePair(desk, { admin, caller: add(desk, entries, chance, false) }, uploads, fail),
    )
  }
  return tallies
}

async function comparePair(
  desk: Desk,
  { admin, caller }: { readonly admin: Caller; readonly caller: Caller },
  uploads: readonly Upload[],
  fail: Fail,
): Promise<Tally> {
  const previewAll = async (): Promise<(Seen | null)[]> => {
    const [entries, all] = [await desk.node.entries(), [] as (Seen | null)[]]
    for (const upload of uploads) {
      const preview = await desk.preview(caller.token, upload).catch(unlessFileRefused)
      all.push(preview && { preview, entries })
    }
    return all
  }
  const shown = await exportFor(desk, caller)
  const first = await previewAll()
  const outside = first
    .flatMap(seen => seen?.preview.rows ?? [])
    .filter(row => isOutside(row, caller, shown))
  const occupants = occupantsOf(outside.filter(row => spanOf(row.value) !== null))
  const batches = [rewritten(await desk.node.entries(), shown), ...secretNamesakes, occupants]
  const secrets = await importUnseen(desk, { admin, caller }, batches)
  const second = await previewAll()
  for (const [at, upload] of uploads.entries()) {
    const [one, other] = [first[at], second[at]]
    const failCase: Fail = (kind, details) => fail(kind, `${details}\n${caseText(upload, caller)}`)
    if (!one !== !other) failCase('the file is refused in only one state', '')
    if (!one || !other) continue
    const known = String(upload.bytes) + JSON.stringify([shown, caller.scopes])
    checkNames(other, one, known, failCase)
    checkNames(one, other, known, failCase)
    compareRows(
      [one, other].map(({ preview }) => preview.rows.filter(row => isOutside(row, caller, shown))),
      failCase,
    )
  }
  for (const secret of secrets.toReversed()) await desk.undo(admin.token, secret)
  const hiddenCount = secrets.reduce((sum, { about }) => sum + about.made, 0)
  return { previewCount: second.filter(Boolean).length, hiddenCount, outsideCount: outside.length }
}

async function exportFor(desk: Desk, { token }: Caller): Promise<Fields[]> {
  return (await desk.call(token, 'GET', '/api/v1/export?format=json')).entries
}

/** Her own export decides what is hidden: a batch that changes it is undone. */
async function importUnseen(
  desk: Desk,
  { admin, caller }: { readonly admin: Caller; readonly caller: Caller },
  batches: readonly (readonly Fields[])[],
): Promise<Shown[]> {
  const shown = await exportFor(desk, caller)
  const kept: Shown[] = []
  for (const entries of batches.filter(({ length }) => length > 0)) {
    const options = { vrf: 'default', existing: 'overwrite', outside: true } as const
    const upload = { name: 'secrets', bytes: fileOf('json', entries), options }
    const applied = await desk.apply(admin.token, await desk.preview(admin.token, upload))
    if (isDeepStrictEqual(await exportFor(desk, caller), shown)) kept.push(applied)
    else await desk.undo(admin.token, applied)
  }
  return kept
}

/** A row does not name its VRF or pool, so it counts only if it is outside her grants in whichever it means. */
function isOutside({ type, value }: Row, { scopes }: Caller, shown: readonly Fields[]): boolean {
  const has = (kind: string) => scopes.some(scope => scope.kind === kind)
  if (type === 'vrf') return !shown.some(({ vrf }) => vrf === value)
  if (type === 'number') return !has('number-pool')
  if (type === 'zone' || type === 'record') return !has('zone')
  return !scopes.some(({ cidr }) => cidr !== null && overlaps(spanOf(cidr), spanOf(value)))
}

/** @param known what she wrote or may read */
function checkNames(seen: Seen, other: Seen, known: string, fail: Fail): void {
  const textsOf = ({ preview: { about, rows } }: Seen): string[] =>
    [about.notes, about.note_parts, ...rows].map(part => JSON.stringify(part))
  const texts = textsOf(seen)
  // An undo may leave some secrets of an earlier pair, in a place that this caller sees.
  const told = new Set(secretsIn(known))
  for (const text of texts)
    if (secretsIn(text).some(secret => !told.has(secret))) fail('a hidden name appears', text)
  const cidrsOf = ({ entries }: Seen) =>
    new Set<string>(entries.flatMap(({ network }) => network ?? []))
  const elsewhere = cidrsOf(other)
  for (const cidr of cidrsOf(seen)) {
    // A network that the preview works out from the file may be a hidden one by chance.
    const isWorkedOut = [seen, other].some(({ preview }) =>
      preview.rows.some(row => needs(row, cidr)),
    )
    const isCoincidence = !elsewhere.has(cidr) && textsOf(other).some(text => text.includes(cidr))
    if (known.includes(cidr) || isWorkedOut || isCoincidence) continue
    const text = texts.find(one => one.includes(cidr))
    if (text !== undefined) fail('a hidden CIDR appears', `${cidr} in ${text}`)
  }
}

function needs({ value, reason_parts }: Row, cidr: string): boolean {
  return (
    value === cidr ||
    reason_parts.some(
      ({ code, fields }) => code === 'row-network-impossible' && fields.cidr === cidr,
    )
  )
}

function compareRows([one = [], other = []]: readonly (readonly Row[])[], fail: Fail): void {
  const at = [...one, null].findIndex((row, index) => !isDeepStrictEqual(row, other[index] ?? null))
  if (at === -1) return
  const texts = [one[at], other[at]].map(row => (row ? rowText(row) : 'no row'))
  fail(
    `${(one[at] ?? other[at])?.type}: a row outside her grants depends on what is there`,
    texts.join(', but then '),
  )
}
