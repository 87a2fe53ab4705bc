// Part of the script for the golden log: imports with short steps and runs of undo records (command version 12).
import { PART_STEPS_MAX, SHORT_IMPORT_VERSION, stepText } from '../../../src/ledger/index.js'
import { hostsIn, variedSteps } from '../../ledger/import-samples.js'
import { subnet } from '../../ledger/office.js'
import { foundingCommand } from '../golden-recorder.js'
import type { GoldenScript } from '../golden-script.js'

/** Three imports of version 11 meet the upgrade: previewed, applied up to the middle of a part, and applied. */
export function importsAcrossUpgrade(script: GoldenScript): void {
  const uids = ['previewed', 'half-applied', 'applied']
  for (const [at, uid] of uids.entries()) {
    const commands = [
      subnet(`10.${70 + at}.0.0/22`),
      ...hostsIn(`10.${70 + at}`, PART_STEPS_MAX + 5),
    ]
    create(
      script,
      uid,
      commands.map((command, row) => stepText({ row, command }, 11)),
    )
  }
  for (const uid of uids.slice(1)) script.run({ type: 'import.apply', uid })
  script.run({ type: 'import.advance', uid: 'half-applied', part: 0, step: 0 })
  finish(script, 'applied', 'applied')
  const upgrade = { ...foundingCommand, members: [] }
  script.run(upgrade, { version: SHORT_IMPORT_VERSION })
  script.restart()
  script.run({ type: 'import.apply', uid: 'previewed' })
  for (const uid of uids) finish(script, uid, 'applied')
  for (const uid of uids) undo(script, uid)
}

/** The second import stays applied, so that the state's hash covers its runs. */
export function shortImports(script: GoldenScript): void {
  const steps = variedSteps.map(step => stepText(step, SHORT_IMPORT_VERSION))
  for (const uid of ['undone', 'kept']) {
    create(script, uid, steps)
    script.run({ type: 'import.apply', uid })
    finish(script, uid, 'applied')
    script.restart()
    if (uid === 'undone') undo(script, uid)
  }
}

export function create(script: GoldenScript, uid: string, steps: readonly string[]): void {
  const header = { uid, name: null, about: '{}', partCount: 1, stepCount: steps.length }
  script.run({ type: 'import.create', ...header, rows: '', steps: `[${steps.join(',')}]` })
}

export function undo(script: GoldenScript, uid: string): void {
  script.run({ type: 'import.undo', uid })
  finish(script, uid, 'undone')
}

export function finish(script: GoldenScript, uid: string, state: 'applied' | 'undone'): void {
  for (let at = script.import(uid); at !== null && at.state !== state; at = script.import(uid))
    script.run({ type: 'import.advance', uid, part: at.part, step: at.step })
}
