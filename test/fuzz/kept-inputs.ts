// The inputs with which the fuzzer found a bug are kept in test/fuzz/fixtures/GROUP, each named after its bug.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { loadTarget } from './target.js'

export type KeptInput = { readonly name: string; readonly bytes: Buffer }

export function keptInputs(group: string): KeptInput[] {
  const folder = join('test', 'fuzz', 'fixtures', group)
  if (!existsSync(folder)) return []
  return readdirSync(folder).map(name => ({ name, bytes: readFileSync(join(folder, name)) }))
}

/** Runs a group's seeds and kept inputs without the fuzzer. */
export async function replayInputs(t: Test, group: string): Promise<void> {
  const target = await loadTarget(group)
  t.teardown(() => target.close?.())
  let results = 0
  for (const seed of target.seeds) if ((await target.run(seed)) === 'result') results += 1
  t.ok(
    results > target.seeds.length / 2,
    'most seeds are valid, so the fuzzer gets past the header',
  )
  for (const { name, bytes } of keptInputs(group))
    await t.resolves(async () => target.run(bytes), `${name} gives a result or a refusal`)
}
