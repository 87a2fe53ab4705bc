// The data directory of a standalone node of every release opens with nothing lost, and needs no extra step.
import { t } from '../../support/tap.js'
import { untilNewestVersion } from '../cluster-queries.js'
import { standalone, withTestOptions } from '../upgrade-daemons.js'
import { checkImports, stopAndCheck } from '../upgrade-older.js'
import { checkNothingLost, start, testEachRelease } from './checks.js'
import { STANDALONE_DIRECTORY } from './stored-data.js'

testEachRelease(t, 'standalone', async (t, { directory, stored }) => {
  const node = withTestOptions(await standalone(directory, STANDALONE_DIRECTORY))
  await start(t, [node])
  await untilNewestVersion([node.url])
  await checkNothingLost(t, node.url, stored)
  await checkImports(t, { url: node.url, token: stored.token }, stored.older)
  await stopAndCheck(t, node, stored.older)
})
