// Applies a mutation (a deliberate bug) to one module's source as it is loaded, so that the product needs no test
// hooks of its own.
import type { LoadFnOutput } from 'node:module'
import type { Edit, ModuleEdits } from './mutations.js'

/** The loaded module, with the bug if it belongs there. */
export function mutated(loaded: LoadFnOutput, url: string, mutation: ModuleEdits): LoadFnOutput {
  const { pathname } = new URL(url)
  if (!pathname.replace(/\.[jt]s$/, '').endsWith(`/${mutation.module}`)) return loaded
  const { source } = loaded
  if (source === undefined) throw new Error(`${url} is loaded without its source`)
  const text = typeof source === 'string' ? source : new TextDecoder().decode(source)
  return { ...loaded, source: mutation.edits.reduce(edited, text) }
}

/** Applies one edit. @throws unless `find` matches exactly once, as when the source has changed */
export function edited(text: string, { find, replace }: Edit): string {
  const parts = text.split(patternOf(find))
  if (parts.length !== 2)
    throw new Error(`"${find}" occurs ${parts.length - 1} times in the module`)
  return parts.join(replace)
}

function patternOf(find: string): RegExp {
  const escaped = find.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
  return new RegExp(escaped.replace(/\s+/g, '\\s*').replace(/['"]/g, '[\'"]'))
}
