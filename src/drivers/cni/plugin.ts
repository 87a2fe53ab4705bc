// The CNI protocol: a command in the environment and a configuration in, JSON out.
import { type Calls, Cluster } from '../cluster.js'
import { CniError, toCniError } from './cni-error.js'
import { add, check, del, gc, status } from './commands.js'
import { type Configuration, checkConfiguration, parseJson } from './configuration.js'

type Command = {
  readonly run: (calls: Calls, configuration: Configuration) => Promise<unknown>
  /** The first version of the specification that has it. */
  readonly since: string
}

const LATEST_VERSION = '1.1.0'
const VERSIONS = ['0.3.1', '0.4.0', '1.0.0', LATEST_VERSION]

const commands = new Map<string, Command>([
  ['ADD', { run: add, since: '0.3.1' }],
  ['DEL', { run: del, since: '0.3.1' }],
  ['CHECK', { run: check, since: '0.4.0' }],
  ['GC', { run: gc, since: '1.1.0' }],
  ['STATUS', { run: status, since: '1.1.0' }],
])

/** @returns what to print, which is undefined if the command only succeeds */
export async function runPlugin(
  name: string,
  input: string,
): Promise<{ readonly ok: boolean; readonly output: unknown }> {
  let cniVersion = LATEST_VERSION
  try {
    const fields = parseJson(name === 'VERSION' ? input.trim() || '{}' : input)
    if (typeof fields.cniVersion === 'string') cniVersion = fields.cniVersion
    if (name === 'VERSION') return { ok: true, output: { cniVersion, supportedVersions: VERSIONS } }
    const { run } = commandFor(name, fields.cniVersion)
    const configuration = checkConfiguration(fields)
    const { servers, token_file: tokenFile = null, ca_file: caFile = null } = configuration.ipam
    const cluster = new Cluster({ servers, tokenFile, caFile, caOptionName: 'ipam.ca_file' })
    return { ok: true, output: await run(cluster.begin(), configuration) }
  } catch (error) {
    const { code, message } = toCniError(error as Error)
    return { ok: false, output: { cniVersion, code, msg: message } }
  }
}

function commandFor(name: string, version: unknown): Command {
  const command = commands.get(name)
  if (command === undefined) {
    const names = [...commands.keys()].join(', ')
    throw new CniError('environment', `CNI_COMMAND must be ${names} or VERSION`)
  }
  const versions = VERSIONS.slice(VERSIONS.indexOf(command.since))
  if (versions.includes(version as string)) return command
  throw new CniError('version', `for ${name}, cniVersion must be ${versions.join(' or ')}`)
}
