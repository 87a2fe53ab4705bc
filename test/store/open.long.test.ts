// Opening a data directory, whose CURRENT file names the folder of the active state (`state/<index>-<term>`). Anything
// invalid is refused with a clear error.
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { openDatabase } from '../../src/store/open.js'
import { t } from '../support/tap.js'
import { EntryMaker, genesis, membership, openStoreAsItIs, temporaryDirectory } from './support.js'

const FILE = join('state', '0-0', 'state.db')

t.test('a fresh directory gets state/0-0, named by CURRENT', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStoreAsItIs(t, directory)
  t.equal(readFileSync(join(directory, 'CURRENT'), 'utf8'), 'state/0-0\n')
  t.strictSame(store.applied, { index: 0, term: 0, timeMs: 0, membership })
})

t.test('an existing state keeps its membership, ignoring the initial one', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStoreAsItIs(t, directory)
  store.apply([new EntryMaker().command(genesis)])
  await store.close()
  const other = { ...membership, voters: [9] }
  const again = await openStoreAsItIs(t, directory, { initialMembership: other })
  t.strictSame(again.applied.membership, membership)
})

t.test('a state in a folder of another name is found by CURRENT', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStoreAsItIs(t, directory)
  store.apply([new EntryMaker().command(genesis)])
  await store.close()
  renameSync(join(directory, 'state', '0-0'), join(directory, 'state', '7-2'))
  writeFileSync(join(directory, 'CURRENT'), 'state/7-2\n')
  t.equal((await openStoreAsItIs(t, directory)).appliedIndex(), 1)
})

const damages: readonly { what: string; do: (directory: string) => void; error: RegExp }[] = [
  {
    what: 'CURRENT was deleted',
    do: directory => rmSync(join(directory, 'CURRENT')),
    error: /CURRENT is missing, and .* has applied entries up to 1/,
  },
  {
    what: 'CURRENT was deleted beside a snapshot',
    do: directory => {
      rmSync(join(directory, 'CURRENT'))
      mkdirSync(join(directory, 'state', '12-3'))
    },
    error: /CURRENT is missing, and there is state beside it \(.*state\/12-3/,
  },
  {
    what: 'CURRENT is damaged',
    do: directory => writeFileSync(join(directory, 'CURRENT'), '../elsewhere\n'),
    error: /CURRENT is damaged/,
  },
  {
    what: 'the file is gone',
    do: directory => rmSync(join(directory, FILE)),
    error: /state\.db is missing, and .*CURRENT names it/,
  },
  {
    what: 'the file is from a newer release',
    do: directory => alter(directory, 'PRAGMA user_version = 99'),
    error: /has schema 99, and this program knows schemas up to \d+: start the version/,
  },
  {
    what: 'the schema version is negative',
    do: directory => alter(directory, 'PRAGMA user_version = -2000000000'),
    error: /is damaged: its schema version is -2000000000/,
  },
  {
    what: 'the file is from another program',
    do: directory => alter(directory, 'PRAGMA application_id = 1'),
    error: /is a database of another program \(application id 1\)/,
  },
  {
    what: 'the file is not a database',
    do: directory => writeFileSync(join(directory, FILE), 'x'.repeat(5000)),
    error: /not a database/,
  },
]

function alter(directory: string, sql: string): void {
  const db = openDatabase(join(directory, FILE), { mode: 'write', cacheBytes: 1 << 20 })
  db.exec(sql)
  db.close()
}

t.test('a damaged directory is refused', async t => {
  for (const damage of damages) {
    const directory = temporaryDirectory(t)
    const store = await openStoreAsItIs(t, directory)
    store.apply([new EntryMaker().command(genesis)])
    await store.close()
    damage.do(directory)
    await t.rejects(openStoreAsItIs(t, directory), damage.error, damage.what)
  }
})

t.test('a first start interrupted before CURRENT was written starts over', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStoreAsItIs(t, directory)
  await store.close()
  rmSync(join(directory, 'CURRENT'))
  const again = await openStoreAsItIs(t, directory)
  again.apply([new EntryMaker().command(genesis)])
  t.equal(again.appliedIndex(), 1)
})
