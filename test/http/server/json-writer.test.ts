// The writers of responses need no validator for a field that may be null.
import { Type } from '@sinclair/typebox'
import { jsonWriter, withoutNullUnions } from '../../../src/http/answer/json-writer.js'
import { t } from '../../support/tap.js'

t.test('a union with null is written as a nullable type', async t => {
  const owner = Type.Object({ name: Type.Union([Type.String(), Type.Null()]) })
  const schema = Type.Array(Type.Object({ owner: Type.Union([owner, Type.Null()]) }))
  t.notMatch(JSON.stringify(withoutNullUnions(schema)), /anyOf/)
  const rows = [{ owner: null }, { owner: { name: null } }, { owner: { name: 'Anna' } }]
  t.equal(jsonWriter(schema)(rows), JSON.stringify(rows))
})
