// Generated DHCP configurations with thousands of statements are read in linear time, or are refused at once.
import {
  anyOf,
  givenStatic,
  macTest,
  named,
} from '../../../../src/import/formats/dhcp/conditions.js'
import { t } from '../../../support/tap.js'
import { parseImportFile } from '../../read.js'
import { summarizeRows } from '../../summary.js'

const SUBNET = 'subnet 10.0.0.0 netmask 255.0.0.0'

function repeat(count: number, lineAt: (index: number) => string, separator = '\n'): string {
  return Array.from({ length: count }, (_, index) => lineAt(index)).join(separator)
}

const macOf = (n: number): string =>
  `02:00:00:00:${n.toString(16).padStart(4, '0').replace(/../, '$&:')}`
const hostOf = (n: number): string =>
  `host h${n} { hardware ethernet ${macOf(n)}; fixed-address 10.1.${n >> 8}.${n & 255}; }`

t.test('a long chain of elsif is read, and the branches that no rule holds are listed', async t => {
  const branchOf = (n: number): string =>
    `if hardware = 01:${macOf(n)} { option domain-name "d${n}"; }`
  const file = `${SUBNET} { ${repeat(2000, branchOf, '\nels')} }`
  const losses = parseImportFile(Buffer.from(file)).dhcp?.losses ?? []
  t.equal(losses.filter(({ statement }) => statement.includes('domain-name')).length, 2000)
})

t.test('a further branch does not copy a long list of MAC addresses', async t => {
  const earlier = macTest(Array.from({ length: 2000 }, (_, n) => macOf(n)))
  const either = anyOf([earlier, macTest([macOf(2000)])])
  t.notHas(either, { trait: 'mac' })
  t.same(
    [0, 2000, 2001].map(n => givenStatic(either, macOf(n))),
    [true, true, false],
  )
})

t.test('the answer that is kept for one host is not given to the next', async t => {
  const tests = [1, 2, 3, 4].map(n => named(`class ${n}`, macTest([macOf(n)])))
  const member = anyOf(tests)
  t.same(
    [1, 5, 4, 6].map(n => givenStatic(member, macOf(n))),
    [true, false, true, false],
  )
})

t.test('a file whose hosts inherit too many settings is refused before they are read', async t => {
  const file = `${repeat(5000, n => `odd${n};`)} ${SUBNET} { ${repeat(5000, hostOf)} }`
  t.throws(() => summarizeRows(file), {
    reason: 'file-too-large',
    message: /more than 20000000 settings in all/,
  })
})

t.test('the settings of subnets count more than those of hosts', async t => {
  const subnetOf = (n: number): string =>
    `subnet 10.${n >> 8}.${n & 255}.0 netmask 255.255.255.0 {}`
  const file = `${repeat(4000, n => `odd${n};`)} ${repeat(4000, subnetOf)}`
  t.throws(() => summarizeRows(file), { message: /more than 20000000 settings in all/ })
})

t.test('conditional site option spaces count towards the limit of settings', async t => {
  const branchOf = (n: number): string =>
    `if option user-class = "u${n}" { site-option-space "s"; option s.a "x"; }`
  const file = `option space s; option s.a code 200 = text; ${SUBNET} { ${repeat(4000, branchOf)} }`
  t.throws(() => summarizeRows(file), { message: /more than 20000000 settings in all/ })
})
