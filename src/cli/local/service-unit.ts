// The systemd service that runs this machine's node: what it is started with, and stopping and starting it.
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { pathExists } from '../../lib/index.js'
import { CommandError, exitCodes } from '../index.js'

export type ServiceUnit = {
  /** The variables that the node gets, from the unit and from its files. */
  readonly environment: Readonly<Record<string, string>>
  /** Where each variable is set, for messages. */
  readonly origins: Readonly<Record<string, string>>
  readonly owner: { readonly uid: number; readonly gid: number }
  /** The path of node.env, if the unit reads such a file. It need not exist. */
  readonly environmentFile?: string | undefined
  /** The lowest port on which it may listen. */
  readonly portMin: number
}

type ServiceVariables = Pick<ServiceUnit, 'environment' | 'origins'> & {
  /** One message for each file that could not be read. */
  readonly problems: readonly string[]
}

const UNIT = 'ipam.service'
const COMMAND_MS_MAX = 120_000
const JOURNAL_LINES = 8
const UNPRIVILEGED_PORT_FILE = '/proc/sys/net/ipv4/ip_unprivileged_port_start'
const UNPRIVILEGED_PORT_DEFAULT = 1024

/** @returns null without systemd, or without the unit @throws CommandError if it cannot be managed */
export async function findServiceUnit(): Promise<ServiceUnit | null> {
  if (!pathExists('/run/systemd/system')) return null
  const properties =
    '--property=LoadState,User,Environment,EnvironmentFiles,AmbientCapabilities,CapabilityBoundingSet,NoNewPrivileges,PrivateUsers'
  const shown = (await mustRun('systemctl', ['show', properties, UNIT])).split('\n')
  const values = (name: string) => valuesIn(shown, name)
  const [state] = values('LoadState')
  if (state === 'not-found') return null
  if (state === 'masked')
    throw new CommandError(
      `${UNIT} is masked, so no node can run as a service here. Run: systemctl unmask ipam`,
      exitCodes.refused,
    )
  if (process.getuid?.() !== 0)
    throw new CommandError(
      'only root can configure and restart the service ipam: run this with sudo. For a node of your own, give --dir',
      exitCodes.refused,
    )
  const { environment, origins, problems } = variablesIn(shown)
  if (problems.length > 0) throw new CommandError(problems.join('; '), exitCodes.refused)
  const user = values('User')[0] || 'root'
  const idOf = async (flag: string) => Number(await mustRun('id', [flag, user]))
  const owner = { uid: await idOf('-u'), gid: await idOf('-g') }
  const portMin = isKeptFromLowPorts(shown, owner.uid) ? readUnprivilegedPortMin() : 0
  const environmentFile = environmentFilesIn(shown).findLast(file => file.endsWith('/node.env'))
  return { environment, origins, environmentFile, owner, portMin }
}

/** Does not need root. @returns null if systemd does not answer, or has not loaded the unit */
export async function readServiceVariables(): Promise<ServiceVariables | null> {
  if (!pathExists('/run/systemd/system')) return null
  const properties = '--property=LoadState,Environment,EnvironmentFiles'
  const shown = (await mustRun('systemctl', ['show', properties, UNIT]).catch(() => '')).split('\n')
  return shown.includes('LoadState=loaded') ? variablesIn(shown) : null
}

function variablesIn(shown: readonly string[]): ServiceVariables {
  const problems: string[] = []
  const environment: Record<string, string> = {}
  const origins: Record<string, string> = {}
  const take = (variables: readonly (readonly [string, string])[], origin: string) => {
    for (const [name, value] of variables) {
      environment[name] = value
      origins[name] = origin
    }
  }
  const words = (valuesIn(shown, 'Environment')[0] ?? '').match(/"(?:[^"\\]|\\.)*"|\S+/g) ?? []
  take(parseVariables(words.map(unquoted).join('\n')), `${UNIT} (systemctl cat ipam)`)
  for (const file of environmentFilesIn(shown))
    try {
      if (pathExists(file)) take(parseVariables(readFileSync(file, 'utf8')), file)
    } catch (error) {
      problems.push((error as Error).message)
    }
  return { environment, origins, problems }
}

