// Checks source files against the architecture rules in rooms.ts. A "room" is a module (a folder), and its "door" is
// its index.ts. A pure function over a map of files, so that it can be tested with deliberate violations.
import { dirname, join, normalize } from 'node:path/posix'
import {
  aboveSurfaces,
  arrows,
  filesPerFolderMax,
  generatedFiles,
  impureWords,
  ledgerFloors,
  linesMax,
  pureRooms,
  vocabulary,
} from './rooms.js'

/** Path from the project's root → text. */
export type Sources = ReadonlyMap<string, string>

/** `import type` and `import()` load no file before the importer runs. `import { type A }` does. */
const LOADS_NOTHING_FIRST =
  /^(?:import|export) type (?:\{[^}]*\}|[\w* ]+) from '[^']+'|\bimport\(/gm

export function inspectShape(sources: Sources): string[] {
  const findings: string[] = []
  for (const [path, text] of sources) {
    const room = roomOf(path)
    if (room === null) {
      findings.push(`${path}: belongs to no room of test/shape/rooms.ts`)
      continue
    }
    if (text.split('\n').length > linesMax + 1 && !generatedFiles.includes(path)) {
      findings.push(`${path}: longer than ${linesMax} lines`)
    }
    for (const specifier of importsOf(text)) findings.push(...checkImport(path, room, specifier))
    if (pureRooms.includes(room)) findings.push(...checkPurity(path, text))
    // `vocabulary` is the path of the one file that may use `export *`.
    if (path !== vocabulary && /^\s*export \* from/m.test(text))
      findings.push(`${path}: export * hides what it exports`)
    if (room !== 'src/service' && /\bservice\s*\.\s*internal\b/.test(withoutComments(text)))
      findings.push(`${path}: reaches past the service to the store and the gateway`)
    if (/^\s*export default/m.test(text)) findings.push(`${path}: a default export has no name`)
  }
  return [...findings, ...findCircles(sources), ...checkLedgerFloors(sources)]
}

/** @param paths of files of any type, from the project's root */
export function inspectFolders(paths: readonly string[]): string[] {
  const counts = new Map<string, number>()
  for (const folder of paths.filter(path => !path.endsWith('.md')).map(dirname))
    counts.set(folder, (counts.get(folder) ?? 0) + 1)
  return [...counts]
    .filter(([, count]) => count > filesPerFolderMax)
    .map(
      ([folder, count]) =>
        `${folder}: has ${count} files, more than ${filesPerFolderMax}; divide it by topic`,
    )
}

/** In a circle of imports, one file runs before the values that it imports exist. */
function findCircles(sources: Sources): string[] {
  return circlesOf(sources.keys(), path => valueImportsOf(sources, path))
}

function circlesOf(starts: Iterable<string>, importsOf: (path: string) => string[]): string[] {
  const findings: string[] = []
  const visited = new Set<string>()
  const visit = (path: string, importers: readonly string[]): void => {
    if (importers.includes(path)) {
      const circle = [...importers.slice(importers.indexOf(path)), path]
      findings.push(`${path}: is in a circle of imports: ${circle.join(' → ')}`)
    }
    if (visited.has(path)) return
    visited.add(path)
    for (const target of new Set(importsOf(path))) visit(target, [...importers, path])
  }
  for (const path of starts) visit(path, [])
  return findings
}

function valueImportsOf(sources: Sources, path: string): string[] {
  const text = (sources.get(path) ?? '').replace(LOADS_NOTHING_FIRST, '')
  return importsOf(text).flatMap(specifier => {
    if (!specifier.startsWith('.')) return []
    const target = targetOf(path, specifier)
    const names = [target, `${target}x`, `${target}.ts`, `${target}.tsx`]
    return names.find(name => sources.has(name)) ?? target
  })
}

function checkLedgerFloors(sources: Sources): string[] {
  const floorOf = (path: string): number => {
    const floor = ledgerFloors.findIndex(name => path.startsWith(`src/ledger/${name}/`))
    return floor < 0 ? ledgerFloors.length : floor
  }
  const featureOf = (path: string) => /^src\/ledger\/features\/[^/]+(?=\/)/.exec(path)?.[0] ?? path
  const findings: string[] = []
  const uses = new Map<string, string[]>()
  for (const path of sources.keys()) {
    if (roomOf(path) !== 'src/ledger') continue
    const targets = valueImportsOf(sources, path).filter(target => roomOf(target) === 'src/ledger')
    for (const target of targets)
      if (floorOf(target) > floorOf(path))
        findings.push(`${path}: imports a value from above, ${target}`)
    const own = featureOf(path)
    const others = targets.map(featureOf).filter(other => other !== own)
    if (own !== path) uses.set(own, [...(uses.get(own) ?? []), ...others])
  }
  return [...findings, ...circlesOf(uses.keys(), feature => uses.get(feature) ?? [])]
}

function targetOf(path: string, specifier: string): string {
  return normalize(join(dirname(path), specifier)).replace(/\.js$/, '.ts')
}

function roomOf(path: string): string | null {
  let best: string | null = null
  for (const room of Object.keys(arrows)) {
    if (path.startsWith(`${room}/`) && (best === null || room.length > best.length)) best = room
  }
  return best
}

function importsOf(text: string): string[] {
  const found: string[] = []
  const code = withoutComments(text)
  // Matches `import … from 'x'`, `export … from 'x'`, `import('x')` and `import 'x'`.
  const pattern =
    /(?:^|[\s;}])(?:import|export)\b[^'"]*?\bfrom\s*['"]([^'"]+)['"]|\bimport\s*\(\s*['"]([^'"]+)['"]|^\s*import\s*['"]([^'"]+)['"]/gm
  for (const match of code.matchAll(pattern)) {
    const specifier = match[1] ?? match[2] ?? match[3]
    if (specifier !== undefined) found.push(specifier)
  }
  return found
}

function checkImport(path: string, room: string, specifier: string): string[] {
  if (!specifier.startsWith('.')) {
    return pureRooms.includes(room)
      ? [`${path}: a pure room imports the package or module ${specifier}`]
      : []
  }
  const target = targetOf(path, specifier)
  if (target.endsWith('.json')) return []
  const targetRoom = roomOf(target)
  if (targetRoom === room) return checkSurfaces(path, target)
  if (targetRoom === null) return [`${path}: imports ${specifier}, which is in no room`]
  // `arrows` maps each room to the rooms it may import.
  if (!(arrows[room] ?? []).includes(targetRoom)) {
    return [`${path}: ${room} may not import ${targetRoom} (${specifier})`]
  }
  const door = `${targetRoom}/index.ts`
  return target === door || room === 'bin'
    ? []
    : [`${path}: imports ${target} instead of its room's door ${door}`]
}

/** No API imports another, not even a type, and not by way of the folders that they share. */
function checkSurfaces(path: string, target: string): string[] {
  const surface = /^src\/http\/surfaces\/[^/]+\//.exec(target)?.[0]
  if (surface === undefined || path.startsWith(surface) || aboveSurfaces.test(path)) return []
  return [`${path}: imports ${target}, which belongs to one API`]
}

function checkPurity(path: string, text: string): string[] {
  const code = withoutStrings(withoutComments(text))
  return impureWords
    .filter(word => word.pattern.test(code))
    .map(word => `${path}: a pure room uses ${word.what}`)
}

function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\//g, ' ').replace(/(^|[^:'"`\\])\/\/[^\n]*/g, '$1')
}

function withoutStrings(text: string): string {
  return text.replace(/'(?:[^'\\\n]|\\.)*'/g, "''").replace(/"(?:[^"\\\n]|\\.)*"/g, '""')
}
