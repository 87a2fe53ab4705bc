// Says that something may only seem to be missing, as the caller sees just a part of the plan.
import { type Client, RefusedError, UnreachableError } from '../client/index.js'

const NOTE = 'You see only what your grants and your token cover; see ipam access check\n'

/** A line for standard error, or '' if the caller sees everything. It is the same whatever is hidden. */
export async function confinementNote(client: Client): Promise<string> {
  try {
    const { confined } = await client.call({ method: 'GET', path: '/api/v1/access' })
    return confined ? NOTE : ''
  } catch (error) {
    // Somebody who is not signed in has no grants, and the command's own result matters more.
    if (error instanceof RefusedError || error instanceof UnreachableError) return ''
    throw error
  }
}

export function seemsMissing(error: unknown): boolean {
  if (!(error instanceof RefusedError) || error.reason === 'no-such-path') return false
  return error.status === 404 || error.reason === 'no-network-matches'
}
