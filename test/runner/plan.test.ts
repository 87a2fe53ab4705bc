// The choice of test files, and their rounds. Quick, so that a new file that a list lacks shows in `npm test`.
import { readFileSync } from 'node:fs'
import { t } from '../support/tap.js'
import { chooseFiles, findTestFiles, planRounds } from './plan.js'

t.test('files are chosen by length or by path, and long ones start first', async t => {
  const files = ['ledger/a', 'ledger/b', 'raft/core/c', 'raft/d.long', 'system/e'].map(
    name => `dist/test/${name}.test.js`,
  )
  const choose = (quick: boolean, long: boolean, ...paths: string[]) =>
    chooseFiles(files, { quick, long, paths })
  t.same(choose(true, false), files.slice(0, 3))
  t.same(choose(false, true), files.slice(3))
  t.same(
    choose(true, false, 'test/system/e.test.ts'),
    files.slice(4),
    'a named file runs even if it is long',
  )
  t.same(choose(true, false, 'ledger'), files.slice(0, 2))
  const except = ['ledger/a', 'raft']
  t.same(chooseFiles(files, { quick: true, long: false, paths: [], except }), [files[1]])
  t.same(planRounds(files, 2), [
    { files: [...files.slice(3), ...files.slice(0, 3)], workerCount: 3 },
  ])
})

t.test('floods and DHCP clients have rounds of their own, and every file runs once', async t => {
  const files = findTestFiles()
  const rounds = planRounds(files, 2)
  t.same(rounds[0], {
    files: ['dhcp/crowd.long', 'dns/flood.long', 'system/kill'].map(
      name => `dist/test/${name}.test.js`,
    ),
    workerCount: 1,
  })
  const hasDhcpClients = (file: string): boolean => {
    const source = readFileSync(file, 'utf8')
    return /lab\.js'/.test(source) && /'(?:dhclient|dhcpcd|busybox)'/.test(source)
  }
  const others = files.filter(file => !file.includes('/runner/'))
  t.same(rounds[1], { files: others.filter(hasDhcpClients), workerCount: 2 })
  t.same(rounds.flatMap(round => round.files).sort(), files)
})

t.test('npm run record runs every test that can write a recording, and no other', async t => {
  const files = findTestFiles()
  const canRecord = (file: string): boolean =>
    /support\/(recording|generated-page)\.js/.test(readFileSync(file, 'utf8'))
  const choice = { quick: false, long: false, recordings: true, paths: [] }
  t.same(chooseFiles(files, choice), files.filter(canRecord))
})
