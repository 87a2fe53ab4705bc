// Decoding rejects corrupt commands. The first field is the command's code: 100 creates a share, 108 and 109 create and
// update a notification rule, 111 reviews rules, and 112 tidies old rows.

import { decodeCommand } from '../../../src/store/codec/command-codec.js'
import { t } from '../../support/tap.js'

t.test('unknown values and missing fields throw', async t => {
  for (const fields of [
    [108, 'a', 1, null, [], ['e-mail'], 0], // unknown channel
    [108, 'a', 1, 2, [], ['in_app'], 0], // resource type 2 is a host, which rules cannot watch
    [108, 'a', 1, null, [], ['in_app'], 3], // unknown severity
    [109, 1, { channels: ['e-mail'] }],
    [109, 1, { resourceType: 'host' }],
    [109, 1, { severity: 'high' }],
    [109, 1, { resourceIds: ['1'] }],
    [109, 1, { lastTriggeredMs: 1 }],
    [111, [[1, 2, 3]]], // resource type 2 again
    [100, 'token', 3, 1, null, 1], // unknown resource type
    [112, 1, 2, 3, 4], // one field is missing
  ]) {
    t.throws(() => decodeCommand(fields), JSON.stringify(fields))
  }
})
