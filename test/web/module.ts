// Bundles a console module and imports it into this process, so logic that needs no browser is tested without one.
import { join } from 'node:path'
import { build } from 'esbuild'
import { projectRoot } from '../support/processes.js'

/** @param file relative to src/web @returns the module's exports */
export async function importWebModule<Exports>(file: string): Promise<Exports> {
  const entry = join(projectRoot(), 'src', 'web', file)
  const options = { bundle: true, write: false, format: 'esm' } as const
  const { outputFiles } = await build({ ...options, entryPoints: [entry] })
  const code = Buffer.from(outputFiles[0]?.contents ?? []).toString('base64')
  return import(`data:text/javascript;base64,${code}`) as Promise<Exports>
}
