// Finds every error code that the program can give, with its statuses: in its tables, and in the calls that make an
// `ApiError`.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { tokenError, tokenErrors } from '../../src/http/access/token-errors.js'
import { gatewayErrors } from '../../src/http/answer/gateway-errors.js'
import { refusals } from '../../src/http/refusals/refusals.js'
import type { TokenFault } from '../../src/service/index.js'
import { projectRoot } from '../support/processes.js'
import type { Texts } from './documents.js'

export type GivenError = readonly [code: string, status: number]

const LITERAL_CALL = /new ApiError\(\s*(\d+),\s*'([\w-]+)'/g
const COMPUTED_CALL = /new ApiError\((?!\s*\d+,\s*'[\w-]+')/g

/** @returns by path from the folder */
export function textsIn(folder: string, extension: string): Texts {
  const directory = join(projectRoot(), folder)
  return new Map(
    readdirSync(directory, { recursive: true, encoding: 'utf8' })
      .filter(name => name.endsWith(extension))
      .map(name => [name, readFileSync(join(directory, name), 'utf8')]),
  )
}

/** @param pattern captures the status and the code */
export function errorsIn(text: string, pattern: RegExp): GivenError[] {
  return [...text.matchAll(pattern)].map(([, status, code = '']) => [code, Number(status)])
}

function errorsOf(table: { readonly [code: string]: { readonly status: number } }): GivenError[] {
  return Object.entries(table).map(([code, { status }]) => [code, status])
}

/** @param pattern captures the code, or what comes before `suffix` in it */
function codesIn(text: string, pattern: RegExp, status: number, suffix = ''): GivenError[] {
  const found = [...text.matchAll(pattern)]
  if (found.length === 0) throw new Error(`${pattern} no longer finds any error code`)
  return found.map(([, name = '']) => [name.toLowerCase() + suffix, status])
}

const passesOn = () => []
type Reader = (text: string) => GivenError[]

/** For each file under src/http, a reader for each call whose code or status is computed. */
const readers: { readonly [path: string]: readonly Reader[] } = {
  'answer/fail.ts': [passesOn, passesOn, () => errorsOf(gatewayErrors), () => errorsOf(refusals)],
  'access/token-errors.ts': [
    () => Object.keys(tokenErrors).map(code => [code, tokenError(code as TokenFault).status]),
  ],
  'lists/capped-file.ts': [text => codesIn(text, /'(file-[\w-]+)'/g, 413)],
  'malformed-request.ts': [text => errorsIn(text, /\[\s*(\d+),\s*'[^']+',\s*'([\w-]+)'/g)],
  'request/ids.ts': [text => codesIn(text, /^ {2}(\w+): '\w+-',$/gm, 404, '-not-found')],
  'surfaces/main/imports/source-runs.ts': [
    () =>
      codesIn(
        [...textsIn('src/import/plan/sources', 'guards.ts').values()].join(),
        /\| '(.+)'/g,
        422,
      ),
  ],
  'surfaces/main/imports/imports-parse.ts': [
    () => codesIn(textsIn('src/import', 'refusal.ts').get('refusal.ts') ?? '', /\| '(.+)'/g, 422),
  ],
  'surfaces/main/transactions/transaction-steps.ts': [passesOn],
  'surfaces/region/lookup.ts': [text => codesIn(text, /^ {2}(\w+): '\w+',$/gm, 404, '-not-found')],
  'surfaces/netbox/refusal-errors.ts': [passesOn],
  'surfaces/subnet/addresses/ips-writes.ts': [
    text => codesIn(text, /releaseError\(\s*address,\s*'([\w-]+)'/g, 422),
  ],
}

/**
 * @param sources the files under src/http
 * @returns code → its statuses, in rising order
 * @throws Error if a call's codes cannot be told
 */
export function statusesByCode(sources: Texts): ReadonlyMap<string, readonly number[]> {
  const statuses = new Map<string, number[]>()
  for (const [path, text] of sources) {
    const ofFile = readers[path] ?? []
    if ([...text.matchAll(COMPUTED_CALL)].length !== ofFile.length)
      throw new Error(`${path} needs one reader for each ApiError with a computed code or status`)
    const errors = [...errorsIn(text, LITERAL_CALL), ...ofFile.flatMap(read => read(text))]
    for (const [code, status] of errors)
      statuses.set(code, [...new Set([...(statuses.get(code) ?? []), status])].sort())
  }
  return statuses
}
