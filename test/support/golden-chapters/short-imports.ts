// Part of the script for the golden log: imports with short steps and runs of undo records (command version 12).
import { SHORT_IMPORT_VERSION, stepText } from '../../../src/ledger/index.js'
import { variedSteps } from '../../ledger/import-samples.js'
import type { GoldenScript } from '../golden-script.js'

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
