// Continues an episode of the walk behind the HTTP server. It makes a random action, undoes it as a user would, and
// compares the exports: the undo must restore the earlier one, or change nothing.
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Command } from '../../../../src/ledger/index.js'
import { differences, differenceText } from '../../../export/properties/differences.js'
import { finishImports } from '../../../export/properties/quick-import.js'
import type { Fail } from '../../../export/properties/run.js'
import type { Fields, TestNode } from '../../../export/properties/test-node.js'
import { seededRandom } from '../../../support/seeded-random.js'
import { Draw } from '../draw.js'
import { drawCommand } from '../generators.js'

/** The commands whose action can be undone. */
const undoableTypes = [
  'allocation.create',
  'allocation.update',
  'allocation.renew',
  'allocation.release',
  'allocation.restore',
  'allocation.move',
  'block.allocate',
  'bulk',
  'transaction',
  'holder.release',
  'reservation.add',
  'reservation.update',
  'reservation.drop',
  'range.create',
  'range.update',
  'range.delete',
  'range.open',
  'network.create',
  'network.update',
  'network.resize',
  'network.split',
  'network.merge',
  'network.move',
  'network.delete',
  'network.delete-with-contents',
  'subnet.create',
  'subnet.update',
  'site.rename',
  'site.delete',
  'vrf.update',
  'pool.create',
  'number-pool.create',
  'number-pool.delete',
  'number.allocate',
  'number.update',
  'number.release',
  'zone.create',
  'zone.update',
  'zone.delete',
  'record.create',
  'record.update',
  'record.delete',
  'dhcp.set',
  'dhcp.off',
] as const satisfies readonly Command['type'][]

export const undoableKinds = [...undoableTypes, 'several requests', 'import'] as const
export type ActionKind = (typeof undoableKinds)[number]

const TRIES_MAX = 12
/** The share of actions that stay, so that the state keeps changing. */
const KEPT_RATE = 0.25

/** @param undone collects the kinds of action that were undone */
export async function walkActions(
  node: TestNode,
  seed: number,
  fail: Fail,
  undone: Set<ActionKind>,
): Promise<void> {
  const random = seededRandom(seed)
  const newDraw = (): Draw => new Draw(random, node.gateway.store.reads, node.nowMs, 0.1, false)
  const kinds = [...undoableKinds, ...Array<ActionKind>(8).fill('several requests')]
    .map(kind => ({ kind, order: random() }))
    .sort((a, b) => a.order - b.order)
  let before = await exportOf(node)
  for (const { kind } of kinds) {
    const types = kind === 'import' ? await importFile(node, newDraw()) : act(node, newDraw, kind)
    if (types.length === 0) continue
    const after = await exportOf(node)
    if (random() < KEPT_RATE) {
      before = after
      continue
    }
    const failUndo = (what: string): void => fail(`${kind}: ${what}`, types.join())
    const { isUndone, withholdsName } = await undoNewestAction(node, failUndo)
    const now = await exportOf(node)
    const verb = isUndone ? 'undone' : 'refused'
    for (const { field, text } of differencesOf(isUndone ? before : after, now)) {
      if (withholdsName && field === 'address unpublished') continue
      fail(`${kind} was ${verb}, and the export differs in ${field}`, `${types}: ${text}`)
    }
    if (isUndone) undone.add(kind)
    before = now
  }
}

/** @returns the types of the commands that changed something */
function act(node: TestNode, newDraw: () => Draw, kind: Exclude<ActionKind, 'import'>): string[] {
  const id = newDraw().uid()
  const attempt = (type: Command['type']): string[] => {
    for (let left = TRIES_MAX; left > 0; left--) {
      const draw = newDraw()
      const command = draw.sensible(() => drawCommand(draw, type))
      if (changes(node, () => node.tryAsUser(command, { id }))) return [type]
    }
    return []
  }
  if (kind === 'several requests')
    return newDraw()
      .list(2, 5, () => newDraw().oneOf(...undoableTypes))
      .flatMap(attempt)
  return attempt(kind)
}

/** Imports new hosts, edits of existing ones, and a network. */
async function importFile(node: TestNode, draw: Draw): Promise<string[]> {
  const hosts = draw.list(2, 6, row => `${draw.ip()},imported-${row},from a file`)
  const file = ['address,hostname,description', '10.77.0.0/24,,new', '10.77.0.5,new,', ...hosts]
  const { json } = await node.call('POST', '/api/v1/imports?existing=overwrite', file.join('\n'))
  const hasChanged = changes(node, () => {
    node.tryAsUser({ type: 'import.apply', uid: String(json.id) })
    finishImports(node)
  })
  return hasChanged ? ['import'] : []
}

function changes(node: TestNode, run: () => void): boolean {
  const { reads } = node.gateway.store
  const { revision } = reads.chainHead()
  run()
  return reads.chainHead().revision > revision
}

/**
 * @returns whether the node says that it has undone the action, and that it has kept a name out of DNS. It does that if
 * a team member chose a name that somebody else has too.
 */
async function undoNewestAction(
  node: TestNode,
  fail: (what: string) => void,
): Promise<{ isUndone: boolean; withholdsName: boolean }> {
  const { reads } = node.gateway.store
  const { revision } = reads.chainHead()
  const path = `/api/v1/actions/${revision}/undo`
  const preview = await node.call('POST', `/dry-run${path}`, {})
  const { status, json } = await node.call('POST', path, {})
  finishImports(node)
  if (status >= 500) fail(`the undo fails with ${status} ${json?.code}`)
  if (preview.status !== status) fail(`the preview says ${preview.status}, and the undo ${status}`)
  if (status === 200 && json.state === 'interrupted') fail('the undo was interrupted')
  if (status !== 200 && reads.chainHead().revision !== revision) fail('a refusal made changes')
  await nextTurn()
  const warnings: readonly Fields[] = json?.warnings ?? []
  const withholdsName = warnings.some(({ code }) => code === 'name-not-published')
  return { isUndone: status === 200, withholdsName }
}

/** Without holds. The holders of a shared address are a set, in which one that returns is listed last. */
async function exportOf(node: TestNode): Promise<Fields[]> {
  const entries = (await node.entries()).filter(({ entry }) => entry !== 'hold')
  return entries.map(entry =>
    entry.holders ? { ...entry, holders: entry.holders.toSorted() } : entry,
  )
}

/** Entries are matched by what they are, because an object that returns with a new id may have another place in the file. */
function differencesOf(
  expected: readonly Fields[],
  found: readonly Fields[],
): { field: string; text: string }[] {
  const textsOf = (entries: readonly Fields[]) => new Set(entries.map(one => JSON.stringify(one)))
  const without = (entries: readonly Fields[], others: ReadonlySet<string>): Fields[] =>
    entries.filter(one => !others.has(JSON.stringify(one)))
  const missing = without(expected, textsOf(found))
  const added = without(found, textsOf(expected))
  if (missing.length !== added.length) {
    const field = `its ${(missing[0] ?? added[0])?.entry} entries`
    return [{ field, text: `lacks ${JSON.stringify(missing)}, has ${JSON.stringify(added)}` }]
  }
  return missing.flatMap((entry, at) =>
    differences(entry, added[at]).map(one => ({
      field: `${entry.entry} ${one.path[0]}`,
      text: `${differenceText(one)} in ${JSON.stringify(entry)}`,
    })),
  )
}
