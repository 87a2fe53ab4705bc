// Mixes changes with kills of the push, a missing zone, restores and foreign records, and then compares all of a real
// BIND's records with the hosts that ipam has. PUSH_SEED selects another run.
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { needs } from '../../dns/dig.js'
import { missing } from '../../dns/secondaries.js'
import { ipam } from '../../support/command-line.js'
import { Daemon, freePorts, ipamProgram } from '../../support/processes.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { killOnTeardown, temporaryDirectory } from '../../system/cluster-of-three.js'
import { call } from '../../system/http.js'
import { runIpam } from '../../system/run-ipam.js'
import { until } from '../../system/until.js'
import { ZONE } from '../samples.js'
import { LoopbackBind } from '../servers/loopback-bind.js'
import { recordsOf } from './lab.js'

const SEED = Number(process.env.PUSH_SEED ?? 1)
const ROUNDS = 24
const CHANGES_PER_ROUND = 20
const HOSTS = 60
const REVERSE = '0.1.10.in-addr.arpa'
const PARENT = '10.in-addr.arpa'
const ADMIN = { username: 'admin', password: 'a password for these tests' }

type Host = { readonly id: string; readonly label: string; readonly ip: string }

const random = seededRandom(SEED)
const below = (limit: number): number => Math.floor(random() * limit)
const options = { skip: missing('BIND') || needs('nsupdate').skip, timeout: 300_000 }
t.setTimeout(options.timeout)

