// A fuzzer that changes bytes seldom turns one valid JSON value into another, so this test does that systematically.
import { t } from '../support/tap.js'
import { jsonDocuments } from './import-plans/json-seeds.js'
import { loadTarget } from './target.js'

const oddValues: readonly unknown[] = [
  ...[undefined, null, true, -1, 0.5, 1e30, '', 'constructor', '::/999'],
  ...[[], [null], [[]], {}, { toString: 1 }],
]

/** Each copy has an odd value in one place. */
function* variantsOf(value: unknown): Generator<unknown> {
  yield* oddValues
  if (typeof value !== 'object' || value === null) return
  for (const [key, inner] of Object.entries(value))
    for (const variant of variantsOf(inner))
      yield Array.isArray(value) ? value.with(Number(key), variant) : { ...value, [key]: variant }
}

t.test('JSON with a value of the wrong type gives a result or a refusal', async t => {
  const target = await loadTarget('import-plans')
  for (const [name, document] of Object.entries(jsonDocuments)) {
    const failures: string[] = []
    for (const variant of variantsOf(document))
      try {
        await target.run(Buffer.from(`@@${JSON.stringify(variant) ?? ''}`))
      } catch (error) {
        failures.push(String(error))
      }
    t.same(failures, [], name)
  }
})
