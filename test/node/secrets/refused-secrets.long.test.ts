// Sends passwords to a real node, in the right places and the wrong ones, then searches all that the node wrote.
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Daemon, freePorts } from '../../support/processes.js'
import { t } from '../../support/tap.js'

/** Without repeats, so that compression cannot hide it. */
const SECRET = 'hunter-qzj7wx'
const ADMIN_PASSWORD = 'first-password-1'
/** Stored as it is, which shows that the search finds what is there. */
const MARKER = 'marker-vbk3yg'

const refusedUrls = [
  `http://bob:${SECRET}@127.0.0.1/x`,
  `http://bob:${SECRET}@127.0.0.1/a b`,
  `http://bob:${SECRET}@127.0.0.1/a\\b`,
  `http://bob:${SECRET}@127.0.0.1/a\nb`,
  `http://bob:${SECRET}@127.0.0.1/${'a'.repeat(500)}`,
  `http://bob:${SECRET}/#@127.0.0.1/`,
  `http:bob:${SECRET}@127.0.0.1/`,
  `ftp://bob:${SECRET}@127.0.0.1/`,
  `bob:${SECRET}@127.0.0.1`,
]
const events = ['host.updated']
const user = { username: 'anna', email: 'anna@example.com', role: 'user', password: SECRET }

type Row = readonly [status: number, method: string, path: string, body: object]

function requestsWith(webhookPath: string): Row[] {
  return [
    ...refusedUrls.flatMap((webhook_url): Row[] => [
      [400, 'POST', '/ipam/webhooks', { webhook_url, events }],
      [400, 'PATCH', webhookPath, { webhook_url }],
    ]),
    [422, 'PUT', '/api/system/config', { smtp_host: `smtp://bob:${SECRET}@127.0.0.1` }],
    [422, 'PUT', '/api/system/config', { smtp_host: `bob:${SECRET}@127.0.0.1` }],
    [422, 'PUT', '/api/system/config', { smtp_password: `${SECRET}\n` }],
    [422, 'PUT', '/api/system/config', { smtp_password: SECRET, smtp_from: 'nobody' }],
    [200, 'PUT', '/api/system/config', { smtp_password: SECRET }],
    [201, 'POST', '/api/users', user],
    [422, 'POST', '/api/users', user],
    [422, 'POST', '/api/users', [{ password: SECRET }]],
    [401, 'POST', '/api/auth/login', { username: SECRET, password: 'anna' }],
    [401, 'POST', '/api/v1/session', { username: SECRET, password: 'anna' }],
    [403, 'POST', '/api/users/tokens/provision/', { username: SECRET, password: 'anna' }],
  ]
}

t.test('no password is in an answer, the data directory, a backup or the log', async t => {
  const directory = t.testdir()
  const address = `127.0.0.1:${(await freePorts(1))[0]}`
  const node = new Daemon({
    args: ['--listen', address, '--data-dir', join(directory, 'data')],
    url: `http://${address}`,
    logFile: join(directory, 'node.log'),
    outputFile: join(directory, 'node.out'),
    environment: {
      IPAM_ADMIN_PASSWORD: ADMIN_PASSWORD,
      IPAM_LIMITS_ENABLED: 'false',
      IPAM_LOG_LEVEL: 'debug',
    },
  })
  node.start()
  t.teardown(() => node.end('SIGKILL'))
  await node.ready()
  const headers: { [name: string]: string } = { 'content-type': 'application/json' }
  const send = (method: string, path: string, body: object) =>
    fetch(node.url + path, {
      method,
      headers: { ...headers, 'idempotency-key': crypto.randomUUID() },
      body: JSON.stringify(body),
    })
  const post = async (path: string, body: object) =>
    (await (await send('POST', path, body)).json()) as { readonly [field: string]: string }
  const login = await post('/api/auth/login', { username: 'admin', password: ADMIN_PASSWORD })
  headers.authorization = `Bearer ${login.access_token}`
  const webhook = await post('/ipam/webhooks', { webhook_url: `${node.url}/${MARKER}`, events })

  for (const [status, method, path, body] of requestsWith(`/ipam/webhooks/${webhook.webhook_id}`)) {
    const answer = await send(method, path, body)
    const row = `${method} ${path} ${JSON.stringify(body).slice(0, 80)}`
    t.equal(answer.status, status, row)
    t.notMatch(await answer.text(), SECRET, row)
  }
  const backup = await fetch(`${node.url}/api/v1/backup`, { headers })
  writeFileSync(join(directory, 'backup'), Buffer.from(await backup.arrayBuffer()))
  await node.end('SIGTERM')

  const filesWith = (text: string) =>
    readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter(name => {
      const path = join(directory, name)
      return statSync(path).isFile() && readFileSync(path).includes(text)
    })
  t.ok(filesWith(MARKER).includes('backup') && filesWith(MARKER).length >= 3)
  const plainHashes = [SECRET, `${SECRET}\n127.0.0.1`].map(text =>
    createHash('sha256').update(text).digest('base64url'),
  )
  for (const text of [SECRET, ADMIN_PASSWORD, String(webhook.secret_key), ...plainHashes])
    t.same(filesWith(text), [], text)
})
