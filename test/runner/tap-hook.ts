// Module hook of run-files.ts: substitutes three modules that tap and the test files import.
import type { ResolveHook } from 'node:module'

export const resolve: ResolveHook = (specifier, context, next) => {
  const from = context.parentURL ?? ''
  // tap uses this to trace uncaught errors to a test, which is slow. The stand-in is cheaper.
  if (specifier === 'async-hook-domain') return resolveTo('./quiet-domain.js')
  if (specifier === 'tcompare' && from.includes('/@tapjs/asserts/'))
    return resolveTo('./fast-compare.js')
  // A `t` for each test file, so that time limits and teardowns end with the file.
  if (specifier === 'tap' && from.endsWith('.test.js'))
    return resolveTo(`./tap-of-file.js?of=${from}`)
  return next(specifier, context)
}

function resolveTo(path: string) {
  return { url: new URL(path, import.meta.url).href, format: 'module', shortCircuit: true } as const
}
