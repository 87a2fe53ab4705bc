// Keeps two tests from choosing the same port. A probe cannot: the port stays free until a test's node has started, and
// is free again while that node is down.
import { createServer, type Server } from 'node:net'

/** More than one test file needs at a time. Older claims end, so that a small range of ports lasts. */
const CLAIMS_MAX = 100

const claims: Server[] = []

/**
 * A claim is a socket in Linux's abstract namespace, which every process sees, and which ends with its owner. On other
 * systems, every claim succeeds.
 * @returns false if this process or another has claimed the port already
 */
export async function claimPort(port: number): Promise<boolean> {
  if (process.platform !== 'linux') return true
  const claim = createServer().unref()
  const isMade = await new Promise<boolean>(resolve => {
    claim.once('error', () => resolve(false))
    claim.listen(`\0ipam-test-port-${port}`, () => resolve(true))
  })
  if (!isMade) return false
  claims.push(claim)
  if (claims.length > CLAIMS_MAX) claims.shift()?.close()
  return true
}
