// A backup whose values are sealed with secrets that the restored node does not have: `restore --old-secret-file`.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import dnsPacket from 'dns-packet'
import { signRequest } from '../../src/dns/messages/tsig.js'
import { exchange } from '../dns/ask.js'
import { create } from '../dns/nodes.js'
import { addKey, sendUpdate, signed, updateOf } from '../dns/update/update-client.js'
import { MailServer } from '../support/mail-server.js'
import { Daemon, freePorts, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { call } from './http.js'
import { runIpam } from './run-ipam.js'
import { callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const ADMIN = { username: 'admin', password: 'correct horse battery' }
const MAIL_PASSWORD = 'the password for mail'
const TSIG = { name: 'ipam', secret: Buffer.alloc(32, 1) }

const folder = temporaryDirectory(t)
const backup = join(folder, 'the.backup')
const [apiPort, dnsPort] = (await freePorts(2)) as [number, number]
const url = `http://127.0.0.1:${apiPort}`
const receiver = await new WebhookReceiver().open()
const mailServer = await new MailServer({
  authOptional: false,
  allowInsecureAuth: true,
  onAuth: ({ username, password }, _session, done) =>
    password === MAIL_PASSWORD ? done(null, { user: username }) : done(new Error('wrong password')),
}).open()
t.teardown(() => Promise.all([receiver.close(), mailServer.close()]))

const secretOf = (name: string) => `the secret that is called ${name}`
const fileOf = (name: string) => join(folder, `${name}.secret`)
const configOf = (name: string) => ['--config', join(folder, `${name}.yaml`)]
const oldSecrets = (...names: string[]) =>
  names.flatMap(name => ['--old-secret-file', fileOf(name)])
const restore = (directory: string, ...flags: string[]) =>
  runIpam('restore', backup, '--data-dir', directory, ...flags)

for (const name of ['first', 'second', 'new', 'missing']) {
  if (name !== 'missing') writeFileSync(fileOf(name), `${secretOf(name)}\n`, { mode: 0o600 })
  writeFileSync(join(folder, `${name}.yaml`), `secret_file: ${fileOf(name)}\n`)
}
writeFileSync(fileOf('empty'), '\n')

/** Runs a node for the time of `work`, which gets the admin's token. */
async function withNode(
  directory: string,
  flags: readonly string[],
  work: (token: string) => Promise<void>,
): Promise<void> {
  const daemon = new Daemon({
    url,
    logFile: `${directory}.log`,
    args: ['--data-dir', directory, '--listen', `127.0.0.1:${apiPort}`, ...flags],
    environment: {
      IPAM_ADMIN_PASSWORD: ADMIN.password,
      IPAM_DNS_LISTEN: `127.0.0.1:${dnsPort}`,
      IPAM_ALERTS_SMTP_TLS: 'offered',
    },
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  await work(await until('the admin signs in', () => signIn(url, ADMIN)))
  await daemon.end('SIGTERM')
}

const webhookIds: string[] = []

async function addWebhook(path: string): Promise<void> {
  const webhook = await create(url, 'webhooks', { url: receiver.url + path })
  receiver.secrets.set(path, (webhook as { id: string; secret_key: string }).secret_key)
  webhookIds.push(webhook.id)
}

/** Uses every sealed value. */
async function whatWorks(token: string): Promise<object> {
  receiver.received.length = 0
  for (const id of webhookIds) await call(url, `/api/v1/webhooks/${id}/test`, { method: 'POST' })
  const mail = await callAs(token, url, '/api/system/config/test', { method: 'POST' })
  const question = dnsPacket.encode({ questions: [{ name: 'signed.example', type: 'SOA' }] })
  const { message } = signRequest(question, TSIG, Date.now())
  const answer = dnsPacket.decode(await exchange({ host: '127.0.0.1', port: dnsPort }, [message]))
  return {
    signed: receiver.received.filter(event => event.signatureIsGood).map(event => event.path),
    mail: mail.body,
    tsig: (answer as { rcode?: string }).rcode,
    update: await sendUpdate(
      { host: '127.0.0.1', port: dnsPort },
      signed(updateOf('signed.example', [])),
    ),
  }
}
const EVERYTHING = {
  signed: ['/first', '/second'],
  mail: { error_message: null },
  tsig: 'NOERROR',
  update: 'NOERROR',
}

t.test('a backup is taken with values under two secrets', async t => {
  const directory = join(folder, 'original')
  await withNode(directory, configOf('first'), () => addWebhook('/first'))
  await withNode(directory, configOf('second'), async token => {
    await addWebhook('/second')
    const tsig = { name: TSIG.name, secret: TSIG.secret.toString('base64') }
    await create(url, 'zones', { name: 'signed.example', secondaries: ['127.0.0.1:9'], tsig })
    await addKey(url, 'signed.example')
    const body = {
      smtp_host: '127.0.0.1',
      smtp_port: mailServer.port,
      smtp_user: 'ipam',
      smtp_password: MAIL_PASSWORD,
      alert_email: 'noc@example.com',
    }
    t.match(await callAs(token, url, '/api/system/config', { method: 'PUT', body }), {
      status: 200,
    })
    t.match(await runIpam('backup', backup, '--no-check', '--server', url), { code: 0 })
  })
})

t.test('everything works with the new secret_file, and the old secrets are nowhere', async t => {
  const directory = join(folder, 'configured')
  t.match(await restore(directory, ...configOf('new'), ...oldSecrets('first', 'second')), {
    code: 0,
    text: /^sealed: .* 5 values \(2 webhook secrets, 1 TSIG key, 1 update key, the mail password\)\n\n/m,
  })
  t.notOk(existsSync(join(directory, 'secret')))
  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue
    const bytes = readFileSync(join(entry.parentPath, entry.name))
    t.notOk(bytes.includes(secretOf('')), entry.name)
  }
  t.match(await runIpam('check', '--data-dir', directory), { code: 0 })
  await withNode(directory, configOf('new'), async token => {
    t.strictSame(await whatWorks(token), EVERYTHING)
  })
})

t.test('a single node gets a secret of its own, also after an interrupted restore', async t => {
  const directory = join(folder, 'single')
  mkdirSync(directory)
  for (const name of ['restoring', 'restoring.db', 'secret.new'])
    writeFileSync(join(directory, name), '')
  const { text } = await restore(directory, '--json', ...oldSecrets('first', 'second'))
  // The text also has the notes that follow on standard error.
  t.has(JSON.parse(text.slice(0, text.lastIndexOf('}') + 1)), {
    sealed_anew: 5,
    sealed_unreadable: 0,
  })
  const secret = readFileSync(join(directory, 'secret'), 'utf8')
  t.notMatch(secret, secretOf(''))

  rmSync(join(directory, 'identity.json'))
  writeFileSync(join(directory, 'restoring'), '')
  t.match(await restore(directory, ...oldSecrets('new')), { code: 1 })
  t.strictSame(readdirSync(directory), ['secret'], 'a refusal leaves the secret that it found')
  t.match(await restore(directory, ...oldSecrets('second', 'new', 'first')), { code: 0 })
  t.equal(readFileSync(join(directory, 'secret'), 'utf8'), secret)
  // As after `ipam cluster init` has found a cluster.secret.
  await withNode(directory, configOf('new'), async token => {
    t.strictSame(await whatWorks(token), EVERYTHING)
  })
})

t.test('a file that is of no use is refused, and nothing is left', async t => {
  const directory = join(folder, 'refused')
  mkdirSync(directory)
  for (const [flags, code, text] of [
    [oldSecrets('missing'), 2, /cannot read --old-secret-file .*missing\.secret/],
    [oldSecrets('empty'), 2, /empty\.secret is empty/],
    [[...configOf('missing'), ...oldSecrets('first')], 2, /to seal with: cannot read secret_file/],
    [oldSecrets('first', 'new'), 1, /new\.secret opens none/],
  ] as const) {
    t.match(await restore(directory, ...flags), { code, text }, String(text))
    t.strictSame(readdirSync(directory), [])
  }
})

t.test('a restore says which values the node will not open', async t => {
  for (const [name, flags, text] of [
    ['one', configOf('second'), /cannot open 1 value \(1 webhook secret\)\n.*--old-secret-file/],
    ['some', oldSecrets('first'), /anew .* 1 value .*\n.*cannot open 4 values/],
    ['none', [], /old secret is needed to open 5 values .*\n.*--old-secret-file/],
    ['unknown', configOf('missing'), /cannot tell .* 5 values .*cannot read secret_file/],
  ] as const)
    t.match(await restore(join(folder, name), ...flags), { code: 0, text }, name)

  const directory = join(folder, 'all')
  mkdirSync(directory)
  writeFileSync(join(directory, 'secret'), secretOf('first'))
  const { code, text } = await restore(directory, ...configOf('second'))
  t.equal(code, 0)
  t.notMatch(text, /^(secret|sealed):/m, 'nothing, if all open')
})

t.test('the flag takes a backup of an older schema', async t => {
  const file = join(folder, 'older.backup')
  const packed = join(projectRoot(), 'test', 'fixtures', 'backup-2126.gz')
  writeFileSync(file, gunzipSync(readFileSync(packed)))
  const flags = ['--data-dir', join(folder, 'older'), ...oldSecrets('first')]
  t.match(await runIpam('restore', file, ...flags), { code: 0, text: /^sealed: +nothing anew/m })
})
