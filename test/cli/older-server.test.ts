// Tests the note about an older server, and that it is not printed for the user's own mistakes.
import { createServer } from 'node:http'
import { softwareVersion } from '../../src/lib/index.js'
import { startHarness } from '../http/harness.js'
import { withServer } from '../programs/with-server.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'

const NOTE = /is older than this program/

t.test('an unknown path or parameter is blamed on the server only if that is older', async t => {
  const unknownPath = { reason: 'no-such-path' }
  const release = softwareVersion.replace('-dev', '')
  for (const [version, status, refusal, hasNote] of [
    ['1.5.0', 404, unknownPath, true],
    ['1.5.0', 405, { reason: 'method-not-allowed' }, true],
    ['1.5.0', 400, { reason: 'invalid', field: 'rd', known: ['name'] }, true],
    ['1.5.0', 400, { reason: 'invalid', field: 'rd' }, false],
    [softwareVersion, 404, unknownPath, false],
    [release, 404, unknownPath, false],
    [`${release}-alpha`, 404, unknownPath, true],
    ['10.0.0', 404, unknownPath, false],
  ] as const) {
    const server = createServer(({ url }, response) => {
      if (url === '/version') response.end(JSON.stringify({ version }))
      else response.writeHead(status).end(JSON.stringify({ error: 'Refused.', ...refusal }))
    })
    await withServer(server, async url => {
      const { code, err } = await ipam(['vrf', 'add', 'a', '--rd', '1:1'], { IPAM_SERVER: url })
      t.same([code, NOTE.test(err)], [1, hasNote], `${version} ${JSON.stringify(refusal)}`)
      t.match(err, /^error: Refused/)
    })
  }
})

t.test('a dry run that the server lacks fails, and the write is never sent', async t => {
  const writes: string[] = []
  const server = createServer(({ method, url = '' }, response) => {
    if (method !== 'GET') writes.push(url)
    if (url === '/version') response.end(JSON.stringify({ version: '1.5.0' }))
    else if (method === 'GET') response.end(JSON.stringify([{ id: 'vrf-2', name: 'lab' }]))
    else response.writeHead(400).end(JSON.stringify({ error: 'Refused.', reason: 'no-dry-run' }))
  })
  await withServer(server, async url => {
    for (const line of ['vrf edit lab -d x --dry-run', 'cluster remove 2 --dry-run'])
      t.match(await ipam(line.split(' '), { IPAM_SERVER: url }), { code: 1, err: NOTE }, line)
  })
  t.same(writes, ['/dry-run/api/v1/vrfs/vrf-2', '/dry-run/api/v1/cluster/nodes/2'])
})

t.test('a wrong URL is not blamed on the server', async t => {
  const { url } = await startHarness(t)
  const { code, err } = await ipam(['site', 'list'], { IPAM_SERVER: `${url}/wrong` })
  t.match({ code, err }, { code: 1, err: /There is nothing at \/wrong/ })
  t.notMatch(err, NOTE)
})
