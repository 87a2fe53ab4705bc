// Explains why a node failed to start and, where possible, how to fix it.
import { statfsSync } from 'node:fs'
import { type Config, formatHostPort } from '../../config/index.js'
import type { ProcessIo } from '../index.js'

const PORT_MAX = 65_535
const SUGGESTED_PORT_OFFSET = 10
/** With less free space than this, a node cannot start. */
const FREE_BYTES_MIN = 2 << 20
const PERMISSION_ERROR_CODES = ['EACCES', 'EPERM', 'EROFS']
const PERMISSION_HINT =
  '\nThis user cannot write there: choose another directory with --data-dir, or give it to this user.'

export function explainStartFailure(
  error: Error,
  config: Config,
  environment: ProcessIo['environment'],
): string {
  const { code, address, port } = error as NodeJS.ErrnoException & {
    address?: string
    port?: number
  }
  if (address === undefined || port === undefined) {
    const isForbidden = code !== undefined && PERMISSION_ERROR_CODES.includes(code)
    return error.message + (isForbidden ? PERMISSION_HINT : diskFullHint(config))
  }
  const hostPort = formatHostPort({ host: address, port })
  const isPeerPort = config.peerListen.some(peer => peer.port === port)
  const option = isPeerPort ? '--peer-listen' : '--listen'
  const command = environment.npm_lifecycle_event === 'start' ? 'npm start --' : 'ipam serve'
  switch (code) {
    case 'EADDRINUSE': {
      // A flag would move only the listener, while the other nodes and the clients keep using the recorded address.
      if (config.nodes.some(({ nodeId }) => nodeId === config.nodeId))
        return `${hostPort} is in use by another program. Stop that program, or change the port in this node's configuration, including its entry under nodes.`
      const suggestion = formatHostPort({
        host: address,
        port:
          port + SUGGESTED_PORT_OFFSET > PORT_MAX
            ? port - SUGGESTED_PORT_OFFSET
            : port + SUGGESTED_PORT_OFFSET,
      })
      return `${hostPort} is in use by another program. Choose another port: ${command} ${option} ${suggestion}`
    }
    case 'EACCES':
      return `this user may not listen on ${hostPort}: ports below 1024 are for root. Choose a higher one with ${option}.`
    case 'EADDRNOTAVAIL':
      return `this machine has no address ${address}. Use ${option} to choose one of its addresses to listen on.`
    default:
      return error.message
  }
}

/** Errors caused by a full disk rarely mention it, so check the free space. */
function diskFullHint({ dataDirectory }: Config): string {
  try {
    const { bavail, bsize } = statfsSync(dataDirectory)
    if (bavail * bsize >= FREE_BYTES_MIN) return ''
    return `\nThe disk of ${dataDirectory} is full: free up some space.`
  } catch {
    // The directory does not exist, so its disk cannot be checked.
    return ''
  }
}
