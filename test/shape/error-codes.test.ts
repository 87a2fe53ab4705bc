// The manual names only errors that the program gives, with their status, and all those of an unavailable cluster.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { gatewayErrors } from '../../src/http/answer/gateway-errors.js'
import { refusals } from '../../src/http/refusals/refusals.js'
import { projectRoot } from '../support/processes.js'

function textsIn(folder: string, extension: string): string[] {
  const directory = join(projectRoot(), folder)
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith(extension))
    .map(name => readFileSync(join(directory, name), 'utf8'))
}

/** Errors as `503 no-leader`. @param pattern captures the status and the code */
function errorsIn(texts: readonly string[], pattern: RegExp): string[] {
  return texts
    .flatMap(text => [...text.matchAll(pattern)])
    .map(([, status, code = '']) => `${status} ${code.toLowerCase().replaceAll('_', '-')}`)
}

function errorsOf(table: { readonly [code: string]: { readonly status: unknown } }): string[] {
  return Object.entries(table).map(([code, { status }]) => `${status} ${code}`)
}

const named = errorsIn(textsIn('docs', '.md'), /\b([45]\d\d) \(?`([\w-]+)`/g)

t.test('every error that the manual names is one that the program gives', async t => {
  const thrown = errorsIn(textsIn('src/http', '.ts'), /ApiError\(\s*(\d+),\s*'([\w-]+)'/g)
  const given = new Set([...thrown, ...errorsOf(gatewayErrors), ...errorsOf(refusals)])
  t.same(
    named.filter(error => !given.has(error)),
    [],
  )
})

t.test('the manual names every error of the gateway', async t => {
  t.same(
    errorsOf(gatewayErrors).filter(error => !named.includes(error)),
    [],
  )
})