t.test(
  `the server ends with the published and the foreign records, seed ${SEED}`,
  options,
  async t => {
    const directory = temporaryDirectory(t)
    const data = join(directory, 'data')
    const [port] = await freePorts(1)
    const url = `http://127.0.0.1:${port}`
    const daemon = new Daemon({
      url,
      logFile: join(directory, 'node.log'),
      args: ['--data-dir', data, '--listen', `127.0.0.1:${port}`],
      environment: { IPAM_ADMIN_PASSWORD: ADMIN.password, IPAM_LIMITS_ENABLED: 'false' },
    })
    killOnTeardown(t, [daemon])
    let token = ''
    const startNode = async (): Promise<void> => {
      daemon.start()
      await daemon.ready()
      token = await until('the admin can sign in', async () => {
        const { body } = await call(url, '/api/auth/login', { method: 'POST', body: ADMIN })
        return (body as { access_token?: string }).access_token ?? null
      })
    }
    const run = async (line: string): Promise<void> => {
      const { code, err } = await ipam(line.split(' '), { IPAM_SERVER: url, IPAM_API_TOKEN: token })
      if (code !== 0) throw new Error(`ipam ${line} ended with ${code}: ${err}`)
    }
    const write = async (method: string, path: string, body: object): Promise<string> => {
      const headers = { authorization: `Bearer ${token}` }
      const answer = await call(url, `/api/v1/${path}`, { method, body, headers })
      if (answer.status >= 300) throw new Error(JSON.stringify(answer.body))
      return (answer.body as { id: string }).id
    }
    await startNode()
    await run('network add 10.1.0.0/24')
    await run(`zone add ${ZONE} --networks 10.1.0.0/24 --reverse`)

    const bind = await LoopbackBind.create(t)
    // The parent accepts updates too, so a push that believed its answers would leave records there.
    const withoutReverse = bind.zone(ZONE) + bind.zone(PARENT)
    const complete = withoutReverse + bind.zone(REVERSE)
    await bind.start(complete)

    const pushArguments = [
      ...[ipamProgram(), 'zone', 'push', ZONE, '10.1.0.0/25', '--to', bind.server.label],
      ...['--key-file', bind.keyFile(), '--state', join(directory, 'state'), '--force'],
    ]
    let output = ''
    const startPush = (...flags: string[]): { child: ChildProcess; ended: Promise<unknown[]> } => {
      const env = {
        PATH: process.env.PATH,
        HOME: directory,
        IPAM_SERVER: url,
        IPAM_API_TOKEN: token,
      }
      const child = spawn(process.execPath, [...pushArguments, ...flags], { env })
      output = ''
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', bytes => (output += bytes))
      t.teardown(() => void child.kill('SIGKILL'))
      return { child, ended: once(child, 'close') }
    }

    let hosts = new Map<number, Host>()
    /** Names and addresses are drawn from small pools, so that they pass from one host to another. */
    const change = async (): Promise<void> => {
      const slot = below(HOSTS)
      const host = hosts.get(slot)
      const label = `host-${below(2 * HOSTS)}`
      const ip = `10.1.0.${1 + below(2 * HOSTS)}`
      if ([...hosts.values()].some(other => other.label === label || other.ip === ip)) return
      const action = below(3)
      if (host === undefined) {
        hosts.set(slot, {
          id: await write('POST', 'allocations', { ip, hostname: label }),
          label,
          ip,
        })
      } else if (action === 0) {
        await write('POST', `allocations/${host.id}/release`, {})
        hosts.delete(slot)
      } else if (action === 1) {
        await write('PATCH', `allocations/${host.id}`, { hostname: label })
        hosts.set(slot, { ...host, label })
      } else
        hosts.set(slot, {
          ...host,
          id: await write('POST', `allocations/${host.id}/move`, { ip }),
          ip,
        })
    }
    const changeSome = async (): Promise<void> => {
      for (let count = 0; count < CHANGES_PER_ROUND; count++) await change()
      // The push polls twice a second, so what follows meets it before, during or after its work.
      await sleep(below(800))
    }

    await changeSome()
    t.same(await startPush().ended, [0, null], 'the first push', { output })
    let watch = startPush('--watch')
    const killPush = async (): Promise<void> => {
      watch.child.kill('SIGKILL')
      await watch.ended
    }
    const foreign: string[] = []
    const events = {
      async kill(): Promise<void> {
        await killPush()
        watch = startPush('--watch')
      },
      async loseZone(): Promise<void> {
        await bind.start(withoutReverse)
        await changeSome()
        if (below(2) === 0) await events.kill()
        await changeSome()
        await bind.start(complete)
      },
      async restore(): Promise<void> {
        const backup = join(directory, `backup-${below(1e9)}`)
        await run(`backup ${backup}`)
        const saved = new Map(hosts)
        await changeSome()
        await daemon.end('SIGTERM')
        await killPush()
        const flags = ['--data-dir', data, '--set-aside', '--confirm-data']
        const { code, text } = await runIpam('restore', backup, ...flags)
        t.equal(code, 0, 'the backup is restored', { text })
        hosts = saved
        await startNode()
        await changeSome()
        t.same(await startPush().ended, [1, null], 'a restored cluster needs a decision', {
          output,
        })
        const [option = ''] = /--carry-over [\w-]+/.exec(output) ?? []
        t.same(await startPush(...option.split(' ')).ended, [0, null], 'it is carried over', {
          output,
        })
        watch = startPush('--watch')
      },
      async addForeign(): Promise<void> {
        const last = 130 + foreign.length
        const forward = [
          `pc-${last}.${ZONE} A 10.1.0.${last}`,
          `host-${last - 130}.${ZONE} TXT "x"`,
        ]
        const pointer = `${last}.${REVERSE} PTR pc-${last}.${ZONE}`
        bind.addForeign(ZONE, ...forward)
        bind.addForeign(REVERSE, pointer)
        foreign.push(...forward, pointer)
      },
    }
    const kinds = Object.values(events)
    for (let round = 0; round < ROUNDS; round++) {
      await changeSome()
      await kinds[round < kinds.length ? round : below(kinds.length)]?.()
    }

    await killPush()
    t.same(await startPush().ended, [0, null], 'the last push', { output })
    const published = [...hosts.values()].flatMap(({ label, ip }) => recordsOf(label, ip).answers)
    const records = [ZONE, REVERSE, PARENT].flatMap(zone => bind.records(zone))
    t.same(records.sort(), [...published, ...foreign].sort())
  },
)
