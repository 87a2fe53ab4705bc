// A port that merely accepts connections, or belongs to another program, is no node.
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import t from 'tap'
import { isPeerPortAnswering } from '../../../src/raft/index.js'

const strangers: { readonly [what: string]: (socket: Socket) => void } = {
  'a proxy for a dead node': socket => socket.destroy(),
  'a silent port': socket => socket.resume(),
  'a web server': socket => socket.resume().end('HTTP/1.0 200 OK\r\n\r\nhello\n'),
}

for (const [what, onConnection] of Object.entries(strangers))
  t.test(`${what} does not count as an answer`, async t => {
    const server = createServer(socket => onConnection(socket.on('error', () => {})))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    t.teardown(() => server.close())
    const { port } = server.address() as AddressInfo
    t.equal(await isPeerPortAnswering({ host: '127.0.0.1', port }, 200), false)
  })
