// Extracts curl examples and their documented JSON from a specification, runs them, and compares the responses.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { runBash } from '../system/workflow.js'

export type Example = {
  /** From the example's heading, e.g. `POST /api/v1/ip-pools/{name}/allocate`. */
  readonly endpoint: string
  readonly command: string
  /** The documented response; null if there is none. */
  readonly documentedResponse: string | null
}

/** @returns the examples in the order of the specification */
export function readExamples(fixture: string): readonly Example[] {
  const text = readFileSync(join(projectRoot(), 'test/fixtures', fixture), 'utf8')
  const examples: Example[] = []
  let endpoint = ''
  for (const [, heading, language, code = ''] of text.matchAll(
    /^\*\*Endpoint:\*\* `([^`]+)`$|^```(bash|json)\n(.*?)^```$/gms,
  )) {
    if (heading !== undefined) endpoint = heading
    else if (language === 'bash')
      examples.push({ endpoint, command: code, documentedResponse: null })
    else {
      const last = examples.pop()
      if (last === undefined) throw new Error('an answer is printed before any command')
      examples.push({ ...last, documentedResponse: code })
    }
  }
  return examples
}

export type CurlAnswer = { readonly status: number; readonly body: string }

/** Runs the command with the server address `from` replaced by `to`. */
export async function runCurl(command: string, from: string, to: string): Promise<CurlAnswer> {
  const script = command.replaceAll(from, to).replace(/^curl /, "curl -sS -w '\\n%{http_code}' ")
  const { exitCode, printed, errors } = await runBash(script)
  if (exitCode !== 0) throw new Error(`${command}: ${errors}`)
  const lastNewline = printed.trimEnd().lastIndexOf('\n')
  return {
    status: Number(printed.slice(lastNewline + 1)),
    body: printed.slice(0, Math.max(0, lastNewline)),
  }
}

/** Parses JSON with integers turned into strings (123 becomes `#123`), as they may be too large for a number. */
export function parseWithExactIntegers(json: string): unknown {
  return JSON.parse(json.replace(/("[\w]+":\s*)(-?\d+)(?=\s*[,}\]])/g, '$1"#$2"'))
}

/** `compared`: the number of values checked. `objections`: the differences found. */
export type Comparison = { readonly compared: number; readonly differences: readonly string[] }

const TIMESTAMP = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}Z$/
const CLOCK_TOLERANCE_MS = 5000

/**
 * Compares a response with the documented one (`printed`) field by field, including field order. Timestamps only have
 * to lie within the test run.
 * @param overrides expected values that replace the documented ones, by path: { 'allocations.0.description': 'x' }
 */
export function compareFields(
  printed: unknown,
  actual: unknown,
  overrides: { readonly [path: string]: unknown },
  sinceMs: number,
): Comparison {
  const objections: string[] = []
  const usedOverrides = new Set<string>()
  let compared = 0
  const compare = (want: unknown, got: unknown, path: string): void => {
    if (typeof want === 'object' && want !== null && typeof got === 'object' && got !== null) {
      const keys = Object.keys(want)
      if (keys.join() !== Object.keys(got).join())
        objections.push(`${path}: fields are ${Object.keys(got)}, not ${keys}`)
      for (const key of keys)
        compare(Reflect.get(want, key), Reflect.get(got, key), path === '' ? key : `${path}.${key}`)
      return
    }
    compared++
    if (path in overrides) {
      usedOverrides.add(path)
      want = overrides[path]
    } else if (typeof want === 'string' && TIMESTAMP.test(want)) {
      if (!isRecent(got, sinceMs))
        objections.push(`${path}: ${got} is not a time within this test run`)
      return
    }
    if (want !== got) objections.push(`${path}: ${got}, not ${want}`)
  }
  compare(printed, actual, '')
  for (const path of Object.keys(overrides))
    if (!usedOverrides.has(path)) objections.push(`${path}: there is no such field`)
  return { compared, differences: objections }
}

function isRecent(text: unknown, sinceMs: number): boolean {
  if (typeof text !== 'string' || !TIMESTAMP.test(text)) return false
  const timeMs = Date.parse(text)
  return timeMs >= sinceMs - CLOCK_TOLERANCE_MS && timeMs <= Date.now() + CLOCK_TOLERANCE_MS
}
