// Runs `ipam zone push` against Samba with tickets that expire, and with keytabs that do not work.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { Lab, recordsOf, SAMBA } from './lab.js'

/** Samba's KDC does not accept a ticket that has less than two minutes left. */
const TICKET_SECONDS = 130

t.setTimeout(300_000)

t.test('Kerberos', { skip: SAMBA.skip, timeout: 300_000 }, async t => {
  const lab = await Lab.start(t, SAMBA)
  const first = recordsOf('web-1', '10.1.1.1')
  await lab.ipam('allocate --ip 10.1.1.1 -H web-1')

  const pushWith = (keytab: string, principal = 'svc-ipam@CORP.EXAMPLE'): Promise<string> =>
    lab.push(t, 1, [], {
      target: ['--to', '127.0.0.1', '--keytab', keytab, '--principal', principal],
    })
  const outdated = await lab.server.writeKeytab('svc-ipam', 'An-earlier-password-1')
  t.match(await pushWith(outdated), /the keytab does not match the account.s present password/)
  t.match(await pushWith(outdated, 'other@CORP.EXAMPLE'), /has no key for other@/)
  t.same(await lab.dig(...first.questions), [])

  const configuration = join(lab.directory, 'short-tickets.conf')
  const usual = readFileSync(join(lab.directory, 'krb5.conf'), 'utf8')
  const lifetime = `[libdefaults]\n  ticket_lifetime = ${TICKET_SECONDS}s`
  writeFileSync(configuration, usual.replace('[libdefaults]', lifetime))
  const watch = lab.startPush(['--watch'], { environment: [`KRB5_CONFIG=${configuration}`] })
  await lab.shows(first.questions, first.answers)

  // This ticket is issued after the command's, so it also expires later.
  const variables = ['env', `KRB5_CONFIG=${configuration}`, `KRB5CCNAME=${lab.directory}/later`]
  const keytab = lab.server.options[lab.server.options.indexOf('--keytab') + 1] as string
  await lab.server.host.run([...variables, 'kinit', '-k', '-t', keytab, 'svc-ipam'])
  await sleep(TICKET_SECONDS * 1000)
  await until(
    'the ticket has expired',
    async () => (await lab.server.host.start([...variables, 'klist', '-s']).exited) === 1,
  )
  const second = recordsOf('web-2', '10.1.1.2')
  await lab.ipam('allocate --ip 10.1.1.2 -H web-2')
  await lab.shows(second.questions, second.answers)
  t.equal(watch.child.exitCode, null, 'the same process has renewed its ticket')
  await lab.checkForeign(t)
})
