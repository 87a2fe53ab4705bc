// The lines of the manual's page on changing the secret and the CA, and the sealed values that must outlast them.
import { userInfo } from 'node:os'
import type { Test } from 'tap'
import { KEY_BODY, sendUpdate, signed, updateOf } from '../dns/update/update-client.js'
import { MailServer } from '../support/mail-server.js'
import { freePorts } from '../support/processes.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { bashBlocks } from './doc-code-blocks.js'
import { type Member, type ServedCluster, shell } from './served-cluster.js'
import { until } from './until.js'

const MAIL_PASSWORD = 'the password for mail'
const TSIG = { name: 'ipam', secret: Buffer.alloc(32, 1).toString('base64') }

const [makeSecret, secretLines, makeCa, caLines] = bashBlocks('docs/operate/change-secrets.md')

function stepsOf(block = ''): [string, string, string] {
  return block.split(/^# \d\..*\n/m).slice(1) as [string, string, string]
}

export const secretSteps = stepsOf(secretLines)
export const caSteps = stepsOf(caLines)

/** Makes the new secret and the new CA, and brings the files to every node. */
export async function makeNewFiles({ home, members }: ServedCluster): Promise<void> {
  const copies = members.map(member => `cp new.secret new-ca.pem new-ca.key ${member.home}\n`)
  await shell(`${makeSecret}${makeCa}${copies.join('')}`, home)
}

/** @param reload what stands in for systemd */
export async function runStep(
  step: string,
  { directory, home, daemon }: Member,
  reload = `kill -HUP ${daemon.pid}`,
): Promise<void> {
  const { uid, gid } = userInfo()
  const script = step
    .replaceAll('/etc/ipam', directory)
    .replace('-o ipam -g ipam', `-o ${uid} -g ${gid}`)
    .replace('systemctl reload ipam', reload)
  await shell(script, home)
}

export const ALL_WORKS = {
  isSigned: true,
  mail: { error_message: null },
  isTransferred: true,
  update: 'NOERROR',
}

/** Stores a webhook, two kinds of TSIG key and a mail password. @returns a function that has one node use them all */
export async function storeSealedValues(
  t: Test,
  cluster: ServedCluster,
): Promise<(at: Member) => Promise<object>> {
  const receiver = await new WebhookReceiver().open()
  const mailServer = await new MailServer({
    authOptional: false,
    allowInsecureAuth: true,
    onAuth: ({ username, password }, _session, done) =>
      password === MAIL_PASSWORD
        ? done(null, { user: username })
        : done(new Error('wrong password')),
  }).open()
  t.teardown(() => Promise.all([receiver.close(), mailServer.close()]))
  const webhook = await cluster.json<{ secret_key: string }>('/api/v1/webhooks', {
    method: 'POST',
    body: { url: `${receiver.url}/hook` },
  })
  receiver.secrets.set('/hook', webhook.secret_key)
  const secondaries = (await freePorts(1)).map(port => `127.0.0.1:${port}`)
  const zone = { name: 'signed.example', secondaries, tsig: TSIG }
  await cluster.json('/api/v1/zones', { method: 'POST', body: zone })
  await cluster.json(`/api/v1/zones/${zone.name}/keys`, { method: 'POST', body: KEY_BODY })
  const mailSettings = {
    smtp_host: '127.0.0.1',
    smtp_port: mailServer.port,
    smtp_user: 'ipam',
    smtp_password: MAIL_PASSWORD,
    alert_email: 'noc@example.com',
  }
  await cluster.json('/api/system/config', { method: 'PUT', body: mailSettings })
  return async at => {
    const count = receiver.received.length
    await until('the webhook gets another event', () => receiver.received.length > count)
    const mail = await cluster.json('/api/system/config/test', { method: 'POST', at })
    const key = `hmac-sha256:${TSIG.name}:${TSIG.secret}`
    const dig = `dig @127.0.0.1 -p ${at.dnsPort} +time=60 -y ${key} ${zone.name} AXFR`
    // During an election a node answers SERVFAIL, and a secondary asks again.
    const transfer = await until('dig gets the zone', async () => {
      const printed = await shell(dig, at.home)
      if (printed.includes('XFR size')) return printed
      throw new Error(printed)
    })
    const server = { host: '127.0.0.1', port: at.dnsPort }
    const update = await until('the update is decided', async () => {
      const rcode = await sendUpdate(server, signed(updateOf(zone.name, [])))
      return rcode !== 'SERVFAIL' && rcode
    })
    return {
      update,
      isSigned: receiver.received.every(event => event.signatureIsGood),
      mail,
      isTransferred:
        /\sTSIG\s.*NOERROR/.test(transfer) && !/Couldn't verify|WARNING/.test(transfer),
    }
  }
}
