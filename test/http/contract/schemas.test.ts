// The schemas of all endpoints, which a server compiles only when they are first used.
import type { TSchema } from '@sinclair/typebox'
import fastJson from 'fast-json-stringify'
import { querySchemaOf } from '../../../src/http/endpoint.js'
import { compileCheck } from '../../../src/http/request/validation.js'
import { mainSurface } from '../../../src/http/surfaces/main/surface.js'
import { poolsSurface } from '../../../src/http/surfaces/pools/surface.js'
import { regionSurface } from '../../../src/http/surfaces/region/surface.js'
import { subnetSurface } from '../../../src/http/surfaces/subnet/surface.js'
import { t } from '../../support/tap.js'

const routes = [mainSurface, poolsSurface, regionSurface, subnetSurface].flatMap(
  surface => surface.routes,
)

/** Runs `use` and returns what it throws, or null. */
function errorOf(use: () => unknown): unknown {
  try {
    use()
    return null
  } catch (error) {
    return error
  }
}

t.test('every body and query compiles, strictly', async t => {
  for (const route of routes) {
    for (const schema of [route.body, querySchemaOf(route)]) {
      if (schema === null) continue
      // Schemas compile on first use. A 400 for the empty input still shows that this one compiled.
      const error = errorOf(() => compileCheck(schema, 'body')({}))
      t.ok(
        error === null || (error as { status?: unknown }).status === 400,
        `${route.id}: ${error}`,
      )
    }
  }
})

t.test('every response schema compiles to a serializer', async t => {
  for (const { id, answers } of routes) {
    for (const { schema } of Object.values(answers)) {
      if (!schema) continue
      t.doesNotThrow(() => fastJson(schema), id)
    }
  }
})

t.test('no two different schemas have the same title', async t => {
  const titled = new Map<string, string>()
  const visit = (schema: unknown): void => {
    if (typeof schema !== 'object' || schema === null) return
    const { title } = schema as TSchema
    const text = JSON.stringify(schema)
    if (typeof title === 'string') {
      t.equal(titled.get(title) ?? text, text, title)
      titled.set(title, text)
    }
    for (const part of Object.values(schema)) visit(part)
  }
  for (const { body, answers } of routes) {
    visit(body)
    for (const { schema } of Object.values(answers)) visit(schema)
  }
  t.ok(titled.size > 100, `${titled.size} titles`)
})
