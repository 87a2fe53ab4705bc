// Starts a worker thread, from built code or under a test's TypeScript loader.
import { type ResourceLimits, Worker } from 'node:worker_threads'

/** Inheriting the process's preloads (test loaders, agents) would add a second to the worker's startup. */
const NOTHING_INHERITED = { execArgv: [], env: {} }
/** Node would allow up to 96 MB. Objects that do not fit move to the old generation, so this cannot end a worker. */
const YOUNG_GENERATION_MB = 24

/**
 * Built code runs the entry file directly. Tests run the sources, and a worker does not inherit their TypeScript
 * loader, so a small script registers it first.
 * @param entry the built file's URL: `…/x.js`
 * @param options.inherits gives the worker this process's environment and Node's options, with any preloads
 */
export function startWorker(
  entry: URL,
  workerData: unknown,
  limits: ResourceLimits = {},
  { inherits = false }: { readonly inherits?: boolean } = {},
): Worker {
  const resourceLimits = { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB, ...limits }
  const settings = { ...(!inherits && NOTHING_INHERITED), workerData, resourceLimits }
  if (!import.meta.url.endsWith('.ts')) return new Worker(entry, settings)
  const code = `import('tsx/esm/api').then(loader => { loader.register(); return import(${JSON.stringify(entry.href)}) })`
  return new Worker(code, { ...settings, eval: true })
}

/** For a worker that stays, and spends its time in SQLite. */
export const SMALL_HEAP = { maxYoungGenerationSizeMb: 12 } as const
