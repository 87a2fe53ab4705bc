// Tests the answers that cannot be sent. Only a raw socket sends from port 0, so that datagram is handed in directly.
import dgram, { type Socket } from 'node:dgram'
import { syncBuiltinESMExports } from 'node:module'
import { listenUdp } from '../../src/dns/udp.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'

t.test('an answer that cannot be sent is counted, and throws nothing', async t => {
  const created = t.capture(dgram, 'createSocket', dgram.createSocket)
  syncBuiltinESMExports()
  const [port = 0] = await freePorts(1)
  const drops: string[] = []
  const close = await listenUdp(
    { host: '127.0.0.1', port },
    {
      allows: () => true,
      receive: (bytes, asker) => asker.finish(bytes),
      countDrop: reason => drops.push(reason),
    },
  )
  const { returned: socket } = created()[0] as { returned: Socket }
  socket.emit('message', Buffer.alloc(12), { address: '127.0.0.1', port: 0 })
  socket.emit('message', Buffer.alloc(70_000), { address: '127.0.0.1', port })
  await until('the system refuses the long one', () => drops.length === 2)
  close()
  socket.emit('message', Buffer.alloc(12), { address: '127.0.0.1', port })
  t.strictSame(drops, Array(3).fill('send-failed'))
})
