// ipam login, logout, profile: saves a server and its token for later commands.

import { Command, Option } from 'commander'
import type { Client } from '../../../client/index.js'
import { trustedCa } from '../../connection/connection.js'
import { learnMembers } from '../../connection/known-members.js'
import { promptLine } from '../../connection/password.js'
import {
  type Profile,
  type Profiles,
  pickProfile,
  readProfiles,
  writeProfiles,
} from '../../connection/profiles.js'
import {
  contextOf,
  type Environment,
  type ProcessIo,
  withClientOptions,
  withListOptions,
} from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, show, showList } from '../../output/output.js'
import { wholeNumber } from '../../parse.js'
import { awaitBrowserLogin, confirmOwnLogin } from './login-token.js'
import { listTokens, revokeToken, signIn } from './tokens-api.js'

const DEFAULT_NAME = 'default'
const DEFAULT_TOKEN_DAYS = 90

type LoginOptions = { readonly user?: string; readonly days: number; readonly browser?: true }

export function loginCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('login'))
    .argument('[profile]', `name to save the profile under (default: ${DEFAULT_NAME})`)
    .option('-u, --user <name>', 'user to sign in as; prompts if omitted')
    .addOption(
      new Option(
        '--browser',
        'sign in through the web console; required for single sign-on (SSO)',
      ).conflicts(['user', 'token']),
    )
    .option(
      '--days <n>',
      'the new token expires after this many days',
      wholeNumber,
      DEFAULT_TOKEN_DAYS,
    )
  return command.action(async (profile: string | undefined, options: LoginOptions) => {
    const { environment, stderr } = io
    const name = profile ?? environment.IPAM_PROFILE ?? DEFAULT_NAME
    const profiles = readProfiles(environment, stderr)
    const oldProfile = Object.hasOwn(profiles.profiles, name) ? pickProfile(profiles, name) : null
    const { client, output, servers, ca, isOfProfile } = contextOf(command, io, oldProfile)
    const given = command.optsWithGlobals<{ token?: string; tokenFile?: string }>()
    if (given.tokenFile !== undefined)
      throw new UsageError('a token file needs no login: set IPAM_API_TOKEN_FILE')
    const obtainToken = options.browser ? byBrowser : byPassword
    const asked = client.withToken(given.token ?? null)
    const credentials =
      given.token === undefined
        ? await obtainToken(asked, { ...options, oldProfile, io })
        : await verifyToken(asked, given.token)
    // The request to revoke the old token authenticates with that token. If a new cluster now runs at this address, the
    // request then fails, instead of revoking an unrelated token with the same id.
    if (isOfProfile && oldProfile?.token_id != null)
      await revoke(client.withToken(oldProfile.token), oldProfile.token_id)
    const asker = { token: credentials.token, ca: trustedCa({ ca, servers }, io.localNode ?? null) }
    const known = await learnMembers(asked.server, { servers }, asker)
    const newProfile = { servers, ca, ...credentials, ...known }
    const path = writeProfiles(environment, {
      current: name,
      profiles: { ...profiles.profiles, [name]: newProfile },
    })
    await show(output, { profile: name, server: servers, user: credentials.user }, () =>
      [
        `Signed in${credentials.user === null ? '' : ` as ${credentials.user}`} at ${servers.join(', ')}.`,
        `Profile ${name} in ${path} is used from now on.`,
      ].join('\n'),
    )
  })
}

type Credentials = Pick<Profile, 'token' | 'token_id' | 'user'>

type Attempt = LoginOptions & { readonly oldProfile: Profile | null; readonly io: ProcessIo }

/** Creates one token per machine, so that each can be revoked separately. */
async function byPassword(client: Client, options: Attempt): Promise<Credentials> {
  const { oldProfile, io, days } = options
  const user = options.user ?? (await promptLine(io, 'User name', oldProfile?.user ?? 'admin'))
  const signedIn = await signIn(client, user, io)
  return credentialsOf(client, await confirmOwnLogin(signedIn, days))
}

async function byBrowser(client: Client, { days, io }: Attempt): Promise<Credentials> {
  return credentialsOf(client, await awaitBrowserLogin(client, days, io))
}

async function credentialsOf(client: Client, token: string): Promise<Credentials> {
  const own = (await listTokens(client.withToken(token))).findLast(({ hint }) =>
    token.startsWith(hint),
  )
  return { token, token_id: own?.token_id ?? null, user: own?.user ?? null }
}

/** Checks that the server accepts a token passed with --token. */
async function verifyToken(client: Client, token: string): Promise<Credentials> {
  await listTokens(client)
  return { token, token_id: null, user: null }
}

/** Best effort. @returns whether the server confirmed it */
function revoke(client: Client, tokenId: string): Promise<boolean> {
  return revokeToken(client, tokenId).then(
    () => true,
    () => false,
  )
}

export function logoutCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('logout')).addArgument(
    named('[profile]', 'profiles', 'name of the profile (default: the current profile)'),
  )
  return command.action(async (profileName: string | undefined) => {
    const { environment, stderr } = io
    const profiles = readProfiles(environment, stderr)
    const name = profileName ?? environment.IPAM_PROFILE ?? profiles.current
    const profile = pickProfile(profiles, name)
    if (name === null || profile === null) throw new UsageError('nobody is signed in here')
    const { output } = contextOf(command, io, profile)
    // Only the profile's own servers are told, whatever flags and variables name.
    const { client } = contextOf(new Command(), { ...io, environment: {} }, profile)
    const { [name]: _removed, ...others } = profiles.profiles
    const current = profiles.current === name ? null : profiles.current
    writeProfiles(environment, { current, profiles: others })
    const { token_id: id } = profile
    const isRevoked = id !== null && (await revoke(client, id))
    const tokenNote = isRevoked
      ? ', and its token revoked'
      : '. Its token was not revoked: see ipam token list'
    await show(output, { signed_out: name }, () => `Profile ${name} is gone${tokenNote}.`)
  })
}

type ProfileRow = { readonly name: string; readonly current: boolean } & Pick<
  Profile,
  'servers' | 'user'
>

const columns: readonly Column<ProfileRow>[] = [
  { title: 'NAME', value: row => row.name },
  { title: 'CURRENT', value: row => (row.current ? 'yes' : 'no') },
  { title: 'USER', value: row => row.user },
  { title: 'SERVER', value: row => row.servers, text: true },
]

export function profileCommand(io: ProcessIo): Command {
  const { environment, stderr } = io
  const list = withListOptions(new Command('list')).description(
    'list the profiles saved by ipam login',
  )
  list.action(async () => {
    const { output } = contextOf(list, io)
    const rows = rowsOf(readProfiles(environment, stderr))
    await showList(output, { answer: rows, rows, columns, emptyText: 'No profiles: ipam login.' })
  })
  const use = new Command('use')
    .description('switch to another profile')
    .addArgument(named('<profile>', 'profiles'))
    .action((name: string) => switchTo(name, io))
  return new Command('profile').addCommand(list).addCommand(use)
}

function rowsOf({ current, profiles }: Profiles): ProfileRow[] {
  return Object.entries(profiles).map(([name, { servers, user }]) => {
    return { name, current: name === current, user, servers }
  })
}

function switchTo(name: string, io: ProcessIo): void {
  const environment: Environment = io.environment
  const profiles = readProfiles(environment, io.stderr)
  const profile = pickProfile(profiles, name)
  writeProfiles(environment, { ...profiles, current: name })
  io.stdout(`Profile ${name} (${profile?.servers.join(', ')}) is used from now on.\n`)
}
