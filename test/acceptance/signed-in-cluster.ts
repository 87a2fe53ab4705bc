// Starts a cluster of real daemons with a known admin password and without rate limits, and signs in as admin.
import type { Test } from 'tap'
import { type Daemon, makeCluster } from '../support/processes.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { type Answer, call } from '../system/http.js'
import { until } from '../system/until.js'

export const ADMIN_PASSWORD = 'correct horse battery'

export type SignedInCluster = {
  readonly daemons: readonly Daemon[]
  readonly urls: readonly string[]
  /** An access token of the admin. */
  readonly adminToken: string
}

/** @param extraEnvironment additional environment variables for the daemons */
export async function startSignedInCluster(
  t: Test,
  nodes: number,
  extraEnvironment: { readonly [name: string]: string } = {},
): Promise<SignedInCluster> {
  const directory = temporaryDirectory(t)
  const environment = {
    IPAM_ADMIN_PASSWORD: ADMIN_PASSWORD,
    IPAM_LIMITS_ENABLED: 'false',
    ...extraEnvironment,
  }
  const daemons = await makeCluster({ directory, nodes, environment })
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const urls = daemons.map(({ url }) => url)
  const admin = await until('the first admin signs in', () => signIn(urls[0] ?? '', 'admin'))
  return { daemons, urls, adminToken: admin }
}

/** Signs in with `ADMIN_PASSWORD`, whatever the user. @returns an access token, or null if the sign-in fails */
export async function signIn(url: string, username: string): Promise<string | null> {
  const body = { username, password: ADMIN_PASSWORD }
  const answer = await call(url, '/api/auth/login', { method: 'POST', body })
  return answer.status === 200 ? String(Reflect.get(answer.body as object, 'access_token')) : null
}

/** Sends one request. @param token null for an anonymous request */
export function sendRequest(
  url: string,
  token: string | null,
  method: string,
  path: string,
  body?: unknown,
): Promise<Answer> {
  const headers = token === null ? {} : { authorization: `Bearer ${token}` }
  return call(url, path, { method, headers, ...(body === undefined ? {} : { body }) })
}