function environmentFilesIn(shown: readonly string[]): string[] {
  return valuesIn(shown, 'EnvironmentFiles').map(line => line.replace(/ \(\S+\)$/, ''))
}

function valuesIn(shown: readonly string[], name: string): string[] {
  return shown.filter(line => line.startsWith(`${name}=`)).map(line => line.slice(name.length + 1))
}

/** False in doubt, so that a unit of the user's own is not refused. @param shown lines of `systemctl show` */
export function isKeptFromLowPorts(shown: readonly string[], uid: number): boolean {
  const lacksCapability = (set: string): boolean =>
    shown.some(line => line.startsWith(`${set}=`) && !line.includes('cap_net_bind_service'))
  // A capability in a user namespace does not count on the machine's network.
  if (shown.includes('PrivateUsers=yes') || lacksCapability('CapabilityBoundingSet')) return true
  // Without NoNewPrivileges, the right may come from setcap or authbind.
  return (
    uid !== 0 && lacksCapability('AmbientCapabilities') && shown.includes('NoNewPrivileges=yes')
  )
}

function readUnprivilegedPortMin(): number {
  if (!pathExists(UNPRIVILEGED_PORT_FILE)) return UNPRIVILEGED_PORT_DEFAULT
  return Number(readFileSync(UNPRIVILEGED_PORT_FILE, 'utf8'))
}

/** Reads the lines of an `EnvironmentFile`. */
export function parseVariables(text: string): (readonly [string, string])[] {
  return text
    .replaceAll('\\\n', '')
    .split('\n')
    .flatMap(line => {
      const [, name, value = ''] = /^\s*(\w+)\s*=(.*)$/.exec(line.trimEnd()) ?? []
      return name === undefined ? [] : [[name, unquoted(value.trim())] as const]
    })
}

function unquoted(text: string): string {
  if (/^'.*'$/.test(text)) return text.slice(1, -1)
  return /^".*"$/.test(text) ? text.slice(1, -1).replace(/\\(["\\$`])/g, '$1') : text
}

/** @returns whether it was running or starting */
export async function stopService(): Promise<boolean> {
  const { output } = await run('systemctl', ['is-active', UNIT])
  await mustRun('systemctl', ['stop', UNIT])
  return output === 'active' || output === 'activating'
}

/** Has the service start now and at each boot, without waiting for it. */
export async function launchService(): Promise<void> {
  await mustRun('systemctl', ['enable', UNIT])
  await mustRun('systemctl', ['start', '--no-block', UNIT])
}

/** Returns when the node is ready, which a member is once it has caught up. @throws CommandError */
export async function awaitService(): Promise<void> {
  const { status } = await run('systemctl', ['start', UNIT])
  if (status === 0) return
  if (status === null)
    throw new CommandError(
      'the node is configured and running, but not ready yet. It goes on by itself; see what it waits for: journalctl -u ipam',
      exitCodes.unfinished,
    )
  const journal = await run('journalctl', ['-u', UNIT, '-o', 'cat', '-n', `${JOURNAL_LINES}`])
  throw new CommandError(
    `the node is configured, but did not start. Remove the cause, then: systemctl restart ipam\n${journal.output}`,
    exitCodes.unfinished,
  )
}

async function mustRun(program: string, args: readonly string[]): Promise<string> {
  const { status, output } = await run(program, args)
  if (status === 0) return output
  throw new CommandError(`${program} ${args.join(' ')} failed: ${output}`, exitCodes.refused)
}

/** `status` is null if it took too long. */
function run(
  program: string,
  args: readonly string[],
): Promise<{ status: number | null; output: string }> {
  return new Promise((resolve, reject) => {
    // Detached, so that a Ctrl-C which this process holds off does not end it.
    const child = spawn(program, args, {
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
      timeout: COMMAND_MS_MAX,
      killSignal: 'SIGKILL',
    })
    let output = ''
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', chunk => {
        output += chunk
      })
    child.on('error', reject)
    child.on('close', status => resolve({ status, output: output.trim() }))
  })
}
