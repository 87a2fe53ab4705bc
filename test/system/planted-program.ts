// A copy of the built program with a bug planted in it, so that the product needs no hook for tests.
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'

/** The last thing a rule does for each change, after its rows, memory and history. The bundler may number a name. */
const AFTER_A_CHANGE = /indexHolders\(this\.rows\.holders,\s*(change\d*),[^)]*\)/

/** Every change of an allocation with that host name throws. @returns the program's path */
export function programThatThrowsFor(hostname: string, directory: string): string {
  const root = projectRoot()
  for (const path of ['package.json', 'dist/bin', 'dist/program'])
    cpSync(join(root, path), join(directory, path), { recursive: true })
  for (const path of ['node_modules', 'dist/web'])
    symlinkSync(join(root, path), join(directory, path))
  const bundle = join(directory, 'dist/program/node.cjs')
  const source = readFileSync(bundle, 'utf8')
  if (!AFTER_A_CHANGE.test(source)) throw new Error('the place for the bug is not in the bundle')
  const bug = `$1.after?.hostname===${JSON.stringify(hostname)}&&null.planted`
  writeFileSync(bundle, source.replace(AFTER_A_CHANGE, `$&,${bug}`))
  return join(directory, 'dist/bin/ipam.js')
}
