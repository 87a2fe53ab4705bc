// Backup files, and the restore of the state in them. The first byte of an input selects what the rest of it is.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sha256 } from '../../../src/backup/format.js'
import { CHOICE_BYTES, chooseEdit } from '../backup/choose-edit.js'
import { DamageableState, parseJson } from '../backup/damage.js'
import { headerOf, readFile, readRepairedFile, withField, withTrailer } from '../backup/file.js'
import { restore } from '../backup/restore.js'
import { currentState, releasedState, restoredState } from '../backup/states.js'
import type { FuzzTarget, Outcome } from '../target.js'

/** `header FIELD VALUE`, where the value is JSON. `damage.ts` describes the other edits. */
const HEADER_EDIT = /^header (\w+) (.+)$/
const SMALL_STATE = Buffer.from('state')
const EDITS = [
  ...['state.cluster 0 1 100', 'state.applied_term 0 0 1', 'header term 7'],
  ...['state.cluster 0 3 []', '16 1000', '7 0 0 1'],
]
/** One choice for each kind of edit. */
const CHOICES = ['0aaaaaa', '1bbbbbb', '2cccccc', '3dddddd', '4eeeeee', '5ffffff']

class Restorer {
  readonly counts = { 'distinct backups restored with valid checksums': 0, 'of them accepted': 0 }
  /** A restore is slow, and different inputs often make the same file. */
  readonly #outcomes = new Map<string, Outcome>()

  constructor(readonly folder: string) {}

  async run(state: DamageableState, edit: string): Promise<Outcome> {
    const [, field, value = ''] = HEADER_EDIT.exec(edit) ?? []
    const image = field === undefined ? state.damaged(edit) : state.intact
    if (image === null) return 'refusal'
    const intact = headerOf(image)
    const header = field === undefined ? intact : withField(intact, field, parseJson(value))
    const key = sha256(header)
    const known = this.#outcomes.get(key)
    if (known !== undefined) return known
    this.counts['distinct backups restored with valid checksums'] += 1
    const outcome = await restore(header, image, this.folder).catch((error: Error) => {
      error.stack = `After the edit ${edit}: ${error.stack}`
      throw error
    })
    if (outcome === 'result') this.counts['of them accepted'] += 1
    this.#outcomes.set(key, outcome)
    return outcome
  }
}

export async function createTarget(): Promise<FuzzTarget> {
  const folder = mkdtempSync(join(tmpdir(), 'ipam-fuzz-backup-'))
  const restorer = new Restorer(folder)
  const current = await currentState()
  const images = { c: current, o: releasedState(), n: await restoredState(current, folder) }
  // A whole file, and one whose trailer is computed.
  const modes: Record<string, FuzzTarget['run']> = { f: readFile, r: readRepairedFile }
  const seeds = [SMALL_STATE, Buffer.alloc(0)].flatMap(state => [
    `f${withTrailer(headerOf(state), state)}`,
    `r${headerOf(state)}${state}`,
  ])
  // A state's letter is followed by the text of an edit, and its capital letter by the bytes that choose one.
  for (const [letter, image] of Object.entries(images)) {
    const state = new DamageableState(image)
    const capital = letter.toUpperCase()
    modes[letter] = edit => restorer.run(state, edit.toString())
    modes[capital] = bytes =>
      bytes.length > CHOICE_BYTES ? 'refusal' : restorer.run(state, chooseEdit(state, bytes))
    seeds.push(...EDITS.map(edit => letter + edit), ...CHOICES.map(choice => capital + choice))
  }
  return {
    seeds: seeds.map(text => Buffer.from(text)),
    keywords: ['null', 'true', '[]', '{}', '""', '-1', '0.5', '9007199254740991', '{"toString":0}'],
    inputBytesMax: 8192,
    run: input => modes[input.toString('latin1', 0, 1)]?.(input.subarray(1)) ?? 'refusal',
    counts: restorer.counts,
    close: () => rmSync(folder, { recursive: true, force: true }),
  }
}
