// Plans, applies and undoes imports as a node does, but reads the file in this process, which is much quicker.

import { noChoices } from '../../../src/import/choices.js'
import type { PlanOptions, ShownRow } from '../../../src/import/index.js'
import type { ImportExceptions } from '../../../src/ledger/index.js'
import { type Preview, previewOn } from '../../import/plan/rehearsed.js'
import { parseImportFile } from '../../import/read.js'
import type { TestNode } from './test-node.js'

export type Row = Pick<ShownRow, 'row' | 'type' | 'value' | 'result' | 'reason'>
/** `rows` have the results of applying, which may differ from the preview. */
export type Applied = { readonly uid: string; readonly rows: readonly Row[] }

export function preview(node: TestNode, file: Buffer, existing: PlanOptions['existing']): Preview {
  const { nowMs, user } = node
  // A file of one kind may have no column that lets it clear.
  const clusterUuid = node.gateway.store.reads.cluster()?.clusterUuid ?? ''
  const parsed = parseImportFile(file, { ...noChoices, nowMs, clearEmpty: true, clusterUuid })
  return previewOn(node.gateway.store, parsed, { existing }, { user, timeMs: nowMs })
}

export function apply(node: TestNode, { rows, parts }: Preview): Applied {
  const uid = String(node.gateway.store.appliedIndex()).padStart(12, '0')
  const counts = { partCount: parts.count, stepCount: parts.stepCount }
  node.runAsUser({
    type: 'import.create',
    uid,
    name: null,
    about: '{}',
    ...counts,
    ...parts.part(0),
  })
  for (let part = 1; part < parts.count; part++)
    node.runAsUser({ type: 'import.fill', uid, part, ...parts.part(part) })
  node.runAsUser({ type: 'import.apply', uid })
  finishImports(node)
  return { uid, rows: rowsAfterwards(node, uid, rows) }
}

function rowsAfterwards(node: TestNode, uid: string, planned: readonly Row[]): Row[] {
  const rows = [...planned]
  for (const text of node.gateway.store.reads.imports.partExceptions(uid)) {
    const { refused = [], same = [] } = JSON.parse(text)
    for (const [at] of same) rows[at] = { ...(planned[at] as Row), result: 'same' }
    for (const [at, , refusal] of refused)
      rows[at] = { ...(planned[at] as Row), result: 'refused', reason: JSON.stringify(refusal) }
  }
  return rows
}

/** @returns why rows stay, as the undo tells its caller */
export function undo(node: TestNode, { uid }: Applied): string[] {
  node.runAsUser({ type: 'import.undo', uid })
  finishImports(node)
  const parts: ImportExceptions[] = node.gateway.store.reads.imports
    .partExceptions(uid)
    .map(text => JSON.parse(text))
  return parts.flatMap(({ kept = [] }) => kept.map(([, { code }]) => code))
}

/** Does the leader's job. */
export function finishImports(node: TestNode): void {
  for (const { uid, part, step } of node.gateway.store.reads.imports.running(1)) {
    node.run({ type: 'import.advance', uid, part, step })
    finishImports(node)
  }
}

export function isNamed({ result, reason }: Row): boolean {
  return (result === 'left-out' || result === 'refused') && Boolean(reason)
}

export function rowText({ type, value, result, reason }: Row): string {
  return `${type} ${value} is ${result}${reason ? ` (${reason})` : ''}`
}
