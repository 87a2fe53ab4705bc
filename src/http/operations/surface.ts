// The routes that belong to no API: health probes, metrics, version, documentation and the web console. Also handles
// unknown paths.
import type { HttpOptions } from '../options.js'
import type { Surface } from '../surface.js'
import { mainSurface } from '../surfaces/main/surface.js'
import { consoleRoutes } from './console.js'
import { documentationRoutes } from './documentation.js'
import { manualRoutes } from './manual.js'
import { probeRoutes } from './probes.js'

/** @param documented the APIs to describe in the OpenAPI document */
export function operationsSurface(
  documented: readonly Surface[],
  version: string,
  options: Pick<HttpOptions, 'auth' | 'publicUrl'>,
): Surface {
  const operations: Surface = {
    ...mainSurface,
    name: 'operations',
    prefixes: [],
    tags: [],
    routes: probeRoutes,
  }
  const allDocumented = [...documented, operations]
  const pages = [
    ...documentationRoutes(allDocumented, version, options),
    ...consoleRoutes,
    ...manualRoutes,
  ]
  return { ...operations, routes: [...probeRoutes, ...pages] }
}
