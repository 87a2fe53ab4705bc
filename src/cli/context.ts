// Builds the context of a client command from the shared options.
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { type Command, Option } from 'commander'
import { type Api, Client, type ClientOptions } from '../client/index.js'
import { escapeControls } from '../lib/index.js'
import { UsageError } from './errors.js'
import { type ColumnChoice, FORMATS, type Format, type Output } from './output.js'
import { type Profile, pickProfile, readProfiles } from './profiles.js'
import { paintFor } from './terminal.js'

export type Environment = { readonly [name: string]: string | undefined }

/** The process's environment and I/O; tests pass their own. */
export type ProcessIo = {
  readonly environment: Environment
  readonly stdout: (text: string) => void
  readonly stderr: (text: string) => void
  /** Writes to stdout; resolves when it can accept more data. */
  readonly writeBytes: (bytes: Uint8Array) => Promise<void>
  /** Whether stderr is a terminal. */
  readonly isTerminal: boolean
  /** Terminal width of stdout; null or absent if it is not a terminal. */
  readonly columns?: number | null
}

type ClientFlags = {
  readonly server?: string[]
  readonly token?: string
  readonly tokenFile?: string
  readonly profile?: string
  readonly ca?: string
  readonly json?: boolean
  readonly output?: Format
  readonly sort?: string
  readonly columns?: string
}

export type Context = {
  readonly client: Client
  readonly output: Output
  readonly servers: readonly string[]
  readonly ca: string | null
}

type Connection = Pick<Profile, 'servers' | 'ca'> & {
  readonly token: string | null
  readonly tokenFile?: string | null
}

const DEFAULT_SERVER = 'http://127.0.0.1:8080'

/** Options that take a value. The word after one of them is that value, not a command name. */
export const VALUE_FLAGS: readonly string[] = [
  '--server',
  '--token',
  '--token-file',
  '--profile',
  '--ca',
  '-o',
  '--output',
]

/** Help heading for the shared options, listed after the command's own. */
export const SHARED_GROUP = 'For every command:'

/** Adds the options shared by all client commands. */
export function withClientOptions(command: Command): Command {
  return command
    .optionsGroup(SHARED_GROUP)
    .option(
      '--server <url>',
      `address of the cluster; several, repeated or with commas, are tried in order (IPAM_SERVER; default ${DEFAULT_SERVER})`,
      (value: string, previous: string[] = []) => [...previous, ...splitServers(value)],
    )
    .option('--token <token>', 'API token (IPAM_API_TOKEN)')
    .option('--token-file <file>', 'read the token from it for each request (IPAM_API_TOKEN_FILE)')
    .option('--profile <name>', 'profile saved by ipam login (IPAM_PROFILE)')
    .option('--ca <file>', 'CA certificates to verify the server with (IPAM_CA)')
    .addOption(new Option('-o, --output <format>', 'how to print the answer').choices(FORMATS))
    .option('--json', 'the same as -o json')
    .optionsGroup('Options:')
}

/** Adds the shared options, --sort and --columns. */
export function withListOptions(command: Command): Command {
  return withColumnsOption(command).option(
    '--sort <fields>',
    'such as hostname or -allocated_at,ip; a leading - sorts in descending order',
  )
}

/** Adds the shared options and --columns. */
export function withColumnsOption(command: Command): Command {
  return withClientOptions(command).option(
    '--columns <names>',
    'print only these columns of the table or CSV, in this order; named as in the header',
  )
}

/**
 * @param profile overrides the profile selected by the options or environment; null = none
 * @throws UsageError, CommandError
 */
export function contextOf(command: Command, io: ProcessIo, profile?: Profile | null): Context {
  const { environment, stdout, isTerminal } = io
  const flags = command.optsWithGlobals<ClientFlags>()
  const connection = connectionOf(
    flags,
    environment,
    profile === undefined ? profileFor(flags, io) : profile,
  )
  const { servers, ca } = connection
  const client = clientOf(connection, warningPrinter(io))
  const columns = io.columns ?? null
  const format = flags.json === true ? 'json' : (flags.output ?? 'table')
  const output: Output = {
    format,
    write: stdout,
    sort: flags.sort ?? null,
    choice: flags.columns === undefined ? null : columnChoiceOf(command, flags.columns, format),
    columns,
    paint: paintFor(isTerminal && columns !== null, environment),
  }
  return { client, output, servers, ca }
}

