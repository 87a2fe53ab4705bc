// A network with real clients, a zone and a team grows from a /24 to a /23 on three real nodes, while it serves.
import { readFileSync } from 'node:fs'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'
import { Client, PATIENT, type Told } from './clients.js'
import { needsLab, openLab, SERVING } from './lab.js'

const PASSWORD = 'a password for tests'
const [OLD_MASK, NEW_MASK] = ['255.255.255.0', '255.255.254.0']
/** What udhcpc says when a renewal is refused, or gets no answer. */
const TROUBLE = /NAK|lease lost|broadcasting renew/

t.setTimeout(300_000)

t.test('a served network grows', needsLab('busybox', 'dhclient', 'dig'), async t => {
  const lab = await openLab(t)
  const nodes = await lab.startNodes({
    ...SERVING,
    IPAM_AUTH_CORE: 'required',
    IPAM_ADMIN_PASSWORD: PASSWORD,
  })
  const [{ url, host }] = nodes
  const admin = await until('the admin is signed in', async () => {
    const body = { username: 'admin', password: PASSWORD }
    const answer = await call(url, '/api/auth/login', { method: 'POST', body })
    return (answer.body as { access_token?: string }).access_token ?? null
  })
  const ipam = (line: string, token = admin) =>
    host.run([
      ...['env', `HOME=${lab.directory}`, `IPAM_SERVER=${url}`, `IPAM_API_TOKEN=${token}`],
      ...[process.execPath, ipamProgram(), ...line.split(' ')],
    ])
  const join = async (name: string, wish: string) => {
    const client = await Client.plug(lab, 'a')
    const udhcpc = client.udhcpc(PATIENT, '-x', `hostname:${name}`, '-r', wish)
    let count = 1
    const renew = (): Promise<Told> => {
      udhcpc.child.kill('SIGUSR1')
      return udhcpc.bound(++count)
    }
    return { host: client.host, told: await udhcpc.bound(), renew, output: udhcpc.output }
  }

  await ipam('network add 10.1.0.0/24 --gateway 10.1.0.1')
  await ipam('range add 10.1.0.100-199 --name clients')
  await ipam('dhcp set 10.1.0.0/24 --range clients')
  await ipam('zone add corp.example --networks 10.1.0.0/24 --reverse')
  await ipam('user add mia --service')
  await ipam('team add office --users mia')
  await ipam('grant add 10.1.0.0/24 --team office --level allocate')
  const member = /ipam_\S+/.exec(await ipam('token create --for mia'))?.[0] ?? 'none'
  const desks = await Promise.all([1, 2, 3].map(n => join(`desk${n}`, `10.1.0.10${n}`)))
  const laptop = await Client.plug(lab, 'a')
  const dhclient = laptop.dhclient('supersede dhcp-renewal-time 2;')
  const { ip: laptopIp } = await dhclient.bound()

  await t.test('no renewal fails, and each client learns the mask', async t => {
    const renewAll = () => Promise.all(desks.map(desk => desk.renew()))
    const [said] = await Promise.all([
      ipam('network resize 10.1.0.0/24 10.1.0.0/23 --carry --yes'),
      renewAll().then(renewAll).then(renewAll),
    ])
    t.comment(said)
    for (const { told, renew, output } of desks) {
      t.equal(told.subnet, OLD_MASK)
      t.has(await renew(), { ip: told.ip, subnet: NEW_MASK, router: '10.1.0.1' })
      t.notMatch(output(), TROUBLE)
    }
    let nth = 2
    while ((await dhclient.bound(nth)).subnet_mask === OLD_MASK) nth++
    t.has(await dhclient.bound(nth), { reason: 'RENEW', ip: laptopIp, subnet_mask: NEW_MASK })
    t.notMatch(dhclient.output(), TROUBLE)
  })

  await ipam('range edit clients --last 10.1.1.199')
  const newcomer = await join('newcomer', '10.1.1.50')
  const inNewHalf = { ip: '10.1.1.50', subnet: NEW_MASK }

  await t.test('the new half is served while nodes and router have the old mask', async t => {
    t.has(newcomer.told, inNewHalf)
    const { told } = await join('edge', '10.1.0.255')
    t.not(told.ip, '10.1.0.255', 'the nodes still take that address for a broadcast')
    t.has(await newcomer.renew(), inNewHalf)
    t.notMatch(newcomer.output(), TROUBLE)
  })

  await t.test('a client there resolves both ways, and the member sees it', async t => {
    await lab.router.ip('addr add 10.1.0.1/23 dev e0', 'addr del 10.1.0.1/24 dev e0')
    for (const { address } of nodes) {
      const dig = (question: string) =>
        newcomer.host.run(`dig -r +short +time=10 @${address} ${question}`)
      t.equal(await dig('newcomer.corp.example'), '10.1.1.50\n')
      t.equal(await dig('-x 10.1.1.50'), 'newcomer.corp.example.\n')
    }
    t.match(await ipam('list', member), /10\.1\.1\.50 .*newcomer/)
  })

  await t.test('the nodes get the new mask without a restart', async t => {
    for (const { host, address } of nodes)
      await host.ip(`addr add ${address}/23 dev e0`, `addr del ${address}/24 dev e0`)
    for (const { daemon } of nodes)
      await until('the node has seen it', () => {
        return (
          readFileSync(daemon.options.logFile, 'utf8').split('listening for DHCP clients').length >
          2
        )
      })
    t.has(await newcomer.renew(), inNewHalf)
    t.notMatch(newcomer.output(), TROUBLE)
    t.equal((await join('last', '10.1.0.255')).told.ip, '10.1.0.255')
  })

  await t.test(
    'a static client that is moved follows at its renewal, and so does its name',
    async t => {
      await ipam('dhcp static 10.1.1.50')
      t.has(await newcomer.renew(), inNewHalf)
      await ipam('move newcomer 10.1.1.220')
      t.has(await newcomer.renew(), { ip: '10.1.1.220' })
      const dig = (question: string) =>
        newcomer.host.run(`dig -r +short +time=10 @${nodes[0].address} ${question}`)
      t.equal(await dig('newcomer.corp.example'), '10.1.1.220\n')
      t.equal(await dig('-x 10.1.1.220'), 'newcomer.corp.example.\n')
      t.equal(await dig('-x 10.1.1.50'), '')
    },
  )
})
