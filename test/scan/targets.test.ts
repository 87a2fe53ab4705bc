// Which CIDRs `ipam scan` accepts, and which addresses it would ping. Nothing is sent.
import { formatAddress } from '../../src/ledger/index.js'
import { parseTargets, piecesOf } from '../../src/scan/targets.js'
import { t } from '../support/tap.js'

t.test('targets are sorted, and a target inside another is dropped', async t => {
  const texts = ['2001:db8::/64', '203.0.113.128/25', '203.0.113.0/24', '192.0.2.0/24']
  t.same(
    parseTargets(texts, true).map(({ text }) => text),
    ['192.0.2.0/24', '203.0.113.0/24', '2001:db8::/64'],
  )
})

t.test('a target that cannot be scanned is refused with the reason', async t => {
  t.throws(() => parseTargets(['office'], false), /office is not a CIDR/)
  t.throws(() => parseTargets(['198.18.0.0/15'], false), /too large to ping/)
  t.throws(() => parseTargets(['2001:db8:5ca9::/64'], false), /needs a --router/)
})

t.test('IPv6, the network address and the broadcast address are not pinged', async t => {
  const pieces = parseTargets(['192.0.2.0/24', '2001:db8::/64'], true).flatMap(piecesOf)
  t.same(
    pieces.map(({ first, last }) => [formatAddress(4, first), formatAddress(4, last)]),
    [['192.0.2.1', '192.0.2.254']],
  )
})
