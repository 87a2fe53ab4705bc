// The test runner: shared processes, uncaught errors, crashes, and the choice of files.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import { chooseFiles, findTestFiles, groupFiles, planRounds } from './plan.js'
import { runProcess } from './test-process.js'

/**
 * Runs the files in one process.
 * @returns in `seen`, each assertion as `file > test > assertion`, after + (passed) or - (failed); in `fault`, why the
 * process itself failed, or null
 */
async function run(t: Test, sources: { readonly [name: string]: string }) {
  const directory = t.testdir(sources)
  const seen: string[] = []
  let filesEnded = 0
  const fault = await runProcess(
    Object.keys(sources).map(name => join(directory, name)),
    {
      onResult: ({ ok, fullname }) => {
        seen.push(`${ok ? '+' : '-'} ${fullname.replaceAll(`${directory}/`, '')}`)
      },
      onFileEnd: () => {
        filesEnded += 1
      },
      onCost: () => {},
    },
  )
  return { seen, filesEnded, fault }
}

t.test('each file in a shared process has its own t', async t => {
  const { seen, filesEnded, fault } = await run(t, {
    'first.test.js': `import t from 'tap'
      t.setTimeout(60_000)
      t.teardown(() => { globalThis.left = true })
      t.test('works', async t => { t.equal(1, 1, 'one'); t.equal(1, 2, 'two') })`,
    'second.test.js': `import t from 'tap'
      t.test('runs after the teardown of the first', async t => { t.ok(globalThis.left, 'it has run') })`,
  })
  t.same(seen, [
    '+ first.test.js > works > one',
    '- first.test.js > works > two',
    '+ second.test.js > runs after the teardown of the first > it has run',
  ])
  t.equal(filesEnded, 2)
  t.equal(fault, null, 'a failed assertion is not a process failure')
})

t.test('a variable that one file sets does not reach the next', async t => {
  const { seen } = await run(t, {
    'a.test.js': "process.env.SET_BY_A = 'yes'",
    'b.test.js': "import t from 'tap'\nt.equal(process.env.SET_BY_A, undefined, 'unset')",
  })
  t.equal(seen.at(-1), '+ b.test.js > unset')
})

t.test('an uncaught error fails the running test', async t => {
  const wait = 'await new Promise(done => setTimeout(done, 50))'
  const { seen } = await run(t, {
    'a.test.js': `import t from 'tap'
      t.test('rejects', async t => { Promise.reject(new Error('stray promise')); ${wait} })
      t.test('throws', async t => { setTimeout(() => { throw new Error('stray timer') }); ${wait} })`,
    'b.test.js': "throw new Error('cannot be read')",
    'c.test.js': "import t from 'tap'\nt.test('goes on', async t => { t.pass('still') })",
  })
  t.same(seen, [
    '- a.test.js > rejects > stray promise',
    '- a.test.js > throws > stray timer',
    '- b.test.js > cannot be read',
    '+ c.test.js > goes on > still',
  ])
})

t.test('a process that is killed is a fault, reported with its last output', async t => {
  const { filesEnded, fault } = await run(t, {
    'good.test.js': "import t from 'tap'\nt.test('good', async t => { t.pass() })",
    'bad.test.js': "console.error('famous last words')\nprocess.kill(process.pid, 'SIGKILL')",
  })
  t.equal(filesEnded, 1)
  t.match(fault, /^ended with SIGKILL in .*bad\.test\.js\nfamous last words$/)
})

t.test('results that do not come from tap are a fault, and end no file', async t => {
  const { filesEnded, fault } = await run(t, { 'a.test.js': "console.log('ok 1 - stray')" })
  t.equal(filesEnded, 1)
  t.match(fault, /printed lines that read as results\n.*: stray$/)
})

t.test('a child process that a test leaves running is killed', async t => {
  const { seen, fault } = await run(t, {
    'a.test.js': `import { spawn } from 'node:child_process'
      import t from 'tap'
      t.test('forgets', async t => {
        spawn('sleep', ['600'], { stdio: 'inherit' }).unref()
        t.pass('it')
      })`,
  })
  t.same(seen, ['+ a.test.js > forgets > it'])
  t.equal(fault, null)
})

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
  t.same(groupFiles(files, 2), [files.slice(3, 4), files.slice(4), files.slice(0, 3)])
})

t.test('groups of quick files shrink, and hold each file once', async t => {
  const files = Array.from({ length: 200 }, (_, at) => `dist/test/ledger/${at}.test.js`)
  const groups = groupFiles(files, 2)
  t.same(groups.flat(), files)
  t.same(
    groups.map(group => group.length),
    [50, 38, 30, 30, 30, 22],
  )
})

t.test('each flood has the machine to itself, and every file runs once', async t => {
  const files = findTestFiles()
  const rounds = planRounds(files, 4)
  t.same(rounds.slice(0, -1), [
    [['dist/test/dhcp/crowd.long.test.js']],
    [['dist/test/dns/flood.long.test.js']],
  ])
  t.same(rounds.flat(2).sort(), files)
})

t.test('npm run record runs every test that can write a recording, and no other', async t => {
  const files = findTestFiles()
  const canRecord = (file: string): boolean =>
    /support\/(recording|generated-page)\.js/.test(readFileSync(file, 'utf8'))
  const choice = { quick: false, long: false, recordings: true, paths: [] }
  t.same(chooseFiles(files, choice), files.filter(canRecord))
})
