// Flags that an older server does not know, against a stand-in that refuses their fields as such a server does.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'

t.test('the message names the flag that the server is too old for', async t => {
  const server = createServer(({ method }, response) => {
    const field = method === 'DELETE' ? 'to_parent' : 'carry'
    response.writeHead(400, { 'content-type': 'application/json', connection: 'close' })
    response.end(JSON.stringify({ error: 'Unknown.', reason: 'invalid', field, known: [] }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => server.close())
  const { port } = server.address() as AddressInfo
  const environment = { IPAM_SERVER: `http://127.0.0.1:${port}`, HOME: t.testdir() }
  for (const line of ['resize net-1 10.0.0.0/23 --carry', 'delete net-1 --to-parent'])
    for (const mode of ['--yes', '--dry-run']) {
      const words = line.split(' ')
      const expected = { code: 1, err: `too old for ${words.at(-1)}` }
      t.match(await ipam(['network', ...words, mode], environment), expected, `${line} ${mode}`)
    }
})
