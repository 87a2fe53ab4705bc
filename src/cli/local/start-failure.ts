// Explains why a node failed to start and, where possible, how to fix it.
import { statfsSync } from 'node:fs'
import { type Config, formatHostPort } from '../../config/index.js'
import type { ProcessIo } from '../index.js'

const PORT_MAX = 65_535
const NEXT_PORT = 10
/** With less free space than this, a node cannot start. */
const FULL_BYTES = 2 << 20
const FORBIDDEN = ['EACCES', 'EPERM', 'EROFS']
const OTHER_DIRECTORY =
  '\nThis user cannot write there: choose another directory with --data-dir, or give it to this user.'

export function explainStart(
  error: Error,
  config: Config,
  environment: ProcessIo['environment'],
): string {
  const { code, address, port } = error as NodeJS.ErrnoException & {
    address?: string
    port?: number
  }
  if (address === undefined || port === undefined) {
    const isForbidden = code !== undefined && FORBIDDEN.includes(code)
    return error.message + (isForbidden ? OTHER_DIRECTORY : diskFull(config))
  }
  const taken = formatHostPort({ host: address, port })
  const isPeerPort = config.peerListen.some(peer => peer.port === port)
  const option = isPeerPort ? '--peer-listen' : '--listen'
  const command = environment.npm_lifecycle_event === 'start' ? 'npm start --' : 'ipam serve'
  switch (code) {
    case 'EADDRINUSE': {
      const other = formatHostPort({
        host: address,
        port: port + NEXT_PORT > PORT_MAX ? port - NEXT_PORT : port + NEXT_PORT,
      })
      return `${taken} is taken by another program. Choose another port: ${command} ${option} ${other}`
    }
    case 'EACCES':
      return `this user may not listen on ${taken}: ports below 1024 are for root. Choose a higher one with ${option}.`
    case 'EADDRNOTAVAIL':
      return `this machine has no address ${address}. Say with ${option} on which of its addresses to listen.`
    default:
      return error.message
  }
}

/** Errors caused by a full disk rarely mention it, so check the free space. */
function diskFull({ dataDirectory }: Config): string {
  try {
    const { bavail, bsize } = statfsSync(dataDirectory)
    if (bavail * bsize >= FULL_BYTES) return ''
    return `\nThe disk of ${dataDirectory} is full: make room there.`
  } catch {
    // The directory does not exist, so its disk cannot be checked.
    return ''
  }
}
