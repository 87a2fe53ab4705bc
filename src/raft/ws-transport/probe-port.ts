// Tells whether a node runs at a Raft address, for commands that have neither the secret nor a certificate.
import { connect, type Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { type ListenAddress, PEER_PORT_TEXT } from './listener.js'

/** How a node with TLS turns away a caller who shows no certificate. */
const CERTIFICATE_REQUIRED = 'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED'

/**
 * Neither an accepted connection nor a TLS handshake is enough: a proxy or a container's published port gives those
 * for a dead node too.
 */
export async function isPeerPortAnswering(
  { host, port }: ListenAddress,
  timeoutMs: number,
): Promise<boolean> {
  const plain = connect({ host, port }).setEncoding('latin1')
  // Nothing is sent over it, so it does not matter whose certificate is shown.
  const secure = connectTls({ host, port, rejectUnauthorized: false }).resume()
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
  secure.on('error', ({ code }: NodeJS.ErrnoException) => {
    if (code === CERTIFICATE_REQUIRED) end(true)
  })
  await Promise.all([closed(plain), closed(secure)])
  clearTimeout(timer)
  return isAnswering
}
