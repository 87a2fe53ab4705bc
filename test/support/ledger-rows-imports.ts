// Contract tests for every implementation of ImportRows.
import { type Import, partId } from '../../src/ledger/index.js'
import type { WithRows } from './ledger-rows-samples.js'

/**
 * An import that has not run yet. Its steps are stored in chunks ("parts"). It counts parts received (`filled`),
 * steps run (`taken`), entities created or changed (`made`), and entities that an undo skipped (`kept`).
 */
export function importRow(set: Partial<Import> = {}): Import {
  return {
    source: null,
    rowCount: null,
    isCopy: false,
    ...{ uid: 'a', userId: null, name: null, about: '{}', state: 'planned' },
    ...{ partCount: 1, filled: 1, stepCount: 0, part: 0, step: 0, taken: 0, refused: 0 },
    ...{ made: 0, kept: 0, actor: 'ann', actorId: null, clientAddress: null },
    ...{ narrowing: null, apiTokenId: null },
    ...{ createdMs: 10, endedMs: null, revision: 1, ...set },
  }
}

export function testImportRows(withRows: WithRows): void {
  withRows('imports are listed newest first, then by uid', (t, { rows }) => {
    const { imports } = rows.imports
    t.strictSame(imports.newest(), [])
    imports.save(importRow({ uid: 'a', state: 'applying' }))
    imports.save(importRow({ uid: 'b', state: 'undoing' }))
    imports.save(importRow({ uid: 'd', createdMs: 20 }))
    imports.save(importRow({ uid: 'c', createdMs: 20, state: 'applied' }))
    t.strictSame(imports.newest()[0], importRow({ uid: 'c', createdMs: 20, state: 'applied' }))
    t.strictSame(
      imports.newest().map(({ uid }) => uid),
      ['c', 'd', 'a', 'b'],
    )
  })

  withRows('deleting the parts of one import leaves the others', (t, { rows }) => {
    const { parts } = rows.imports
    // `done` holds a part's undo records, and `news` its rows that did not go as planned.
    const part = (uid: string, partNumber: number) => ({
      ...{ id: partId(uid, partNumber), rows: 'r', steps: '[]', done: '[]', news: '{}' },
    })
    for (const uid of ['a', 'ab']) for (const at of [0, 7, 999]) parts.save(part(uid, at))
    t.strictSame(parts.byKey('a/0007'), part('a', 7))
    parts.deleteOf('a')
    t.strictSame(
      [0, 7, 999].map(at => [parts.byKey(partId('a', at)), parts.byKey(partId('ab', at))?.id]),
      [
        [null, 'ab/0000'],
        [null, 'ab/0007'],
        [null, 'ab/0999'],
      ],
    )
  })
}
