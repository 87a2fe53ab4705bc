// Servers on loopback for the tests of the outbound proxy.
import { once } from 'node:events'
import { createServer, type IncomingMessage, request, type Server } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import type { Test } from 'tap'

/** @returns the port */
export async function listen(t: Test, server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => void server.close().closeAllConnections())
  return (server.address() as AddressInfo).port
}

export type TestProxy = {
  url: string
  /** It forwards, never answers, or refuses with this status. */
  mode: 'forward' | 'silent' | number
  readonly requests: IncomingMessage[]
  /** Resolves at the next request. */
  asked(): Promise<unknown>
  /** Resolves once all connections so far are closed. */
  closed(): Promise<unknown>
}

/** A proxy that takes every host for 127.0.0.1. */
export async function startProxy(t: Test): Promise<TestProxy> {
  const server = createServer()
  const closings: Promise<unknown>[] = []
  const proxy: TestProxy = {
    url: '',
    mode: 'forward',
    requests: [],
    asked: () => once(server, 'asked'),
    closed: () => Promise.all(closings),
  }
  const forwards = (incoming: IncomingMessage): boolean => {
    proxy.requests.push(incoming)
    server.emit('asked')
    if (typeof proxy.mode === 'number')
      incoming.socket.end(`HTTP/1.1 ${proxy.mode} No\r\nContent-Length: 2\r\n\r\nno`)
    return proxy.mode === 'forward'
  }
  server.on('connection', (socket: Socket) => {
    closings.push(new Promise(done => socket.once('close', done)))
    socket.on('error', () => {}).on('end', () => socket.end())
  })
  server.on('request', (incoming, response) => {
    if (!forwards(incoming)) return void incoming.resume()
    const { port, pathname, search } = new URL(incoming.url ?? '')
    const { method, headers } = incoming
    const options = { host: '127.0.0.1', port, path: pathname + search, method, headers }
    const onward = request({ ...options, agent: false }, answer =>
      answer.pipe(response.writeHead(answer.statusCode ?? 0, answer.headers)),
    )
    incoming.pipe(onward).on('error', () => response.destroy())
  })
  server.on('connect', (incoming: IncomingMessage, socket: Socket) => {
    if (!forwards(incoming)) return void socket.resume()
    const onward = connect(Number(incoming.url?.split(':').at(-1)), '127.0.0.1')
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    socket.pipe(onward).pipe(socket)
    // A socket that nobody reads never sees the end of its input.
    onward.on('error', () => socket.destroy()).on('close', () => socket.resume())
    socket.on('close', () => onward.destroy())
  })
  proxy.url = `http://127.0.0.1:${await listen(t, server)}`
  return proxy
}