/** @throws UsageError */
function columnChoiceOf(command: Command, text: string, format: Format): ColumnChoice {
  if (format === 'json' || format === 'yaml')
    throw new UsageError(`--columns is for tables and CSV, not for ${format}`)
  const names = text.split(',').map(name => name.trim().toLowerCase())
  if (names.includes('')) throw new UsageError('--columns needs names, such as ip,hostname')
  const group = command.parent?.parent ? `${command.parent.name()} ` : ''
  return { names, command: group + command.name() }
}

/** A client for exactly these servers, ignoring flags and environment variables. @throws UsageError */
export function clientOf(
  { servers, token, tokenFile = null, ca }: Connection,
  more: Pick<ClientOptions, 'onWarning'> = {},
): Client {
  return new Client({ servers, token, tokenFile, ca: readCa(ca), caOptionName: '--ca', ...more })
}

/** Each is printed once, though a command may preview its change before it makes it. */
function warningPrinter({ stderr }: ProcessIo): Pick<ClientOptions, 'onWarning'> {
  const printed = new Set<string>()
  const onWarning = ({ message }: Api.Warning) => {
    if (!printed.has(message)) stderr(`warning: ${escapeControls(message)}\n`)
    printed.add(message)
  }
  return { onWarning }
}

function profileFor(flags: ClientFlags, { environment, stderr }: ProcessIo): Profile | null {
  const profileName = flags.profile ?? environment.IPAM_PROFILE ?? null
  // Flags name both server and token, so the profile is not needed.
  const hasToken = (flags.token ?? flags.tokenFile) !== undefined
  if (profileName === null && flags.server !== undefined && hasToken) return null
  return pickProfile(readProfiles(environment, stderr), profileName)
}

/**
 * Flags override environment variables, which override the profile. A profile's token is only sent to its own servers.
 */
function connectionOf(flags: ClientFlags, environment: Environment, profile: Profile | null) {
  // A profile named by --profile overrides environment variables, too.
  const { IPAM_SERVER, IPAM_API_TOKEN, IPAM_API_TOKEN_FILE, IPAM_CA } =
    flags.profile === undefined ? environment : {}
  const explicitServers = flags.server ?? splitServers(IPAM_SERVER ?? '')
  const servers = explicitServers.length > 0 ? explicitServers.map(withScheme) : profile?.servers
  const matchingProfile = servers !== undefined && coversServers(profile, servers) ? profile : null
  if (flags.token !== undefined && flags.tokenFile !== undefined)
    throw new UsageError('give --token or --token-file, not both')
  const hasToken = flags.token !== undefined || Boolean(IPAM_API_TOKEN)
  return {
    tokenFile: flags.tokenFile ?? (hasToken ? null : IPAM_API_TOKEN_FILE || null),
    servers: servers ?? [DEFAULT_SERVER],
    token: flags.token ?? (IPAM_API_TOKEN || (matchingProfile?.token ?? null)),
    ca: absolute(flags.ca ?? (IPAM_CA || (matchingProfile?.ca ?? null))),
  }
}

/** The path may be saved in a profile, so it must work from any directory. */
function absolute(path: string | null): string | null {
  return path === null ? null : resolve(path)
}

function coversServers(profile: Profile | null, servers: readonly string[]): boolean {
  return profile !== null && servers.every(server => profile.servers.includes(server))
}

/** @throws UsageError */
export function readCa(file: string | null): string | null {
  if (file === null) return null
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new UsageError(`the certificates cannot be read: ${(error as Error).message}`)
  }
}

function splitServers(text: string): string[] {
  return text.split(/[\s,]+/).filter(Boolean)
}

function withScheme(server: string): string {
  return /^https?:\/\//.test(server) ? server : `http://${server}`
}
