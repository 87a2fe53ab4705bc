// Tells from a process's profile where its time went.
import type { CpuProfile } from './profiler.js'
import { type Frame, sourceLocation } from './source-location.js'
import { print } from './statistics.js'

const FUNCTIONS_SHOWN = Number(process.env.PROFILE_FUNCTIONS ?? 40)

export function report(profiles: readonly CpuProfile[], requests: number): void {
  const byModule = new Map<string, number>()
  const byFunction = new Map<string, number>()
  const add = (map: Map<string, number>, key: string, micros: number) =>
    map.set(key, (map.get(key) ?? 0) + micros)
  for (const profile of profiles) {
    const places = placesOf(profile)
    for (const [at, id] of profile.samples.entries()) {
      const place = places.get(id)
      if (place === undefined || place.name === '(idle)') continue
      const micros = profile.timeDeltas[at] ?? 0
      add(byModule, place.module, micros)
      add(byFunction, place.name, micros)
    }
  }
  print('\nµs a request over the profiled nodes, by room, with what it calls outside src:')
  printTable(byModule, requests, 30)
  print('\nself time by function; external code is shown with its nearest caller in our code:')
  printTable(byFunction, requests, FUNCTIONS_SHOWN)
}

type Place = { readonly module: string; readonly name: string }

/** The module and name for each profile node. Code outside src counts towards its nearest caller in src. */
function placesOf(profile: CpuProfile): Map<number, Place> {
  const nodes = new Map(profile.nodes.map(node => [node.id, node]))
  const places = new Map<number, Place>()
  const visit = (id: number, caller: string | null) => {
    const node = nodes.get(id)
    if (node === undefined) return
    const source = sourceLocation(node.callFrame)
    const name = `${node.callFrame.functionName || '(anonymous)'} ${source ?? ''}`.trimEnd()
    const isOurs = source?.startsWith('src/') === true
    const nearest = isOurs ? name : caller
    const module = nearest === null ? externalCategoryOf(node.callFrame) : moduleOf(nearest)
    places.set(id, { module, name: isOurs || caller === null ? name : `${name} < ${caller}` })
    for (const child of node.children ?? []) visit(child, nearest)
  }
  for (const { id, callFrame } of profile.nodes)
    if (callFrame.functionName === '(root)') visit(id, null)
  return places
}

function printTable(map: ReadonlyMap<string, number>, requests: number, rows: number): void {
  const sorted = [...map].sort((a, b) => b[1] - a[1]).slice(0, rows)
  for (const [key, micros] of sorted) print(`${(micros / requests).toFixed(1).padStart(8)}  ${key}`)
}

function moduleOf(name: string): string {
  return /src\/(?:raft\/)?[^/:]+/.exec(name)?.[0] ?? name
}

function externalCategoryOf({ functionName, url }: Frame): string {
  if (functionName.startsWith('(')) return functionName
  return url === '' ? 'native, not called from our code' : 'libraries, not called from our code'
}
