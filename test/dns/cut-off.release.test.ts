// One of three nodes hears nothing from the others, who reach it through a relay that the test closes.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import type { Test } from 'tap'
import { parse } from 'yaml'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, leaderAmong, temporaryDirectory } from '../system/cluster-of-three.js'
import { allocate } from '../system/http.js'
import { until } from '../system/until.js'
import { ask } from './ask.js'
import { dig, needs } from './dig.js'
import {
  create,
  createCorpZone,
  type DnsAddress,
  type DnsNode,
  makeDnsNodes,
  metricOf,
} from './nodes.js'

/** @returns a function that cuts or mends the way */
async function startRelay(t: Test, { from, to }: { from: number; to: number }) {
  const sockets: Socket[] = []
  let isOpen = true
  const server = createServer(near => {
    if (!isOpen) return void near.destroy()
    const far = connect(to, '127.0.0.1')
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const)
      sockets.push(one.on('error', () => other.destroy()).pipe(other))
  })
  await once(server.listen(from, '127.0.0.1'), 'listening')
  const setOpen = (open: boolean): void => {
    isOpen = open
    for (const socket of sockets.splice(0)) socket.destroy()
  }
  t.teardown(() => server.close() && setOpen(false))
  return setOpen
}

/** Its root is the first node, so that it asks nobody else. */
async function startResolver(t: Test, nodes: readonly DnsNode[]): Promise<DnsAddress> {
  const directory = temporaryDirectory(t)
  const resolver = { host: '127.0.0.1', port: (await freePorts(1))[0] as number }
  writeFileSync(
    join(directory, 'named.conf'),
    `controls { };
    options {
      directory "${directory}"; pid-file none; session-keyfile none; dnssec-validation no;
      port ${nodes[0]?.port}; listen-on port ${resolver.port} { 127.0.0.1; }; listen-on-v6 { none; };
    };
    zone "." { type hint; file "hints"; };
    zone "corp.example" { type static-stub; server-addresses { ${nodes.map(node => `${node.host};`).join(' ')} }; };`,
  )
  writeFileSync(join(directory, 'hints'), '. 3600 NS root.test.\nroot.test. 3600 A 127.0.0.1\n')
  const named = spawn('named', ['-g', '-n1', '-4', '-c', join(directory, 'named.conf')], {
    stdio: 'ignore',
  })
  t.teardown(() => named.kill('SIGKILL'))
  await until(
    'BIND answers',
    async () => (await ask(resolver, 'old.corp.example')).rcode === 'NOERROR',
  )
  return resolver
}

t.test('a node that is cut off', needs('dig'), async t => {
  const directory = temporaryDirectory(t)
  const nodes = await makeDnsNodes(directory, 3)
  const [lone, other, third] = nodes as [DnsNode, DnsNode, DnsNode]
  const { raft_addr } = parse(readFileSync(join(directory, 'cluster.yaml'), 'utf8')).nodes[0]
  const [hiddenPort = 0] = await freePorts(1)
  const setOpen = await startRelay(t, { from: Number(raft_addr.split(':')[1]), to: hiddenPort })
  const { options } = lone.daemon
  const behindRelay = (variables: object) => {
    const environment = {
      ...options.environment,
      IPAM_PEER_LISTEN: `127.0.0.1:${hiddenPort}`,
      ...variables,
    }
    return new Daemon({ ...options, environment })
  }
  const [first, strict] = [behindRelay({}), behindRelay({ IPAM_DNS_STALE_FOR: '0s' })]
  const daemons = [first, other.daemon, third.daemon]
  killOnTeardown(t, [...daemons, strict])
  first.start()
  const early = await until('it listens', () => ask(lone, 'old.corp.example'))
  t.equal(early.rcode, 'SERVFAIL', 'before there is a cluster')
  for (const { daemon } of [other, third]) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const network_id = await createCorpZone(lone.url)
  await create(lone.url, 'zones/corp.example/records', {
    name: '*.apps',
    type: 'A',
    data: '10.9.9.9',
  })
  await allocate(lone.url, { network_id, hostname: 'old', ip: '10.0.0.5' })
  setOpen(false)
  await leaderAmong([other.daemon, third.daemon])
  await allocate(other.url, { network_id, hostname: 'new' })

  t.test('marks what it knows as stale, and denies nothing', async t => {
    for (const transport of ['+notcp', '+tcp']) {
      const old = await dig(lone, `old.corp.example ${transport}`)
      t.strictSame(old.answers, ['old.corp.example. 5 IN A 10.0.0.5'])
      t.match(old.text, 'EDE: 3')
      t.match(await dig(lone, `old.corp.example MX ${transport}`), {
        status: 'NOERROR',
        text: 'EDE: 3',
      })
      for (const question of ['new.corp.example', 'a.apps.corp.example', 'corp.example SOA'])
        t.equal((await dig(lone, `${question} ${transport}`)).status, 'SERVFAIL', question)
    }
    t.match((await dig(lone, 'corp.example AXFR +comments')).text, 'SERVFAIL')
    t.equal(await metricOf(lone.url, 'ipam_dns_cut_off'), 1)
  })

  t.test('keeps no new name from BIND', needs('named'), async t => {
    const resolver = await startResolver(t, nodes)
    for (let n = 0; n < 30; n++) {
      const { ip } = await allocate(other.url, { network_id, hostname: `new-${n}` })
      t.strictSame((await ask(resolver, `new-${n}.corp.example`)).addresses, [ip])
    }
  })

  t.test('answers nothing with a dns.stale_for of 0, and all once it is back', async t => {
    t.equal(await first.end('SIGTERM'), 0)
    strict.start()
    await until('it is cut off', async () => {
      await ask(lone, 'old.corp.example')
      return (await metricOf(lone.url, 'ipam_dns_cut_off')) === 1
    })
    t.equal((await ask(lone, 'old.corp.example')).rcode, 'SERVFAIL')
    setOpen(true)
    await until(
      'it finds out unasked',
      async () => (await metricOf(lone.url, 'ipam_dns_cut_off')) === 0,
    )
    t.match(await ask(lone, 'new.corp.example'), { rcode: 'NOERROR', isStale: false })
  })
})
