// Reads and writes test/fixtures/recorded-outputs.txt, which is both the script and what each of its lines printed.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'

export type Format = 'json' | 'csv'
export type Result = { readonly code: number; readonly out: string }

export type Step = {
  /** `$ ` and a command line, `~ ` and an event, or `#` and a comment. */
  readonly line: string
  readonly results: Map<Format, Result>
}

const FILE = join(projectRoot(), 'test', 'fixtures', 'recorded-outputs.txt')

export function readSteps(): Step[] {
  return readFileSync(FILE, 'utf8')
    .split(/^(?=[$~#])/m)
    .map(block => {
      const results = new Map<Format, Result>()
      for (const [, format, code, out = ''] of block.matchAll(
        /^(json|csv), exit (\d+)\n((?:\|[^\n]*\n)*)/gm,
      ))
        results.set(format as Format, { code: Number(code), out: out.replace(/^\| ?/gm, '') })
      return { line: block.slice(0, block.indexOf('\n')), results }
    })
}

export function writeSteps(steps: readonly Step[]): void {
  const lines = steps.flatMap(({ line, results }) => [
    line,
    ...[...results].flatMap(([format, { code, out }]) => [
      `${format}, exit ${code}`,
      ...out
        .split('\n')
        .slice(0, -1)
        .map(text => (text === '' ? '|' : `| ${text}`)),
    ]),
  ])
  writeFileSync(FILE, `${lines.join('\n')}\n`)
}
