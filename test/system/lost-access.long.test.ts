// Crosses what acts for a person with each way of losing access, on a real node with a real directory. It takes the
// minute that is the provider's shortest time.
// Jobs and rules, which cannot be caught halfway from outside, are in test/ledger/lost-access.test.ts.
import { setTimeout } from 'node:timers/promises'
import { type Daemon, makeCluster } from '../support/processes.js'
import { noSlapd, passwordOf, startSlapd } from '../support/slapd.js'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { bearer, callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const things = ['session', 'refresh', 'token', 'watch', 'webhook', 'ipam webhook', 'share'] as const
/** A letter for each thing. y: goes on; n: ends; -: a member cannot have it. A refresh needs no right to anything. */
const expected = {
  nothing: 'yyyyyyy',
  deleted: 'nnnnnnn',
  deactivated: 'nnnnnnn',
  'role-user': 'yyyynny',
  'role-member': 'nynnnnn',
  'grant-revoked': 'nynnn--',
  'left-team': 'nynnn--',
  'token-revoked': 'yynnnny',
  'token-expired': 'yynnyyy',
  'signed-out': 'nnyyyyy',
  'new-password': 'nnyyyyy',
  'time-brought': 'nnnnnnn',
  'time-linked': 'nnnnnnn',
  'time-never-there': 'nnnnnnn',
}
type Way = keyof typeof expected
type Json = ReturnType<typeof JSON.parse>

const password = 'Correct-horse-7'
const TTL_MS = 60_000
const grant = { scope: { cidr: '10.0.0.0/8' }, level: 'manage' }

t.setTimeout(600_000)

t.test('whatever acts for a person ends with that access', { skip: noSlapd }, async t => {
  const directory = temporaryDirectory(t)
  const receiver = await new WebhookReceiver().open()
  t.teardown(() => receiver.close())
  const environment = {
    ...(await startSlapd(t, directory)).environment,
    IPAM_ADMIN_PASSWORD: password,
    IPAM_AUTH_CORE: 'required',
    IPAM_AUTH_ROLES_MANAGER: 'network',
    IPAM_AUTH_PROVIDER_TOKENS_TTL: '1m',
    IPAM_LIMITS_ENABLED: 'false',
  }
  const daemons = await makeCluster({ directory, nodes: 1, environment })
  killOnTeardown(t, daemons)
  const daemon = daemons[0] as Daemon
  const { url } = daemon
  daemon.start()
  await daemon.ready()
  const admin = await until('sign-in', () => signIn(url, { username: 'admin', password }))
  const send = (token: string, request: string, body?: object) => {
    const [method = '', path = ''] = request.split(' ')
    return callAs(token, url, path, { method, body })
  }
  const ask = async (request: string, body?: object, token = admin): Promise<Json> => {
    const answer = await send(token, request, body)
    if (answer.status < 300) return answer.body
    throw new Error(`${request} answered ${answer.status}: ${JSON.stringify(answer.body)}`)
  }
  const { region_id } = await ask('POST /ipam/regions', { country: 'India', region_name: 'Pune' })
  const atDirectory = (username: string) =>
    signIn(url, { username, password: passwordOf(username) })
  const userNamed = async (name: string): Promise<Json> =>
    (await ask('GET /api/users')).data.find((user: Json) => user.username === name)

  async function arrive(way: Way) {
    if (way === 'time-brought') return { id: 0, session: await atDirectory('mark') }
    const role = expected[way].includes('-') ? 'member' : 'manager'
    const user = { username: way, email: `${way}@example.com`, password, role }
    const { id } = await ask('POST /api/users', user)
    if (way !== 'time-linked')
      return { id, session: await signIn(url, { username: way, password }) }
    await atDirectory('otto')
    const brought = await userNamed('otto')
    await ask(`DELETE /api/users/${brought.id}`)
    await ask(`PUT /api/v1/users/${way}/identity`, brought.identity)
    return { id, session: await atDirectory('otto') }
  }

  async function equip(way: Way) {
    const { id, session } = await arrive(way)
    const team =
      way === 'left-team' && (await ask('POST /api/v1/teams', { name: 'a', users: [way] }))
    const isMember = expected[way].includes('-')
    const holder = team ? { team: 'a' } : { user: way }
    const granted = isMember && (await ask('POST /api/v1/grants', { ...holder, ...grant }))
    const ends = way === 'token-expired' && { expires_at: new Date(Date.now() + TTL_MS / 2) }
    const { token, id: tokenId } = await ask('POST /api/v1/tokens', { ...ends }, session)
    const hook = await ask('POST /api/v1/webhooks', { url: `${receiver.url}/${way}` }, token)
    const ofRegions = { webhook_url: `${receiver.url}/ipam/${way}`, events: ['host.allocated'] }
    if (!isMember) await ask('POST /ipam/webhooks', ofRegions, token)
    const shared = { resource_type: 'region', resource_id: region_id }
    const share = isMember ? null : await ask('POST /ipam/shares', shared, token)
    const stream = await fetch(`${url}/api/v1/watch`, { headers: bearer(token) })
    const watched: string[] = []
    const sink = new WritableStream<string>({ write: text => void watched.push(text) })
    // It breaks when the node is ended.
    stream.body
      ?.pipeThrough(new TextDecoderStream())
      .pipeTo(sink)
      .catch(() => {})
    const update = (set: object) => () => ask(`PUT /api/users/${id}`, set)
    const losses: Partial<Record<Way, () => Promise<unknown>>> = {
      deleted: () => ask(`DELETE /api/users/${id}`),
      deactivated: update({ is_active: false }),
      'role-user': update({ role: 'user' }),
      'role-member': update({ role: 'member' }),
      'grant-revoked': () => ask(`DELETE /api/v1/grants/${granted.id}`),
      'left-team': () => ask('PATCH /api/v1/teams/a', { users: [] }),
      'token-revoked': () => ask(`DELETE /api/v1/tokens/${tokenId}`),
      'signed-out': () => ask('POST /api/auth/logout', undefined, session),
      'new-password': update({ password: `${password}-new` }),
      'time-never-there': () =>
        ask(`PUT /api/v1/users/${way}/identity`, { issuer: 'ldap', subject: 'gone' }),
    }
    await losses[way]?.()
    return { way, id, session, token, hook, share, watched, equippedMs: Date.now() }
  }

  const people: Awaited<ReturnType<typeof equip>>[] = []
  // Those who wait for time come first.
  for (const way of Object.keys(expected).reverse()) people.push(await equip(way as Way))
  const lastOfTime = people.findLast(({ way }) => way.startsWith('time-'))
  await setTimeout((lastOfTime?.equippedMs ?? 0) + TTL_MS + 3000 - Date.now())
  await until('the expired token is gone', async () => {
    const tokens = await ask('GET /api/v1/tokens?user=token-expired')
    return tokens.length === 0
  })

  const isSent = (path: string, hostname: string) =>
    receiver.received.some(event => event.path === path && event.body.includes(hostname))
  for (const hostname of ['later-host', 'last-host']) {
    await ask('POST /ipam/hosts', { region_id, hostname })
    await until(
      'it is sent',
      () => isSent('/nothing', hostname) && isSent('/ipam/nothing', hostname),
    )
  }
  await setTimeout(1000)
  const sees = async (token: string) =>
    JSON.stringify((await send(token, 'GET /api/v1/networks')).body).includes('"cidr"')
  for (const { way, session, token, share, watched } of people) {
    const goesOn = [
      await sees(session),
      (await send(session, 'POST /api/auth/refresh')).status === 200,
      await sees(token),
      watched.join('').includes('later-host'),
      isSent(`/${way}`, 'later-host'),
      isSent(`/ipam/${way}`, 'later-host'),
      share && (await fetch(`${url}/ipam/shares/${share.share_token}`)).ok,
    ]
    const wrong = things.filter((_, at) => expected[way][at] === (goesOn[at] ? 'n' : 'y'))
    t.strictSame(wrong, [], `${way}: wrong are [${wrong}]`)
  }

  const hookOf = (wanted: Way) => people.find(({ way }) => way === wanted)?.hook.id
  const reasons: [Way, string | null][] = [
    ['token-expired', null],
    ['deactivated', 'user-inactive'],
    ['left-team', 'right-lost'],
    ['token-revoked', 'token-revoked'],
    ['time-linked', 'provider-time-over'],
  ]
  const alerted = async (): Promise<string[]> => {
    const alerts: Json[] = await ask('GET /api/v1/alerts')
    return alerts.find(({ kind }) => kind === 'webhook-stopped')?.subject.split(', ') ?? []
  }
  for (const [way, reason] of reasons) {
    const shown = await ask(`GET /api/v1/webhooks/${hookOf(way)}`)
    t.strictSame([shown.is_active, shown.stopped_reason], [reason === null, reason], way)
    t.equal((await alerted()).includes(hookOf(way)), reason !== null, `${way}: alert`)
  }

  await ask(`PATCH /api/v1/webhooks/${hookOf('token-revoked')}`, { is_active: true })
  await atDirectory('otto')
  for (const way of ['token-revoked', 'time-linked'] as const) {
    await until('the alert drops it', async () => !(await alerted()).includes(hookOf(way)))
    await until(`${way} is sent events again`, async () => {
      await ask('POST /ipam/hosts', { region_id, hostname: `again-${Date.now()}` })
      await setTimeout(500)
      return isSent(`/${way}`, 'again')
    })
    t.notOk(isSent(`/${way}`, 'later-host'), 'what it missed is not sent')
  }
})
