// Tells whether a node runs at a Raft address, for commands that have neither the secret nor a certificate.
import { connect, type Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { type ListenAddress, PEER_PORT_TEXT } from './listener.js'

/** An accepted connection is not enough: a proxy or a container's published port accepts for a dead node too. */
export async function isPeerPortAnswering(
  { host, port }: ListenAddress,
  timeoutMs: number,
): Promise<boolean> {
  const plain = connect({ host, port }).setEncoding('latin1')
  // Nothing is sent over it, so it does not matter whose certificate is shown.
  const secure = connectTls({ host, port, rejectUnauthorized: false })
  const closed = (socket: Socket): Promise<unknown> =>
    new Promise(resolve => socket.on('error', () => {}).once('close', resolve))
  let isAnswering = false
  const end = (hasAnswered: boolean): void => {
    isAnswering ||= hasAnswered
    plain.destroy()
    secure.destroy()
  }
  const timer = setTimeout(end, timeoutMs, false)
  let tail = ''
  plain.write('GET / HTTP/1.0\r\n\r\n')
  plain.on('data', text => {
    tail = (tail + text).slice(-PEER_PORT_TEXT.length)
    if (tail === PEER_PORT_TEXT) end(true)
  })
  secure.once('secureConnect', () => end(true))
  await Promise.all([closed(plain), closed(secure)])
  clearTimeout(timer)
  return isAnswering
}
