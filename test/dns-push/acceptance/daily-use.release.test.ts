// Runs `ipam zone push` against BIND and Samba, and judges by dig what it publishes and what it leaves alone.
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { BIND, Lab, recordsOf, SAMBA } from './lab.js'

t.setTimeout(600_000)

async function followsAHost(t: Test, lab: Lab): Promise<void> {
  // These two conflict with foreign records for as long as the command runs.
  await lab.ipam('allocate --ip 10.1.1.40 -H pc-7')
  await lab.ipam('allocate --ip 10.1.1.41 -H portal')
  const metrics = join(lab.directory, 'push.prom')
  const watch = lab.startPush(['--watch', '--metrics-file', metrics])
  t.teardown(watch.stop)
  const asked = new Set<string>()
  const step = async (line: string, label: string, ips: readonly string[]): Promise<void> => {
    await lab.ipam(line)
    const records = ips.map(ip => recordsOf(label, ip))
    for (const question of records.flatMap(({ questions }) => questions)) asked.add(question)
    await lab.shows(
      [...asked],
      records.flatMap(({ answers }) => answers),
    )
    t.pass(line)
  }
  const v6 = 'fd00:1::10'
  await step(`allocate --ip 10.1.1.10 --ip ${v6} -H web-1`, 'web-1', ['10.1.1.10', v6])
  await step('edit 10.1.1.10 -H web-2 --both', 'web-2', ['10.1.1.10', v6])
  // The server keeps 10.1.2.0/24 in another reverse zone.
  await step('move 10.1.1.10 10.1.2.10 --no-both', 'web-2', ['10.1.2.10', v6])
  await step(`move ${v6} fd00:1::11 --no-both`, 'web-2', ['10.1.2.10', 'fd00:1::11'])
  await step('release 10.1.2.10 --both --yes', 'web-2', [])
  await until('the metrics report the conflicts', () =>
    /^ipam_dns_push_conflicts\S* 3$/m.test(readFileSync(metrics, 'utf8')),
  )
  const rules = readFileSync(join(projectRoot(), 'deploy', 'prometheus', 'alerts.yaml'), 'utf8')
  for (const name of new Set(rules.match(/ipam_dns_push_\w+/g)))
    t.match(readFileSync(metrics, 'utf8'), new RegExp(`^${name}\\b`, 'm'), `it writes ${name}`)
  await watch.stop()

  t.match(await lab.push(t, 1), /conflict +pc-7\.corp\.example +A .*10\.1\.9\.50/)
  await lab.push(t, 1, ['--adopt', '--force'])
  await lab.checkForeign(t)
  await lab.ipam('release 10.1.1.40 10.1.1.41 --yes')
  await lab.push(t, 0)
}

async function sendsNothingTwice(t: Test, lab: Lab): Promise<void> {
  // This nsupdate passes its input on to the real one, and keeps a copy.
  const programs = join(lab.directory, 'programs')
  const sent = join(programs, 'sent')
  mkdirSync(programs)
  const script = `#!/bin/sh\ntee -a ${sent} | /usr/bin/nsupdate "$@"\n`
  writeFileSync(join(programs, 'nsupdate'), script, { mode: 0o755 })
  const updatesOf = async (flags: string[]): Promise<number> => {
    writeFileSync(sent, '')
    await lab.push(t, 0, flags, { environment: [`PATH=${programs}:${process.env.PATH}`] })
    return readFileSync(sent, 'utf8').match(/^send$/gm)?.length ?? 0
  }
  await lab.ipam('allocate --ip 10.1.1.20 -H db-1')
  await lab.ipam('record add corp.example sql CNAME db-1.corp.example')
  const { questions, answers } = recordsOf('db-1', '10.1.1.20')
  t.equal(await updatesOf(['--dry-run']), 0, 'a dry run sends nothing')
  t.same(await lab.dig(...questions), [])
  t.equal(await updatesOf([]), 3, 'one update for each name')
  t.same(await lab.dig(...questions), answers)
  t.same(await lab.dig('sql.corp.example CNAME'), ['sql.corp.example CNAME db-1.corp.example'])
  t.equal(await updatesOf([]), 0, 'a second run sends nothing')
}

async function addsUnderAWildcard(t: Test, lab: Lab): Promise<void> {
  const question = 'shop.apps.corp.example A'
  await lab.ipam('allocate --ip 10.1.1.30 -H shop.apps.corp.example')
  await lab.push(t, 0)
  t.same(await lab.dig(question), [`${question} 10.1.1.30`])
  await lab.ipam('release 10.1.1.30 --yes')
  await lab.push(t, 0)
  t.same(await lab.dig(question), [`${question} 10.1.9.80`], 'the wildcard answers again')
  await lab.push(t, 0)
}

async function pushesLeasesOnRequest(t: Test, lab: Lab): Promise<void> {
  const file = join(lab.directory, 'dhcpd.leases')
  const lease = `lease 10.1.8.5 {
    starts 4 2020/01/02 00:00:00; ends 4 2099/01/01 00:00:00; binding state active;
    hardware ethernet 02:00:00:00:00:05; client-hostname "guest";\n}\n`
  writeFileSync(file, lease)
  await lab.ipam('dhcp set 10.1.0.0/16 --range 10.1.8.1-99')
  await lab.ipam(`import ${file} --leases --yes`)
  const { questions, answers } = recordsOf('guest', '10.1.8.5')
  await lab.push(t, 0)
  t.same(await lab.dig(...questions), [])
  await lab.push(t, 0, ['--leases'])
  t.same(await lab.dig(...questions), answers)
  await lab.push(t, 0)
  t.same(await lab.dig(...questions), [], 'without the option, they are removed again')
}

