// The young generation of a node stays within its limit, however much V8 would allow.
import { execFile } from 'node:child_process'
import { extname } from 'node:path'
import { promisify } from 'node:util'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'

const EXTENSION = extname(import.meta.url)
const MODULE = new URL(`../../../src/cli/local/tune-heap${EXTENSION}`, import.meta.url)
const LOADER = EXTENSION === '.ts' ? ['--import', 'tsx'] : []

/** Keeps objects alive in many turns of the event loop, as requests do. @returns the largest capacity, in MB */
async function semiSpaceMb({ isTuned }: { readonly isTuned: boolean }): Promise<number> {
  const script = `
    import { setImmediate } from 'node:timers/promises'
    import { getHeapSpaceStatistics } from 'node:v8'
    import { tuneHeap } from '${MODULE}'
    if (${isTuned}) tuneHeap()
    const kept = []
    let largest = 0
    for (let turn = 0; turn < 400; turn++) {
      kept.push(Array.from({ length: 10_000 }, (_, n) => ({ n, turn })))
      const space = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space')
      largest = Math.max(largest, space.space_used_size + space.space_available_size)
      await setImmediate()
    }
    console.log(Math.round(largest / 2 ** 20))`
  const args = [...LOADER, '--max-semi-space-size=64', '--input-type=module', '--eval', script]
  const env = { ...process.env, NODE_OPTIONS: undefined, FORCE_COLOR: '0' }
  const { stdout } = await promisify(execFile)(process.execPath, args, { env, cwd: projectRoot() })
  return Number(stdout)
}

t.test('the young generation grows to two spaces of 16 MB, and no further', async t => {
  const untuned = await semiSpaceMb({ isTuned: false })
  t.ok(untuned >= 32, `left alone, each takes ${untuned} MB`)
  t.equal(await semiSpaceMb({ isTuned: true }), 16)
})
