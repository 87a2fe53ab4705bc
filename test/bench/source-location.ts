// Maps a profile's position in the bundled program (dist/program) back to the source file and line.
import { existsSync, readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { fileURLToPath } from 'node:url'

export type Frame = {
  readonly functionName: string
  readonly url: string
  readonly lineNumber: number
  readonly columnNumber: number
}

const maps = new Map<string, SourceMap | null>()

/** Returns a place such as `src/store/state.ts:12`; null for code without a source map, such as Node's own. */
export function sourceLocation({ url, lineNumber, columnNumber }: Frame): string | null {
  if (!url.startsWith('file:')) return null
  let map = maps.get(url)
  if (map === undefined) {
    const file = `${fileURLToPath(url)}.map`
    map = existsSync(file) ? new SourceMap(JSON.parse(readFileSync(file, 'utf8'))) : null
    maps.set(url, map)
  }
  const entry = map?.findEntry(lineNumber, columnNumber)
  if (entry === undefined || !('originalSource' in entry)) return null
  return `${entry.originalSource.replace(/^(?:\.\.\/)+/, '')}:${entry.originalLine + 1}`
}
