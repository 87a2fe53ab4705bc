// `ipam login` works at every stage of an upgrade, and its token is marked as a login once the upgrade is final.
import { callAs, signIn } from './signed-in.js'
import type { NewWrite } from './upgrade-gate.js'
import { type Site, write } from './upgrade-plan.js'

type Begun = { readonly token: string; readonly link: string; readonly code: string }

async function logIn(site: Site): Promise<object> {
  const terms = { machine: 'laptop', days: 1 }
  const { token, link, code } = await write<Begun>(site, '/api/v1/logins', terms)
  const request = new URL(link).searchParams.get('request')
  await write(site, '/api/v1/logins/confirm', { ...terms, request, code })
  const { body } = await callAs(token, site.url, '/api/v1/tokens')
  const own = (body as { is_login?: boolean }[]).at(-1)
  const { status } = await callAs(token, site.url, '/api/auth/logout', { method: 'POST' })
  return { status, isLogin: own?.is_login === true }
}

export async function loginTokens({ url }: Site): Promise<NewWrite[]> {
  // A sign-in changes the list of users, so it happens before the lists are recorded.
  const token = await signIn(url, { username: 'anna', password: 'a long password' })
  const send = (site: Site) => logIn({ ...site, token })
  const mixed = { status: 200, isLogin: false }
  return [{ name: 'ipam login', send, mixed, upgraded: { status: 200, isLogin: true } }]
}
