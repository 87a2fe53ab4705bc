// Imports one file after another into a state, and has each judged.
import { FileRefused, mergeModes } from '../../../src/import/index.js'
import { isUnheld, reservationText } from '../../../src/ledger/index.js'
import { fileOf } from '../../export/properties/edited-file.js'
import type { Fail } from '../../export/properties/run.js'
import type { Fields } from '../../export/properties/test-node.js'
import { addAdmin, addMember, addNarrowedToken, type Caller } from './preview-callers.js'
import { Chance } from './preview-chance.js'
import type { Desk, Row, Upload } from './preview-desk.js'
import { directedImports } from './preview-directed.js'
import { fileMakers } from './preview-files.js'
import { judgeRefusals, judgeRows, judgeState, judgeUndo } from './preview-judge.js'
import { type File, tableFiles } from './preview-samples.js'

export type Case = {
  readonly file: string
  readonly caller: Caller['kind']
  readonly existing: string
  readonly rows: readonly Row[]
  readonly ledgerCodes: readonly string[]
  readonly hasFailed: boolean
}
/** `other` is the export of another state. */
export type Sources = {
  readonly seed: number
  readonly other: readonly Fields[]
  readonly samples: readonly File[]
}

const ROUND_COUNT = 2
const SHOWN_FILE_CHARS_MAX = 3000

export async function runCases(
  desk: Desk,
  { seed, other, samples }: Sources,
  fail: Fail,
): Promise<Case[]> {
  const { node } = desk
  const chance = new Chance(seed)
  const admin = addAdmin(desk)
  const cases: Case[] = []
  let entries = await node.entries()
  const run = async (
    file: File | Upload,
    caller: Caller,
    undoProbability: number,
  ): Promise<void> => {
    const upload = 'options' in file ? file : { ...file, options: drawOptions(chance) }
    const preview = await desk.preview(caller.token, upload).catch(unlessFileRefused)
    if (preview === null) return
    let hasFailed = false
    const failCase: Fail = (kind, details) => {
      hasFailed = true
      fail(kind, `${details}\n${caseText(upload, caller)}`)
    }
    const isDoubted = chance.is(0.3) && preview.ledgerCodes.length > 0
    const bare = isDoubted ? await desk.previewUnrehearsed(caller.token, upload) : null
    const unheld = unheldOf(desk)
    const applied = await desk.apply(caller.token, bare ?? preview)
    const states = { before: entries, after: await node.entries() }
    if (bare !== null) judgeRefusals(preview, bare, applied, failCase)
    else {
      judgeRows(preview, applied, failCase)
      judgeState(preview, states, failCase)
    }
    const [{ existing }, { rows, ledgerCodes }] = [upload.options, preview]
    cases.push({ file: file.name, caller: caller.kind, existing, rows, ledgerCodes, hasFailed })
    entries = states.after
    if (applied.about.made === 0 || !chance.is(undoProbability)) return
    // The world is small, and would soon be full.
    const undone = await desk.undo(admin.token, applied)
    entries = await node.entries()
    judgeUndo(undone, { before: states.before, after: entries }, failCase)
    if (unheldOf(desk).join() !== unheld.join())
      failCase('the undo leaves other addresses kept', `${unheld} -> ${unheldOf(desk)}`)
  }
  const drawConfined = () => (chance.is(0.7) ? addMember : addNarrowedToken)(desk, entries, chance)

  const otherExport = { name: 'the export of another state', bytes: fileOf('json', other) }
  for (let round = 0; round < ROUND_COUNT; round++) {
    const confined = drawConfined()
    const caller = round % 2 === 0 ? admin : confined
    await run(otherExport, caller, 1)
    for (const make of fileMakers) {
      const file = make({ entries: [...entries, ...other], chance, nowMs: node.nowMs })
      await run(file, chance.oneOf(admin, confined), 0.6)
    }
  }
  // These stay, so that each meets those before it, and a second import meets the first.
  for (const file of [...samples, ...(await tableFiles(seed, 3))])
    for (const caller of chance.is(0.4) ? [drawConfined(), admin] : [admin])
      await run(file, caller, 0)
  for (const { upload, caller } of directedImports(desk, admin)) await run(upload, caller, 0)
  return cases
}

/** The addresses that scans have reserved or imports keep, which no export has. */
function unheldOf({ node }: Desk): string[] {
  return node.gateway.store.reads
    .activeReservations({ afterId: 0, limit: 1_000_000 })
    .filter(isUnheld)
    .map(one => `${one.vrfId} ${reservationText(one)} ${one.holder}`)
    .sort()
}

export function drawOptions(chance: Chance): Upload['options'] {
  return {
    vrf: chance.is(0.9) ? 'default' : chance.oneOf('red', 'edge'),
    existing: chance.among(mergeModes),
    outside: chance.is(0.2),
    leases: chance.is(0.8),
    zones: chance.is(0.6),
  }
}

export function unlessFileRefused(error: unknown): null {
  if (error instanceof FileRefused) return null
  throw error
}

export function caseText({ name, bytes, options }: Upload, caller: Caller): string {
  const text = bytes.includes(0) ? '' : String(bytes).slice(0, SHOWN_FILE_CHARS_MAX)
  return `by ${caller.text}, with ${JSON.stringify(options)}, of ${name}:\n${text}`
}
