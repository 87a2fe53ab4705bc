// The search index has two parts, the occupants and history. It holds the same rows in whatever order they were built,
// and a search needs only the first.
import { join } from 'node:path'
import type { Test } from 'tap'
import type { Command } from '../../../src/ledger/index.js'
import { currentDatabasePath } from '../../../src/store/directory-layout.js'
import { openDatabase } from '../../../src/store/open.js'
import { INDEXED_TEXT_SQL, indexedText } from '../../../src/store/search-index/full-text.js'
import type { SearchIndexQuery } from '../../../src/store/search-index/messages.js'
import { openSearchIndexDatabase } from '../../../src/store/search-index/search-index-database.js'
import { SearchIndexEngine } from '../../../src/store/search-index/search-index-engine.js'
import { t } from '../../support/tap.js'
import { createAllocation, EntryMaker, openStore, temporaryDirectory } from '../support.js'
import { indexRows } from './index-rows.js'
import { variedCommands } from './varied-commands.js'

const cancelFlag = new Int32Array(1)
const search: SearchIndexQuery = {
  type: 'elsewhere',
  query: { networkId: null, text: 'web', limit: 1 },
}
const trend: SearchIndexQuery = {
  type: 'days',
  query: { networkId: null, fromDay: 0, toDay: 100_000 },
}

/** A state, and indexes of it that the test drives slice by slice. */
async function openState(t: Test) {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const entries = new EntryMaker()
  const apply = async (commands: readonly Command[]) => {
    store.apply(commands.map(command => entries.command(command)))
    await store.checkpoint()
  }
  const openIndex = (name: string) => {
    const state = openDatabase(currentDatabasePath(directory) as string, {
      mode: 'read',
      cacheBytes: 1 << 20,
    })
    const engine = new SearchIndexEngine(state, join(directory, name))
    t.teardown(() => {
      engine.close()
      state.close()
    })
    const call = (question: SearchIndexQuery | null) =>
      engine.call({ question, cancelFlag, isSearchWaiting: question === search })
    const ask = (question: SearchIndexQuery) => {
      for (;;) {
        const reply = call(question)
        if (reply.answer !== null) return reply
      }
    }
    const rows = () => {
      for (let reply = call(null); !reply.isCurrent || !reply.isTidy;) reply = call(null)
      // Closing commits, so that another connection sees the rows.
      engine.close()
      return indexRows(join(directory, name))
    }
    return { call, ask, rows }
  }
  return { store, apply, openIndex, directory }
}

t.test('an index holds the same rows whether it kept up or was built at once', async t => {
  const { apply, openIndex } = await openState(t)
  const [keptUp, searched, slow] = [openIndex('kept'), openIndex('searched'), openIndex('slow')]
  const batchSizes = [1, 3, 170, 49, 260]
  for (let at = 0, round = 0; at < variedCommands.length; round++) {
    const size = batchSizes[round % batchSizes.length] as number
    await apply(variedCommands.slice(at, at + size))
    at += size
    keptUp.ask(trend)
    searched.ask(round % 7 === 0 ? trend : search)
    // One slice, so that the state changes under each phase of the build.
    if (round >= 2) slow.call(null)
  }
  const expected = openIndex('at-once').rows()
  for (const [table, rows] of Object.entries(expected))
    t.equal(rows.length > 0, table !== 'gone', `${table}: ${rows.length} rows`)
  for (const [name, index] of Object.entries({ keptUp, searched, slow }))
    t.equal(JSON.stringify(index.rows()) === JSON.stringify(expected), true, name)
})

t.test('a search is answered before any history is indexed', async t => {
  const { apply, openIndex } = await openState(t)
  await apply(variedCommands)
  const index = openIndex('index')
  t.match(index.ask(search), { answer: [{ allocation: { vrfId: 2 } }], isCurrent: false })
  t.match(index.ask(trend), { isCurrent: true })
  await apply([createAllocation(1)])
  t.match(
    index.call(search),
    { hasOccupants: true, isCurrent: false },
    'nor does it index later history',
  )
  t.match(index.call(trend), { isCurrent: true })
})

t.test('history that is pruned before it was indexed does not restart the build', async t => {
  const { apply, openIndex } = await openState(t)
  await apply(variedCommands)
  const index = openIndex('index')
  index.ask(search)
  const limits = {
    changesBeforeMs: 0,
    changesMax: 100,
    idempotencyBeforeMs: 0,
    idempotencyMax: null,
  }
  await apply([{ type: 'prune', ...limits, rowsMax: 1000 }])
  t.not(index.call(search).answer, null)
  t.equal(JSON.stringify(index.rows()) === JSON.stringify(openIndex('at-once').rows()), true)
})

t.test('damaged history undoes the indexing of the occupants at most once', async t => {
  const { apply, openIndex, directory } = await openState(t)
  await apply(variedCommands)
  const state = openDatabase(currentDatabasePath(directory) as string, {
    mode: 'write',
    cacheBytes: 1 << 20,
  })
  t.teardown(() => void state.close())
  const newest = 'WHERE position = (SELECT max(position) FROM changes)'
  state.exec(`UPDATE changes SET line = '?' || line ${newest}`)
  const index = openIndex('index')
  for (let attempt = 0; attempt < 2; attempt++) {
    index.ask(search)
    t.throws(() => index.ask(trend), { name: 'DamagedHistoryError' })
  }
  t.match(index.call(search), { hasOccupants: true }, 'a search is answered at once')
  state.exec(`UPDATE changes SET line = substr(line, 2) ${newest}`)
  t.equal(JSON.stringify(index.rows()) === JSON.stringify(openIndex('at-once').rows()), true)
})

t.test('SQL makes the same text to index as `indexedText`', async t => {
  const db = openSearchIndexDatabase(null)
  t.teardown(() => db.close())
  const select = db.prepare(`SELECT ${INDEXED_TEXT_SQL}
    FROM (SELECT ifnull(?, x'') AS hostname, ? AS description, ifnull(?, x'') AS mac)`)
  for (const hostname of [null, '', 'web', 'straße', '数据'])
    for (const description of ['', '\n\nrack', 'é😀x', 'a\0é'])
      for (const mac of [null, '001a2b3c4d5e'])
        t.equal(
          select.pluck().get(hostname, description, mac),
          indexedText(hostname, description, mac),
        )
})
