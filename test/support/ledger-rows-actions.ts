// Contract tests for every implementation of ActionRows.
import type { ActionRevision } from '../../src/ledger/index.js'
import { changeRow, HIGH_LIMIT, ids, type WithRows } from './ledger-rows-samples.js'

function actionRow(id: number, set: Partial<ActionRevision> = {}): ActionRevision {
  return {
    id,
    firstRevision: 1,
    timeMs: id,
    kind: 'requests',
    uid: 'a',
    userId: null,
    undoes: null,
    undoneAction: null,
    name: null,
    rowCount: null,
    sourceName: null,
    isCopy: false,
    ...set,
  }
}

export function testActionRows(withRows: WithRows): void {
  withRows("an action's revisions and undos are listed newest first", (t, { rows }) => {
    const { actions } = rows
    for (const id of [1, 3, 5]) actions.save(actionRow(id))
    actions.save(actionRow(2, { firstRevision: 2, userId: 7 }))
    actions.save(actionRow(6, { firstRevision: 6, kind: 'undo', undoes: 3, undoneAction: 1 }))
    t.strictSame(ids(actions.revisionsOf(1, { limit: 2 })), [5, 3])
    t.strictSame(ids(actions.revisionsOf(1, { before: 3, limit: 2 })), [1])
    t.strictSame(ids(actions.undosOf(1, { limit: 2 })), [6])
    t.strictSame(actions.newestWith({ kind: 'requests', uid: 'a', userId: null }), actionRow(5))
    t.equal(actions.newestWith({ kind: 'requests', uid: 'a', userId: 7 })?.id, 2)
    t.equal(actions.of(4), null)
  })

  withRows("an action's row is pruned with the history, but not before", (t, { rows }) => {
    for (const revision of [1, 2, 3]) {
      for (const n of [0, 1]) rows.addChange(changeRow({ revision, n, timeMs: 10 }))
      rows.actions.save(actionRow(revision))
    }
    rows.pruneChanges({ beforeMs: 0, excess: 3, limit: HIGH_LIMIT })
    t.strictSame(ids(rows.actions.revisionsOf(1, { limit: HIGH_LIMIT })), [3, 2])
  })
}
