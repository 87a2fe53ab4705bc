// `ipam scan` from an empty plan to reserved addresses, in network namespaces.
// With SCAN_FULL=1 it is the measurement of docs/reference/performance.md: a /18 with 5,000 devices.
import { setTimeout as sleep } from 'node:timers/promises'
import { needsLab, openLab } from '../dhcp/lab.js'
import { t } from '../support/tap.js'
import { addDevices, openSite } from './site.js'

t.setTimeout(300_000)

/** Python's pty module gives the command a terminal. */
const PTY = 'import os,pty,sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))'

t.test('a scan reports what it saw', needsLab('fping', 'python3'), async t => {
  const lab = await openLab(t)
  const { scan, scanner, client, command } = await openSite(lab)
  const lastScanOf = async (id: string) => {
    const path = `/api/v1/networks/${id}/sightings`
    const { answer } = await client.callWithHeaders<{ last_scan_at: unknown }>({
      method: 'GET',
      path,
    })
    return answer.last_scan_at
  }
  await addDevices(lab, ['10.81.0.4/31', '10.82.0.4/31'])

  await t.test('what cannot be scanned is refused at once', async t => {
    for (const [args, code, message] of [
      ['10.81.0.0', 2, /10.81.0.0 is not a CIDR: the prefix length is missing/],
      ['10.80.0.0/15', 2, /too large to ping/],
      ['2001:db8::/64', 2, /needs a --router/],
      ['10.81.0.0/28 --router 10.1.0.1', 2, /needs IPAM_SNMP_COMMUNITY/],
      ['10.81.0.0/28 --every 0s', 2, /--every takes/],
      ['10.81.0.0/28', 1, /VRF default has no network 10.81.0.0\/28.*--yes creates it/],
    ] as const)
      t.match(await scan(args), { code, output: message }, args)
  })

  await t.test('a terminal is offered the network, and shown a bar and what is new', async t => {
    const running = scanner.start([
      'env',
      `HOME=${lab.directory}`,
      'python3',
      '-c',
      PTY,
      ...command('10.81.0.0/28'),
    ])
    while (!running.output().includes('Create it?') && running.child.exitCode === null)
      await sleep(50)
    running.child.stdin?.write('y\n')
    t.equal(await running.exited, 0)
    t.match(
      running.output(),
      /Created 10.81.0.0\/28 as net-1.*░ \d+ %.*10.81.0.5 +- +new, now reserved/s,
    )
    t.match(running.output(), '2 devices seen in 10.81.0.0/28: 2 new, 0 with another MAC.')
  })

  await t.test('a scan with a failed source sets no time; --every goes on, in a VRF', async t => {
    await client.call({ method: 'POST', path: '/api/v1/vrfs', body: { name: 'red' } })
    t.match(await scan('10.82.0.0/28 --vrf red --yes', ['PATH=/nowhere']), { code: 4 })
    t.equal(await lastScanOf('net-2'), null)
    const running = scanner.start([
      'env',
      `HOME=${lab.directory}`,
      ...command('10.82.0.0/28 --vrf red --every 1s'),
    ])
    while (!running.output().includes(': 0 new') && running.child.exitCode === null) await sleep(50)
    await running.stop()
    t.match(running.output(), /: 2 new.*: 0 new/s)
    t.type(await lastScanOf('net-2'), 'string')
  })

  await t.test('many devices are reserved, and a second scan writes only its time', async t => {
    const [cidr, blocks, count] = process.env.SCAN_FULL
      ? ['10.80.0.0/18', 64, 5000]
      : ['10.80.0.0/21', 8, 1096]
    const inEachBlock = process.env.SCAN_FULL
      ? ['64/26', '16/29', '8/30', '4/31']
      : ['64/26', '128/26', '8/29']
    const devices = Array.from({ length: blocks }, (_, n) =>
      inEachBlock.map(end => `10.80.${n}.${end}`),
    )
    await addDevices(lab, [...devices.flat(), '10.80.0.32/29'])
    const timed = async <Result>(name: string, work: Promise<Result>) => {
      const startMs = performance.now()
      const result = await work
      t.comment(`${name}: ${Math.round(performance.now() - startMs)} ms`)
      return result
    }
    const revision = async () =>
      (await client.callWithHeaders({ method: 'GET', path: '/api/v1/networks' })).revision
    await client.call({ method: 'POST', path: '/api/v1/networks', body: { cidr } })
    if (process.env.SCAN_FULL)
      await timed('fping', scanner.start(`fping -a -q -r 0 -t 500 -i 1 -g ${cidr}`).exited)

    const first = JSON.parse((await timed('first scan', scan(`${cidr} --json`))).output)
    t.same([first.received, first.written, first.new.length], [count, count, count])
    const [scanAt, before] = [await lastScanOf('net-3'), await revision()]
    const second = JSON.parse((await timed('second scan', scan(`${cidr} --json`))).output)
    t.has(second, { complete: true, received: count, written: 0 })
    t.not(await lastScanOf('net-3'), scanAt)
    t.ok(before > 0 && (await revision()) <= before + 1, 'one revision at most')
  })
})
