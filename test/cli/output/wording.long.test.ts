// The CLI words some output for people, while machine-readable output keeps the server's texts and rows.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { temporaryDirectory } from '../../store/support.js'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

type Run = (line: string, printed?: string | RegExp, code?: number) => Promise<string>

async function start(t: Test, columns: number | null = null): Promise<Run> {
  const { harness } = await startImportServer(t, await openGateway(t))
  return async (line, printed = /./, code = 0) => {
    const ended = await ipam(
      line.split(' '),
      { IPAM_SERVER: harness.url },
      { isTerminal: false, columns },
    )
    const text = ended.out + ended.err
    t.match({ code: ended.code, printed: text }, { code, printed }, line)
    return text
  }
}

t.test('the help says where the manual is', async t => {
  for (const word of ['help', '--help'])
    t.match((await ipam([word])).out, 'Each node serves the manual at /manual/')
})

t.test('a network without space says what does not fit', async t => {
  const run = await start(t)
  await run('network add 10.0.0.0/29')
  await run('network add 2001:db8::/64')
  await run('allocate -n net-1 -k 5')
  await run('allocate -n net-1 -k 2', 'no room for 2 consecutive addresses; 1 address is free', 1)
  await run('allocate -n net-1 --prefix-length 30', 'no room for a /30', 1)
  await run('allocate -n net-1')
  await run('allocate -n net-1', /Network 10.0.0.0\/29 is full.*\(409\)/, 1)
  await run('allocate -n net-1 -n net-2', /IPv4 was refused.*10.0.0.0\/29 is full/, 1)
  await run('allocate -n net-1 --json', 'has no free space for 1;', 1)
})

t.test('a network whose only free addresses are in a range is shown as full', async t => {
  const run = await start(t)
  await run('network add 10.0.0.0/24')
  await run('range add 10.0.0.9-254')
  await run('allocate -n net-1 -k 8')
  await run('allocate -n net-1', /is full.*ranges have 246 free addresses.*--range/, 1)
  await run('allocate -n net-1 -k 2', /246 free addresses.*Shrink a range/, 1)
  await run('allocate -n net-1 --json', /0 addresses are free\. Its ranges have 246.*range_id/, 1)
  await run('network list', '3% (100% outside ranges)')
  await run('network show net-1', '246 free, 0 of them outside ranges')
})

t.test('imports and copies are reworded only in tables', async t => {
  const run = await start(t)
  const file = join(temporaryDirectory(t), 'hosts.csv')
  writeFileSync(file, 'IP Address,Hostname,Description\n10.1.1.5/24,web,behind 10.1.1.9\n')
  await run('network add 10.0.0.0/8')
  for (const format of ['json', 'csv'])
    await run(`import ${file} --dry-run -o ${format}`, 'the file names it inside 10.0.0.0/8')
  const imported = await run(`import ${file} -y`, /Import reservations.*new subnet of 10.0.0.0\/8/s)
  await run('who 10.1.1.9', 'import reservation (reservation-1)')
  const copy = 'network copy 10.1.1.0/24=10.1.2.0/24 --dry-run'
  await run(copy, '1 host address or gateway name is not copied.')
  await run('allocate -n 10.1.1.0/24')
  await run(copy, '2 host addresses or gateway names are not copied.')
  await run(`${copy} --json`, 'Hosts and names of gateways, which are not copied: 2.')
  const id = /--free (\w+)/.exec(imported)?.[1]
  await run(`import --undo ${id}`, /it stays: .*1 imported object could not be reverted/s, 1)
})

t.test('a mentioned range is one line, except in JSON', async t => {
  const run = await start(t)
  const file = join(temporaryDirectory(t), 'plan.csv')
  writeFileSync(file, 'Subnet,Static,Core\n10.1.0.0/24,10.1.0.2-150,10.1.0.9\n')
  const lines = /:\n {2}148 addresses in 10.1.0.2-10.1.0.150 .*\n {2}10.1.0.9 .*\nThey are/
  await run(`import ${file} --dry-run`, lines)
  await run(`import ${file} --dry-run --json`, '"10.1.0.149"')
})

t.test('a list with spaces is refused with a hint about commas', async t => {
  const run = await start(t)
  await run('zone add lab.example --networks 10.0.0.0/24 10.0.1.0/24', /too many.*commas/s, 2)
  t.notMatch(await run('zone add lab.example other.example', 'too many', 2), 'commas')
  await run('zone add lab.example --networks 10.0.0.0/24,10.0.1.0/24')
})

t.test('a piped table lists only the VLANs of pools', async t => {
  const run = await start(t)
  await run('network add 10.0.0.0/24 --vlan 10')
  await run('vlan list', 'No VLANs found')
})

t.test('the table on a terminal also lists VLAN numbers that come from no pool', async t => {
  const run = await start(t, 120)
  await run('network add 10.0.0.0/24 --vlan 10')
  await run('vlan list', /10 +\(number only\) +- +10.0.0.0\/24/)
  await run('vlan list --json', /^\[\]\n$/)
  await run('number create site vlan 20 29')
  await run('vlan add --name servers')
  await run('vlan list', /\n10 .*\n20 +servers/)
  for (const flags of ['--pool site', '-o csv', '-o yaml'])
    t.notMatch(await run(`vlan list ${flags}`, 'servers'), '10.0.0.0/24')
})
