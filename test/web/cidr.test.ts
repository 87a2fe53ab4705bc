// Holds the console's address parser, which is ip-num's, against the ledger's.
import * as fc from 'fast-check'
import { parseAddress } from '../../src/ledger/index.js'
import { runs } from '../support/depth.js'
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'

type CidrModule = { parseAddress(text: string): { version: 4 | 6; value: bigint } | undefined }
const inConsole = await importWebModule<CidrModule>('networks/cidr.ts')

function agrees(text: string): boolean {
  const [found, wanted] = [inConsole.parseAddress(text), parseAddress(text)]
  return found?.version === wanted?.family && found?.value === wanted?.value
}

t.test('an IPv4 tail is accepted, and mistyped addresses are refused', async t => {
  t.same(inConsole.parseAddress('::ffff:192.0.2.1'), { version: 6, value: 0xffff_c000_0201n })
  for (const text of [
    ...['2001:db8::1::2', '2001:db8::12345', '2001:db8:::1', '1:2:3:4::5:6:7:8', ':1::'],
    ...['010.0.0.1', '::ffff:192.0.02.1', 'fe80::1%eth0', '2001:db8::/32', '10.1', ' ::1', ''],
  ])
    t.equal(inConsole.parseAddress(text), undefined, text)
})

const address = fc.oneof(fc.ipV4(), fc.ipV4Extended(), fc.ipV6())
const piece = fc.constantFrom(
  ...'0 00 1 F g : :: . 256 1.2.3.4 % %1 /8 -'.split(' '),
  ' ',
  '\n',
  '',
)
const mistyped = fc
  .tuple(address, fc.nat(), fc.nat(4), piece)
  .map(([text, place, removed, inserted]) => {
    const at = place % (text.length + 1)
    return text.slice(0, at) + inserted + text.slice(at + removed)
  })
const groups = fc
  .array(fc.constantFrom('', '0', '1', 'aB', 'ffff', '192.0.2.1'), { maxLength: 10, size: 'max' })
  .map(parts => parts.join(':'))

t.test('the console and the ledger read every text alike', async t => {
  const property = fc.property(fc.oneof(address, mistyped, groups), agrees)
  await t.resolves(fc.assert(property, runs(20_000)))
})
