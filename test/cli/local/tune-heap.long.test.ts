// The young generation of a node stays within Node 20's size, however much V8 would allow.
import { execFile } from 'node:child_process'
import { extname } from 'node:path'
import { promisify } from 'node:util'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'

const EXTENSION = extname(import.meta.url)
const MODULE = new URL(`../../../src/cli/local/tune-heap${EXTENSION}`, import.meta.url)
const LOADER = EXTENSION === '.ts' ? ['--import', 'tsx'] : []

/** Keeps objects alive in many turns of the event loop, as requests do. @returns the largest size, in MB */
async function youngGenerationMb({ isTuned }: { readonly isTuned: boolean }): Promise<number> {
  const script = `
    import { setImmediate } from 'node:timers/promises'
    import { getHeapSpaceStatistics } from 'node:v8'
    import { tuneHeap } from '${MODULE}'
    if (${isTuned}) tuneHeap()
    const kept = []
    let largest = 0
    for (let turn = 0; turn < 200; turn++) {
      kept.push(Array.from({ length: 10_000 }, (_, n) => ({ n, turn })))
      const space = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space')
      largest = Math.max(largest, space.space_size)
      await setImmediate()
    }
    console.log(Math.round(largest / 2 ** 20))`
  const args = [...LOADER, '--max-semi-space-size=64', '--input-type=module', '--eval', script]
  const env = { ...process.env, NODE_OPTIONS: undefined, FORCE_COLOR: '0' }
  const { stdout } = await promisify(execFile)(process.execPath, args, { env, cwd: projectRoot() })
  return Number(stdout)
}

t.test('the young generation grows to two spaces of 16 MB, and no further', async t => {
  const untuned = await youngGenerationMb({ isTuned: false })
  t.ok(untuned >= 64, `left alone, it takes ${untuned} MB`)
  t.equal(await youngGenerationMb({ isTuned: true }), 32)
})
