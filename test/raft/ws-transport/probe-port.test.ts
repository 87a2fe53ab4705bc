// A port that merely accepts connections, or belongs to another program, is no node.
import { once } from 'node:events'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import { isPeerPortAnswering } from '../../../src/raft/index.js'
import { newAuthority } from '../../support/certificates.js'
import { t } from '../../support/tap.js'

type OnConnection = (socket: Socket) => void

const certificate = newAuthority('a proxy')()

const strangers: { readonly [what: string]: OnConnection } = {
  'a proxy for a dead node': socket => socket.destroy(),
  'a silent port': socket => socket.resume(),
  'a web server': socket => socket.resume().end('HTTP/1.0 200 OK\r\n\r\nhello\n'),
}

const servers: { readonly [how: string]: (onConnection: OnConnection) => Server } = {
  'without TLS': onConnection => createServer(onConnection),
  'with TLS': onConnection => createTlsServer(certificate, onConnection),
}

for (const [what, onConnection] of Object.entries(strangers))
  for (const [how, serve] of Object.entries(servers))
    t.test(`${what}, ${how}, does not count as an answer`, async t => {
      const server = serve(socket => onConnection(socket.on('error', () => {})))
      await once(server.listen(0, '127.0.0.1'), 'listening')
      t.teardown(() => server.close())
      const { port } = server.address() as AddressInfo
      t.equal(await isPeerPortAnswering({ host: '127.0.0.1', port }, 200), false)
    })
