// Tests that reading history leaves no buffers behind, which a check of a long history would pile up.
import { ChangeBlock, packBlock } from '../../src/store/tables/change-block.js'
import { CHAIN_START } from '../../src/store/tables/change-encoding.js'
import { t } from '../support/tap.js'

const OPENINGS = 50

t.test('an opened block keeps no buffer', async t => {
  const row = packBlock(CHAIN_START, [{ position: 0, line: '[0,0,0,""]', hash: CHAIN_START }])
  const before = process.memoryUsage().arrayBuffers
  for (let count = 0; count < OPENINGS; count++) new ChangeBlock(row)
  const kept = process.memoryUsage().arrayBuffers - before
  t.ok(kept < OPENINGS * 1024, `${kept} bytes were kept`)
})
