// The test runner: shared processes, uncaught errors and crashes.
import { join } from 'node:path'
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { Report } from './report.js'
import { isAllowedInCi } from './skips.js'
import { work } from './test-process.js'

const IMPORT_T = `import { t } from '${new URL('../support/tap.js', import.meta.url)}'`

/**
 * Has one worker run the files.
 * @returns in `seen`, each assertion as `file > test > assertion`, after + (passed) or - (failed); in `fault`, why the
 * process itself failed, or null
 */
async function run(t: Test, sources: { readonly [name: string]: string }, report?: Report) {
  const directory = t.testdir(sources)
  const seen: string[] = []
  let filesEnded = 0
  let fault: string | null = null
  await work(
    Object.keys(sources).map(name => join(directory, name)),
    {
      onResult: result => {
        report?.result(result)
        seen.push(`${result.ok ? '+' : '-'} ${result.fullname.replaceAll(`${directory}/`, '')}`)
      },
      onFileEnd: () => {
        report?.fileEnded()
        filesEnded += 1
      },
      onCost: cost => report?.cost(cost),
      onFault: text => {
        fault = text
      },
    },
  )
  return { seen, filesEnded, fault }
}

t.test('each file in a shared process has its own t', async t => {
  const { seen, filesEnded, fault } = await run(t, {
    'first.test.js': `${IMPORT_T}
      t.setTimeout(60_000)
      t.teardown(() => { globalThis.left = true })
      t.test('works', async t => { t.equal(1, 1, 'one'); t.equal(1, 2, 'two') })`,
    'second.test.js': `${IMPORT_T}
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
    'b.test.js': `${IMPORT_T}\nt.equal(process.env.SET_BY_A, undefined, 'unset')`,
  })
  t.equal(seen.at(-1), '+ b.test.js > unset')
})

t.test('an uncaught error fails the running test', async t => {
  const wait = 'await new Promise(done => setTimeout(done, 50))'
  const { seen } = await run(t, {
    'a.test.js': `${IMPORT_T}
      t.test('rejects', async t => { Promise.reject(new Error('stray promise')); ${wait} })
      t.test('throws', async t => { setTimeout(() => { throw new Error('stray timer') }); ${wait} })`,
    'b.test.js': "throw new Error('cannot be read')",
    'c.test.js': `${IMPORT_T}\nt.test('goes on', async t => { t.pass('still') })`,
  })
  t.same(seen, [
    '- a.test.js > rejects > stray promise',
    '- a.test.js > throws > stray timer',
    '- b.test.js > cannot be read',
    '+ c.test.js > goes on > still',
  ])
})

t.test("no hook follows a test's promises, unless the test makes one", async t => {
  const { seen } = await run(t, {
    'a.test.js': `import { createHook } from 'node:async_hooks'
      ${IMPORT_T}
      const isFollowed = () => Object.getOwnPropertySymbols(Promise.resolve()).length > 0
      t.test('promises', async t => {
        t.notOk(isFollowed(), 'at first')
        const hook = createHook({ init() {} }).enable()
        t.ok(isFollowed(), 'with a hook')
        hook.disable()
      })`,
  })
  t.same(seen, ['+ a.test.js > promises > at first', '+ a.test.js > promises > with a hook'])
})

t.test('a process that is killed is a fault, reported with its last output', async t => {
  const { filesEnded, fault } = await run(t, {
    'good.test.js': `${IMPORT_T}\nt.test('good', async t => { t.pass() })`,
    'bad.test.js': "console.error('famous last words')\nprocess.kill(process.pid, 'SIGKILL')",
    'next.test.js': `${IMPORT_T}\nt.pass()`,
  })
  t.equal(filesEnded, 2, 'a new process takes the next file')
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
      ${IMPORT_T}
      t.test('forgets', async t => {
        spawn('sleep', ['600'], { stdio: 'inherit' }).unref()
        t.pass('it')
      })`,
  })
  t.same(seen, ['+ a.test.js > forgets > it'])
  t.equal(fault, null)
})

t.test('a leaked timer is a fault that names its file', { timeout: 120_000 }, async t => {
  const { fault } = await run(t, {
    'before.test.js': `${IMPORT_T}\nt.pass()`,
    'leaks.test.js': `${IMPORT_T}\nsetInterval(() => {}, 1000)\nt.pass()`,
    'after.test.js': `${IMPORT_T}\nt.fail('this must not hide the leak')`,
  })
  t.match(fault, /Timeout since \S+leaks\.test\.js/)
})

t.test('a test that waits for nothing fails, and does not hang', async t => {
  const { seen, fault } = await run(t, {
    'a.test.js': `${IMPORT_T}\nt.test('waits', () => new Promise(() => {}))`,
  })
  t.ok(fault !== null || seen.some(line => line.startsWith('-')))
})

t.test('a skip names its reason, and fails in CI unless it is listed', async t => {
  const sources = {
    'a.test.js': `${IMPORT_T}
      t.test('whole', { skip: 'dig is not installed' }, () => {})
      t.test('again', { skip: 'dig is not installed' }, () => {})
      t.test('inside', async t => { t.pass('there is no ::1', { skip: true }) })
      t.test('not yet', { todo: true }, () => {})`,
  }
  const reported = async (forbidsSkips: boolean) => {
    let text = ''
    const report = new Report(
      { write: (more: string) => (text += more) },
      { fileCount: 1, forbidsSkips },
    )
    await run(t, sources, report)
    report.end({ costs: false, depth: 'normal' })
    return { ok: report.ok, text }
  }
  t.match(await reported(false), {
    ok: true,
    text: /^skipped, as dig is not installed: \S+\nskipped, as there is no ::1: .*\n0 passed, 0 failed, 4 skipped\n$/ms,
  })
  t.match(await reported(true), {
    ok: false,
    text: /FAILED {2}whole: skipped, as dig is not installed.*\n0 passed, 4 failed\n$/s,
  })
  const listed = { file: 'dhcp/slow-clients.release', reason: 'DHCP_SLOW is not set' }
  t.ok(isAllowedInCi(listed))
  t.notOk(isAllowedInCi({ ...listed, reason: 'dhclient is not installed' }))
  t.notOk(isAllowedInCi({ ...listed, file: 'dhcp/clients.long' }))
})
