// Module hook of run-files.ts: gives each test file its own `t`, so that time limits and teardowns end with the file.
import type { ResolveHook } from 'node:module'

export const resolve: ResolveHook = (specifier, context, next) => {
  const from = context.parentURL ?? ''
  if (specifier !== 'tap' || !from.endsWith('.test.js')) return next(specifier, context)
  const url = new URL(`./tap-of-file.js?of=${from}`, import.meta.url).href
  return { url, format: 'module', shortCircuit: true }
}
