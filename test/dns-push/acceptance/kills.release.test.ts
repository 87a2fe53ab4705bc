// Kills the command, the DNS server and the leader during 400 changes, and then compares the server with a model.
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { BIND, Lab, recordsOf, SAMBA } from './lab.js'

/** Each kind of kill occurs at least twice. */
const ROUNDS = 8
const CHANGES_PER_ROUND = 50
const HOSTS = 150
const SEED = Number(process.env.PUSH_SEED ?? 1)

type ModelHost = { readonly id: string; readonly label: string; readonly ip: string }

/** Makes random changes, and remembers what the server must answer to every question that they ever concerned. */
class Changes {
  readonly questions = new Set<string>()
  readonly #hosts = new Map<number, ModelHost>()
  readonly #lab: Lab
  readonly #below: (limit: number) => number

  constructor(lab: Lab, below: (limit: number) => number) {
    this.#lab = lab
    this.#below = below
  }

  get answers(): string[] {
    return [...this.#hosts.values()].flatMap(({ label, ip }) => recordsOf(label, ip).answers).sort()
  }

  /** Each host alternates between two names and two addresses, so that names and addresses are used again. */
  async makeOne(): Promise<void> {
    const slot = this.#below(HOSTS)
    const host = this.#hosts.get(slot)
    const label = `${host?.label.startsWith('a') ? 'b' : 'a'}-${slot}`
    const ips =
      slot % 3 === 0
        ? [`fd00:1::1${slot}`, `fd00:1::2${slot}`]
        : [`10.1.2.${slot + 1}`, `10.1.4.${slot + 1}`]
    const ip = ips.find(other => other !== host?.ip) as string
    const action = this.#below(4)
    if (host === undefined) {
      const { id } = await this.#lab.write('POST', 'allocations', { ip, hostname: label })
      this.#set(slot, { id, label, ip })
    } else if (action === 0) {
      await this.#lab.write('POST', `allocations/${host.id}/release`, {})
      this.#hosts.delete(slot)
    } else if (action === 1) {
      await this.#lab.write('PATCH', `allocations/${host.id}`, { hostname: label })
      this.#set(slot, { ...host, label })
    } else {
      const { id } = await this.#lab.write('POST', `allocations/${host.id}/move`, { ip })
      this.#set(slot, { ...host, id, ip })
    }
  }

  #set(slot: number, host: ModelHost): void {
    this.#hosts.set(slot, host)
    for (const question of recordsOf(host.label, host.ip).questions) this.questions.add(question)
  }
}

t.setTimeout(1_200_000)

for (const kind of [BIND, SAMBA]) {
  t.test(`${kind.name}, seed ${SEED}`, { skip: kind.skip, timeout: 900_000 }, async t => {
    const lab = await Lab.start(t, kind)
    const random = seededRandom(SEED)
    const below = (limit: number): number => Math.floor(random() * limit)
    const changes = new Changes(lab, below)
    // So many changes remove more than a fifth of the names, which is what --force is for.
    const startWatch = () => lab.startPush(['--watch', '--force'])
    let watch = startWatch()
    const killCommand = async (): Promise<void> => {
      await watch.stop()
      watch = startWatch()
    }
    const killServer = async (): Promise<void> => {
      await lab.server.kill()
      await lab.server.start()
    }
    const killLeader = async (): Promise<void> => {
      const leader = await lab.leader()
      await leader.end('SIGKILL')
      leader.start()
      await leader.ready()
    }
    const kills = [killCommand, killServer, killCommand, killLeader]

    for (let round = 0; round < ROUNDS; round++) {
      // A kill proves little unless the command is at work, so each round first waits for a new name to arrive.
      const question = `round-${round}.corp.example A`
      await lab.ipam(`allocate --ip 10.1.5.${round + 1} -H round-${round}`)
      await until(`round ${round} begins`, async () => {
        if (watch.child.exitCode !== null) {
          t.match(watch.output(), /--force/, 'only the guard ends the command')
          watch = startWatch()
        }
        if ((await lab.dig(question)).length > 0) return true
        throw new Error(watch.output().slice(-1000))
      })
      const moment = below(CHANGES_PER_ROUND)
      let killed: Promise<void> | undefined
      for (let n = 0; n < CHANGES_PER_ROUND; n++) {
        await changes.makeOne()
        if (n === moment) killed = kills[round % kills.length]?.()
      }
      await killed
    }

    await watch.stop()
    await lab.push(t, 0, ['--force'])
    t.same(await lab.dig(...changes.questions), changes.answers, 'exactly the published names')
    await lab.checkForeign(t)
  })
}
