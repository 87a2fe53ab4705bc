// Real DHCP clients on a host of the lab. Their script only sets the address, and prints what the client was told:
// the stock scripts would rewrite the machine's resolver.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../system/until.js'
import type { Host, Running } from './host.js'
import type { Lab, Wire } from './lab.js'

/** The variables that the client gave its script, without `new_`. `ip` and `server` are there for every client. */
export type Told = { readonly ip: string; readonly server: string } & {
  readonly [name: string]: string
}
export type RunningClient = Running & {
  /** Waits for the client's nth lease or renewal, counted from 1. */
  bound(nth?: number): Promise<Told>
}

const SCRIPT = `#!/bin/sh
case "\${reason:-$1}" in BOUND|REBOOT|RENEW|REBIND|INFORM|bound|renew) ;; *) exit 0 ;; esac
export ip=\${ip:-$new_ip_address} server=\${serverid:-$new_dhcp_server_identifier}
ip -4 addr show dev e0 | grep -q " $ip/" || ip -4 addr flush dev e0
ip addr replace "$ip/\${subnet:-$new_subnet_mask}" dev e0
echo "$(env | sed 's/^new_//' | tr '\\n' '|')" >> "$(dirname "$0")/told"
`
/** dhcpcd has no options for its folders, and starts processes of its own. */
const APART = 'unshare --mount --uts --pid --fork --kill-child sh -ec'.split(' ')
const OWN_FOLDERS = 'mount -t tmpfs none /run; mount -t tmpfs none /var/lib; mkdir /var/lib/dhcpcd'

/**
 * For a test that counts udhcpc's packets, or takes a second try for a failure. Without this flag it asks again after one
 * second, and on a busy machine an answer can take longer.
 */
export const PATIENT = '-T 15'

export class Client {
  readonly host: Host
  readonly #directory: string

  private constructor(host: Host, directory: string) {
    this.host = host
    this.#directory = directory
  }

  static async plug(lab: Lab, wire: Wire, mac?: string): Promise<Client> {
    const host = await lab.addHost(wire)
    if (mac !== undefined) await host.ip(`link set e0 address ${mac}`)
    const directory = join(lab.directory, `client-${host.pid}`)
    mkdirSync(directory)
    writeFileSync(join(directory, 'script'), SCRIPT, { mode: 0o755 })
    return new Client(host, directory)
  }

  /** It remembers its lease from one start to the next. @param flags `-r` releases */
  dhclient(configuration = '', flags = '-1'): RunningClient {
    // By default, dhclient asks for its last address for only ten seconds, which a busy machine may need.
    const timing = 'initial-interval 1; backoff-cutoff 2; reboot 30; timeout 110;'
    const file = this.#configure(`${timing} ${configuration}`)
    const files = `-cf ${file} -sf ${this.#path('script')} -lf ${this.#path('leases')}`
    return this.#start(`dhclient -4 -d -v ${flags} ${files} --no-pid e0`)
  }

  udhcpc(...flags: readonly string[]): RunningClient {
    const command = `busybox udhcpc -i e0 -f -t 100 -T 1 -A 1 -s ${this.#path('script')}`
    return this.#start([command, ...flags].join(' '))
  }

  dhcpcd(configuration: readonly string[], flags = ''): RunningClient {
    const file = this.#configure(['nodelay', 'noarp', 'noipv4ll', ...configuration].join('\n'))
    const command = `dhcpcd -4 -B -d ${flags} -f ${file} -c ${this.#path('script')} e0`
    // The shell stays as first process: one that changes its user would not end with `unshare`.
    return this.#start([...APART, `${OWN_FOLDERS}; ${command}; exit`])
  }

  #start(command: string | readonly string[]): RunningClient {
    writeFileSync(this.#path('told'), '')
    const running = this.host.start(command)
    const bound = (nth = 1): Promise<Told> =>
      until('the client has its lease', () => {
        const line = readFileSync(this.#path('told'), 'utf8').split('\n').slice(0, -1)[nth - 1]
        if (line === undefined) throw new Error(running.output())
        return Object.fromEntries(line.split('|').map(pair => pair.split('='))) as Told
      })
    return { ...running, bound }
  }

  #configure(text: string): string {
    writeFileSync(this.#path('configuration'), `${text}\n`)
    return this.#path('configuration')
  }

  #path(name: string): string {
    return join(this.#directory, name)
  }
}
