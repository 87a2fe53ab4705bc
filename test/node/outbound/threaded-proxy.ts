// A worker thread that is both a proxy and the HTTPS server behind every tunnel. It answers while the test's thread is
// blocked. `workerData` has the server's certificate and key, and the first message is the port.
import { createServer } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { parentPort, workerData } from 'node:worker_threads'

const destination = createTlsServer(workerData, (_, response) => response.end())
const proxy = createServer().on('connect', (_, socket) => {
  socket.write('HTTP/1.1 200 OK\r\n\r\n')
  destination.emit('connection', socket)
})
proxy.listen(0, '127.0.0.1', () => parentPort?.postMessage((proxy.address() as AddressInfo).port))
