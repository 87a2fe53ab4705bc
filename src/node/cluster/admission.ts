// What the service needs from this machine to let others join: its files, and a connection to the newcomer.
import { connect, isIP } from 'node:net'
import {
  type Config,
  certifiedHostOf,
  type HostPort,
  parseHostPort,
  readAuthority,
} from '../../config/index.js'
import { unpermittedHosts } from '../../lib/index.js'
import type { Admission } from '../../service/index.js'
import type { NodeSecrets } from '../secrets/node-secrets.js'

const GREETING_TIMEOUT_MS = 3_000
const SOMETHING_ELSE = 'something else answers there'
const failures: { readonly [code: string]: string } = {
  ECONNREFUSED: 'the connection is refused',
  ENOTFOUND: 'the name is unknown',
  EAI_AGAIN: 'the name cannot be looked up',
  EHOSTUNREACH: 'there is no route to it',
  ENETUNREACH: 'there is no route to it',
}

/** Empty unless the node has the cluster's secret and the CA's key. */
export function admissionOf(
  { authority, sharedOptions }: Config,
  secrets: NodeSecrets | null,
): {
  admission?: Admission
} {
  if (authority === null || secrets === null) return {}
  const readCredentials = () => {
    const { cert, key } = readAuthority(authority)
    const { main: secret, also: secondSecret } = secrets.pair
    return { secret, secondSecret, caCert: cert, caKey: key }
  }
  const mayCertify = async (address: string): Promise<boolean> =>
    (await unpermittedHosts(readAuthority(authority), [certifiedHostOf(address)])).length === 0
  return { admission: { options: sharedOptions, readCredentials, mayCertify, expectGreeting } }
}

function expectGreeting(address: string, line: string): Promise<string | null> {
  const expected = `${line}\n`
  return new Promise(resolve => {
    const { host, port } = parseHostPort(address) as HostPort
    const socket = connect({ host, port }).setEncoding('latin1')
    const end = (why: string | null): void => {
      clearTimeout(timer)
      socket.destroy()
      resolve(why)
    }
    let isLookingUp = isIP(host) === 0
    socket.once('lookup', () => {
      isLookingUp = false
    })
    const onTimeout = (): void => {
      if (isLookingUp) end('the lookup of its name times out')
      else end(socket.connecting ? 'nothing answers' : SOMETHING_ELSE)
    }
    const timer = setTimeout(onTimeout, GREETING_TIMEOUT_MS)
    let received = ''
    socket.on('data', text => {
      received += text
      if (received.length >= expected.length) end(received === expected ? null : SOMETHING_ELSE)
    })
    socket.on('end', () => end(SOMETHING_ELSE))
    socket.on('error', ({ code = 'the connection failed' }: NodeJS.ErrnoException) =>
      end(failures[code] ?? code),
    )
  })
}
