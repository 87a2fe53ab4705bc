// Gets the token of `ipam login`. It works once it is confirmed, either with a password or by the user in the console.
import { hostname } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Api, type Client, RefusedError, UnreachableError } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import type { ProcessIo } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'

const POLL_MS = 1000
const WAIT_MINUTES_MAX = 10

function termsOf(days: number): Api.NewLogin {
  const machine = hostname()
    .replace(/[^\w.-]/g, '_')
    .slice(0, 64)
  return { machine: machine || 'unknown', days }
}

function beginLogin(client: Client, body: Api.NewLogin): Promise<Api.Login> {
  return client.call({ method: 'POST', path: '/api/v1/logins', body })
}

/** @param signedIn a client with an access token @returns the token */
export async function confirmOwnLogin(signedIn: Client, days: number): Promise<string> {
  const terms = termsOf(days)
  const { token, link, code } = await beginLogin(signedIn, terms)
  const request = new URL(link).searchParams.get('request') ?? ''
  const body = { ...terms, request, code }
  await signedIn.call({ method: 'POST', path: '/api/v1/logins/confirm', body })
  return token
}

/** @returns the token, once it works @throws CommandError */
export async function awaitBrowserLogin(
  client: Client,
  days: number,
  io: ProcessIo,
): Promise<string> {
  const { token, link, code } = await beginLogin(client, termsOf(days))
  io.stderr(`Open ${escapeControls(link)}\nand type the code ${escapeControls(code)}\n`)
  const endMs = Date.now() + WAIT_MINUTES_MAX * 60_000
  while (Date.now() < endMs) {
    await sleep(POLL_MS)
    if (await isAccepted(client.withToken(token))) return token
  }
  throw new CommandError(`nobody confirmed within ${WAIT_MINUTES_MAX} minutes`, exitCodes.refused)
}

/** A node that restarts meanwhile does not end the wait. */
async function isAccepted(client: Client): Promise<boolean> {
  try {
    await client.call({ method: 'GET', path: '/api/v1/tokens' })
    return true
  } catch (error) {
    if (error instanceof UnreachableError) return false
    if (error instanceof RefusedError && (error.status === 401 || error.status >= 500)) return false
    throw error
  }
}
