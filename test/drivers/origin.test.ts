// Which machines count as the same one.
import { isForeign, type Machine, originField } from '../../src/drivers/origin.js'
import { t } from '../support/tap.js'

const original = { id: 'a1', productUuid: '564d1122-3344-5566-7788-99aabbccddee' }
const cases: readonly [name: string, machine: Machine, isOther: boolean][] = [
  ['the same machine', original, false],
  ['another installation', { ...original, id: 'b2' }, true],
  ['a clone', { ...original, productUuid: '564d1123-3344-5566-7788-99aabbccddee' }, true],
  ['an unreadable UUID', { id: original.id }, false],
  [
    'the UUID in another case and byte order',
    { ...original, productUuid: '22114D56-4433-6655-7788-99AABBCCDDEE' },
    false,
  ],
]

t.test('an address is foreign only if a part that both sides know differs', async t => {
  const stored = originField({ machine: original })
  for (const [name, machine, isOther] of cases)
    t.equal(isForeign(stored, { machine }), isOther, name)
  t.notOk(isForeign({}, { machine: original }), 'an address without an origin')
})
