// `ipam check` must use little memory for a state of any size, because it may run next to the daemon.
import { execFileSync } from 'node:child_process'
import { t } from '../../support/tap.js'
import { createNetwork, EntryMaker, genesis, openStore, temporaryDirectory } from '../support.js'

const BATCH = 100
const UPDATES = 12_000
const DESCRIPTION_CHARACTERS = 4000
const STORE_MODULE_URL = new URL('../../../src/store/index.js', import.meta.url).href

/** Script for a child process: prints whether the check passed, and how many KiB its peak RSS grew. */
const CHECK_SCRIPT = `
  const { checkState } = await import(${JSON.stringify(STORE_MODULE_URL)})
  const before = process.resourceUsage().maxRSS
  const { ok } = checkState(process.argv[1])
  console.log(JSON.stringify({ ok, grownKib: process.resourceUsage().maxRSS - before }))`

t.test('a long history is not held in memory', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  // Wraps commands in log entries. `genesis` is the command that creates the cluster.
  const entries = new EntryMaker()
  store.apply([
    entries.empty(),
    entries.command(genesis),
    entries.command(createNetwork('10.0.0.0/8')),
  ])
  for (let n = 0; n < UPDATES; n += BATCH) {
    const updates = Array.from({ length: BATCH }, (_, at) => {
      const description = `${n + at}`.padEnd(DESCRIPTION_CHARACTERS, 'x')
      return entries.command({
        type: 'network.update',
        id: 1,
        ifRevision: null,
        set: { description },
      })
    })
    store.apply(updates)
  }
  await store.close()
  // A small heap, so that uncollected garbage does not inflate the measurement.
  const heapOptions = ['--max-semi-space-size=2', '--max-old-space-size=48']
  const args = [...heapOptions, '--input-type=module', '-e', CHECK_SCRIPT, directory]
  const { ok, grownKib } = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }))
  t.equal(ok, true)
  // Each change holds the description twice. The file is much smaller, as its history is deflated.
  const historyKib = (UPDATES * 2 * DESCRIPTION_CHARACTERS) / 1024
  // Sorting the history in memory would take more than three times its size.
  t.ok(grownKib < historyKib, `${grownKib} KiB for a history of ${historyKib} KiB`)
})