async function namesAMissingProgram(t: Test, lab: Lab): Promise<void> {
  await lab.ipam('allocate --ip 10.1.1.50 -H app-1')
  const programs = join(lab.directory, 'only-kinit')
  mkdirSync(programs)
  for (const name of ['kinit', 'klist']) symlinkSync(`/usr/bin/${name}`, join(programs, name))
  const output = await lab.push(t, 1, [], { environment: [`PATH=${programs}`] })
  t.match(output, /nsupdate.*bind9-dnsutils/s)
  await lab.push(t, 0)
}

async function guardsAgainstMassRemoval(t: Test, lab: Lab): Promise<void> {
  const ips = Array.from({ length: 12 }, (_, n) => `10.1.3.${n + 1}`)
  const questions = ips.flatMap((ip, n) => recordsOf(`rack-${n}`, ip).questions)
  const allocateAll = async (): Promise<void> => {
    for (const [n, ip] of ips.entries()) await lab.ipam(`allocate --ip ${ip} -H rack-${n}`)
    await lab.push(t, 0)
    // The guard protects a record once it is an hour old, or has been adopted.
    rmSync(lab.state, { recursive: true })
    await lab.push(t, 0, ['--adopt'])
  }
  await allocateAll()
  await lab.ipam(`release ${ips.join(' ')} --yes`)
  t.match(await lab.push(t, 1), /--force/)
  t.equal((await lab.dig(...questions)).length, questions.length, 'nothing was removed')
  await lab.push(t, 0, ['--force'])
  t.same(await lab.dig(...questions), [])

  await allocateAll()
  const watch = lab.startPush(['--watch'])
  t.teardown(watch.stop)
  for (const [n, ip] of ips.entries()) {
    await lab.ipam(`release ${ip} --yes`)
    const own = recordsOf(`rack-${n}`, ip).questions
    await until(
      'the name is removed, or the guard has stopped the command',
      async () => /--force/.test(watch.output()) || (await lab.dig(...own)).length === 0,
    )
  }
  t.match(watch.output(), /--force/, 'the guard also notices one removal after another')
  await watch.stop()
  await lab.push(t, 1)
  t.ok((await lab.dig(...questions)).length >= 16, 'most names remain, also after a restart')
  await lab.push(t, 0, ['--force'])
}

async function survivesALostState(t: Test, lab: Lab): Promise<void> {
  const released = recordsOf('app-1', '10.1.1.50')
  const kept = recordsOf('app-2', '10.1.1.51')
  await lab.ipam('allocate --ip 10.1.1.51 -H app-2')
  await lab.push(t, 0)
  rmSync(lab.state, { recursive: true })
  await lab.ipam('release 10.1.1.50 --yes')
  await lab.push(t, 0, ['--force'])
  t.same(await lab.dig(...released.questions), released.answers, 'nothing is deleted')
  await lab.push(t, 0, ['--adopt'])
  await lab.ipam('release 10.1.1.51 --yes')
  await lab.push(t, 0)
  t.same(await lab.dig(...kept.questions), [], 'an adopted name is removed with its host')
  t.same(await lab.dig(...released.questions), released.answers)
}

async function deletesNothingInDoubt(t: Test, lab: Lab): Promise<void> {
  const { questions, answers } = recordsOf('db-1', '10.1.1.20')
  const [, ...others] = lab.daemons
  await Promise.all(others.map(daemon => daemon.end('SIGKILL')))
  await lab.push(t, 3, ['--force'])
  t.same(await lab.dig(...questions), answers, 'without a quorum')
  for (const daemon of others) daemon.start()
  await Promise.all(lab.daemons.map(daemon => daemon.ready()))

  const watch = lab.startPush(['--watch'])
  t.teardown(watch.stop)
  await lab.ipam('allocate --ip 10.1.1.60 -H last')
  await lab.shows(['last.corp.example A'], ['last.corp.example A 10.1.1.60'])
  // The grant on the VRF goes first, which leaves the zones visible without their hosts.
  await lab.ipam('grant delete grant-1')
  await until('the command reports the lost permission', () => /grant|permi/i.test(watch.output()))
  await watch.stop()
  await lab.push(t, 1, ['--force'])
  t.same(await lab.dig(...questions), answers, 'with a partial view')
  await lab.ipam('grant delete grant-2')
  await lab.push(t, 1, ['--force'])
  t.same(await lab.dig(...questions), answers, 'without a grant on the zone')
}

/** Each continues with the state that the previous one has left. */
const STEPS = {
  'a dual-stack host is followed, and conflicts delay no other name': followsAHost,
  'a dry run and a second run send no update': sendsNothingTwice,
  "a name is added under the server's wildcard": addsUnderAWildcard,
  'names that DHCP clients chose need --leases': pushesLeasesOnRequest,
  'a missing nsupdate is reported with its package': namesAMissingProgram,
  'a mass removal needs --force': guardsAgainstMassRemoval,
  'a lost state deletes nothing, and --adopt rebuilds it': survivesALostState,
  'a lost quorum and a revoked grant delete nothing': deletesNothingInDoubt,
}

for (const kind of [BIND, SAMBA]) {
  t.test(kind.name, { skip: kind.skip, timeout: 300_000 }, async t => {
    const lab = await Lab.start(t, kind)
    for (const [name, step] of Object.entries(STEPS)) {
      await t.test(name, { timeout: 180_000 }, async t => {
        await step(t, lab)
        await lab.checkForeign(t)
      })
    }
  })
}
