// Module hook of run-files.ts: substitutes two modules that tap and the test files import.
import type { ResolveHook } from 'node:module'

export const resolve: ResolveHook = (specifier, context, next) => {
  const from = context.parentURL ?? ''
  if (specifier === 'async-hook-domain') return inPlace('./quiet-domain.js')
  // A `t` for each test file, so that time limits and teardowns end with the file.
  if (specifier === 'tap' && from.endsWith('.test.js'))
    return inPlace(`./tap-of-file.js?of=${from}`)
  return next(specifier, context)
}

function inPlace(path: string) {
  return { url: new URL(path, import.meta.url).href, format: 'module', shortCircuit: true } as const
}
