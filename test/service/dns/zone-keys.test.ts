// The secrets that a node generates for TSIG keys.

import { newKeySecret } from '../../../src/service/dns/zone-keys.js'
import type { Access } from '../../../src/service/index.js'
import { t } from '../../support/tap.js'

t.test('a generated secret never looks like a spreadsheet formula', async t => {
  // In base64, the byte 0xf8 begins with a plus sign.
  const fills = [0xf8, 0x01]
  const random = (count: number): Uint8Array => Buffer.alloc(count, fills.shift())
  t.match(newKeySecret({ service: { secrets: { random } } } as Access), /^AQEB/)
})
