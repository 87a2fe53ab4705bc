// A write changes only what it names. This seeded property takes its routes and fields from the OpenAPI documents, so
// it covers new ones by default. After each request it reads the whole plan through every API.
import type { OpenApiDocument } from '../../../src/http/operations/openapi.js'
import { cases, isDeep, testSeed } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { changesBetween, type List, lists, type Reading, readPlan } from './write-lists.js'
import { type Json, type Response, type Send, startPlan } from './write-plan.js'
import { isExpected, skippedFields, skippedRoutes, type Write } from './write-rules.js'
import { structuralKinds, structuralWrites } from './write-structure.js'
import { Values } from './write-values.js'

t.setTimeout(900_000)

/** One field of one route. */
type Edit = {
  readonly method: string
  readonly route: string
  readonly list: List
  readonly field: string
  readonly schema: Json
}

/** @returns the edits, and the routes that no list in write-lists.ts covers */
async function documentedEdits(send: Send): Promise<{ edits: Edit[]; uncovered: string[] }> {
  const edits: Edit[] = []
  const uncovered: string[] = []
  for (const documentPath of ['/openapi.json', '/api/schema/']) {
    const { paths, components }: OpenApiDocument = (await send('GET', documentPath)).json
    const resolved = (schema: Json): Json =>
      schema.$ref === undefined ? schema : components.schemas[schema.$ref.split('/').at(-1)]
    for (const [route, operations] of Object.entries(paths))
      for (const [verb, { operationId, requestBody }] of Object.entries(operations)) {
        const method = verb.toUpperCase()
        if (!['PUT', 'PATCH'].includes(method) || operationId in skippedRoutes) continue
        const body = resolved(requestBody?.content['application/json']?.schema)
        const isBulk = body.type === 'array'
        const list = lists.find(one => (isBulk ? one.path === route : one.edits.includes(route)))
        const { properties } = isBulk ? resolved(body.items) : body
        if (list === undefined) uncovered.push(`${method} ${route}`)
        else
          for (const [field, schema] of Object.entries(properties))
            if (!(field in skippedFields || `${list.path} ${field}` in skippedFields))
              edits.push({ method, route, list, field, schema: resolved(schema) })
      }
  }
  return { edits, uncovered }
}

function writeOf(edit: Edit, values: Values, reading: Reading, mayClear: boolean): Write {
  const { method, route, list, field, schema } = edit
  const rows = [...reading.values()].filter(row => row.list === list)
  // The requests are sent as the user admin, who must keep the role and the password.
  const row = values.pick(rows.filter(({ name }) => list.key === '' || name !== 'user admin'))
  const body = { [field]: values.choose(field, schema, row, reading, mayClear) }
  const target = row.name
  if (list.key === '') return { method, path: list.path, body, target }
  const key = row.json[list.key]
  if (route === list.path) return { method, path: route, body: [{ id: key, ...body }], target }
  const suffix = route.slice(route.lastIndexOf('}') + 1)
  return { method, path: `${list.path.replace(/\/$/, '')}/${key}${suffix}`, body, target }
}

/** Sends requests, and collects the changes that they did not name. */
class Judge {
  readonly faults: string[] = []
  readonly #scopedTargets = new Set<string>()

  constructor(
    private readonly send: Send,
    public reading: Reading,
  ) {}

  /** Sends a request without reading the plan afterwards. */
  sendUnchecked({ method, path, body, target }: Write): Promise<Response> {
    if ([body].flat()[0]?.scope_id) this.#scopedTargets.add(target)
    return this.send(method, path, body)
  }

  /** @returns whether the request was accepted */
  async check(write: Write): Promise<boolean> {
    const { status, json } = await this.sendUnchecked(write)
    const request = `${write.method} ${write.path} ${JSON.stringify(write.body) ?? ''} (${status})`
    if (status >= 500) this.faults.push(`${request}: ${JSON.stringify(json)}`)
    const earlier = this.reading
    this.reading = await readPlan(this.send)
    const changes = changesBetween(earlier, this.reading)
    const [body] = [write.body].flat()
    const accepted = { ...write, body, changes, hadScope: this.#scopedTargets.has(write.target) }
    const isAccepted = status < 300
    for (const change of changes) {
      if (isAccepted && isExpected(change, accepted)) continue
      const { row, field, before, after } = change
      const place = `${field} of ${row.name} in ${row.list.path}`
      this.faults.push(`${request}: ${place}: ${before} became ${after}`)
    }
    return isAccepted
  }
}

/** Every field has its turn at full depth. A shallow run has a tenth of them, and the tags of networks and hosts. */
function chooseEdits(edits: readonly Edit[], values: Values): Edit[] {
  const pending = [...edits]
  const chosen = edits.filter(({ field, list }) => field === 'tags' && !list.path.endsWith('/'))
  for (let count = cases(edits.length); count > 0; count--)
    chosen.push(...pending.splice(pending.indexOf(values.pick(pending)), 1))
  return chosen
}

t.test('an edit changes only the field that it names', async t => {
  const send = await startPlan(t)
  const values = new Values(seededRandom(testSeed))
  const { edits, uncovered } = await documentedEdits(send)
  t.same(uncovered, [], 'every route that edits has a list, or a reason to be skipped')

  // An edit can only erase a field that has a value, so the fields are filled first.
  const judge = new Judge(send, await readPlan(send))
  for (const edit of edits.filter(({ route, list }) => list.edits.includes(route)))
    await judge.sendUnchecked(writeOf(edit, values, judge.reading, false))
  judge.reading = await readPlan(send)

  const routeOf = ({ method, route }: Edit): string => `${method} ${route}`
  const neverAccepted = new Set(edits.map(routeOf))
  for (const edit of chooseEdits(edits, values))
    if (await judge.check(writeOf(edit, values, judge.reading, true)))
      neverAccepted.delete(routeOf(edit))
  t.same(judge.faults, [])
  if (isDeep) t.same([...neverAccepted], [], 'every route accepted an edit')
})

t.test('creating, deleting and reshaping a network leaves its neighbours as they are', async t => {
  const values = new Values(seededRandom(testSeed))
  const neverAccepted = new Set(structuralKinds.keys())
  for (let round = 1; round <= cases(10); round++) {
    const send = await startPlan(t)
    const judge = new Judge(send, await readPlan(send))
    for (const [kind, writeFor] of [...structuralKinds, ...structuralKinds]) {
      const write = values.pick(structuralWrites(writeFor, judge.reading))
      if (write !== undefined && (await judge.check(write))) neverAccepted.delete(kind)
    }
    t.same(judge.faults, [], `round ${round}`)
  }
  if (isDeep) t.same([...neverAccepted], [], 'every kind of request was accepted')
})
