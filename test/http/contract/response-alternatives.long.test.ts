// Tests that the types which generators derive from the OpenAPI documents can be used without a cast.
import { documentChoices } from '../../../src/http/operations/documents.js'
import type { Json, OpenApiDocument } from '../../../src/http/operations/openapi.js'
import {
  NEVER_SENT,
  successAlternatives,
} from '../../../src/http/operations/response-alternatives.js'
import { t } from '../../support/tap.js'
import { startHarness } from '../harness.js'

const fieldsOf = (schema: Json): string[] => Object.keys(schema.properties ?? {})
const requiredOf = (schema: Json): string[] => (schema.required ?? []) as string[]

/** A list and an object need no common fields, because `Array.isArray` tells them apart. */
function problemsOf(alternatives: readonly Json[]): string[] {
  const [usual = {}, ...others] = new Set(alternatives.filter(({ type }) => type === 'object'))
  return others.flatMap(other => {
    const hidden = fieldsOf(usual).filter(name => !fieldsOf(other).includes(name))
    const ownFields = fieldsOf(other).filter(name => !fieldsOf(usual).includes(name))
    const canBeNarrowed =
      ownFields.length === 0 || ownFields.some(name => requiredOf(other).includes(name))
    return [
      ...hidden.map(name => `${name} is hidden`),
      ...(canBeNarrowed ? [] : [`no required field reveals ${ownFields}`]),
    ]
  })
}

t.test("no successful response hides the fields of its route's other responses", async t => {
  const harness = await startHarness(t)
  const checked = new Set<string>()
  for (const { url } of documentChoices) {
    const { paths, components }: OpenApiDocument = (await harness.call('GET', url)).json
    for (const { operationId, responses } of Object.values(paths).flatMap(one =>
      Object.values(one),
    )) {
      const alternatives = successAlternatives(responses, components.schemas)
      if (new Set(alternatives).size < 2) continue
      checked.add(operationId)
      t.same(problemsOf(alternatives), [], `${operationId} in ${url}`)
    }
  }
  for (const id of ['createNetwork', 'deleteSite', 'moveNetwork']) t.ok(checked.has(id), id)
})

t.test('a dry run has none of the fields that it declares for the usual result', async t => {
  const harness = await startHarness(t)
  const { DryRun } = (await harness.call('GET', '/openapi/v1.json')).json.components.schemas
  const neverSent = fieldsOf(DryRun).filter(name => DryRun.properties[name][NEVER_SENT])
  const body = { cidr: '10.0.0.0/24', dry_run: true }
  const { json } = await harness.call('POST', '/api/v1/networks', body)
  t.ok(neverSent.includes('id'))
  t.same(
    neverSent.filter(name => name in json || DryRun.required.includes(name)),
    [],
  )
})

t.test('no field of /api/v1 has a default, which openapi-typescript makes required', async t => {
  const harness = await startHarness(t)
  const { paths, components }: OpenApiDocument = (await harness.call('GET', '/openapi/v1.json'))
    .json
  const bodies = Object.values(paths).flatMap(one => Object.values(one).map(op => op.requestBody))
  t.equal(JSON.stringify([bodies, components.schemas]).match(/.{80}"default":/g), null)
})
