// Decides whom a command asks, with which token and CA: from flags, variables, the profile and this machine's node.
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Environment } from '../context.js'
import { UsageError } from '../errors.js'
import type { LocalNode } from './local-node.js'
import type { Profile } from './profiles.js'
import { loadSystemCertificates } from './system-certificates.js'

export type ConnectionFlags = {
  readonly server?: string[]
  readonly token?: string
  readonly tokenFile?: string
  readonly profile?: string
  readonly ca?: string
}

export type Connection = {
  /** As they were named, now or at `ipam login`. */
  readonly servers: readonly string[]
  /** Those and their fellow members, in the order in which they are tried. */
  readonly candidates: readonly string[]
  readonly token: string | null
  readonly tokenFile: string | null
  readonly ca: string | null
  /** The CA of --ca or IPAM_CA, unlike one that was saved or found. */
  readonly namedCa: string | null
  /** Whether the servers belong to the profile's cluster. */
  readonly isOfProfile: boolean
  /** Whether --server or IPAM_SERVER chose them. */
  readonly isNamed: boolean
}

export type Surroundings = {
  readonly environment: Environment
  readonly profile: Profile | null
  readonly localNode: LocalNode | null
}

export const DEFAULT_SERVER = 'http://127.0.0.1:8080'

/**
 * Flags override environment variables, which override the profile, which overrides this machine's node. A profile's
 * token is only sent to its own servers and their fellow members.
 * @throws UsageError
 */
export function connectionOf(
  flags: ConnectionFlags,
  { environment, profile, localNode }: Surroundings,
): Connection {
  // A profile named by --profile overrides environment variables, too.
  const { IPAM_SERVER, IPAM_API_TOKEN, IPAM_API_TOKEN_FILE, IPAM_CA } =
    flags.profile === undefined ? environment : {}
  if (flags.token !== undefined && flags.tokenFile !== undefined)
    throw new UsageError('give --token or --token-file, not both')
  if (flags.token?.trim() === '')
    throw new UsageError('--token is empty; give a token, or leave the option out')
  const named = (flags.server ?? splitServers(IPAM_SERVER ?? '')).map(withScheme)
  const usual = usualServers(profile, localNode)
  const isNamed = named.length > 0
  const { servers, candidates } = isNamed ? { servers: named, candidates: named } : usual
  const isOfProfile = profile !== null && servers.every(url => isAmong(url, usual.candidates))
  const saved = isOfProfile ? profile : null
  const isLocal = localNode !== null && servers.every(url => isOfCluster(url, localNode))
  const hasToken = flags.token !== undefined || Boolean(IPAM_API_TOKEN)
  // The path may be saved in a profile, so it must work from any directory.
  const typedCa = flags.ca ?? (IPAM_CA || null)
  const namedCa = typedCa === null ? null : resolve(typedCa)
  return {
    servers,
    candidates,
    tokenFile: flags.tokenFile ?? (hasToken ? null : IPAM_API_TOKEN_FILE || null),
    token: flags.token ?? (IPAM_API_TOKEN || (saved?.token ?? null)),
    ca: namedCa ?? saved?.ca ?? (isLocal ? localNode.ca : null),
    namedCa,
    isOfProfile,
    isNamed,
  }
}

/** Whom a command asks if no server is named. */
function usualServers(
  profile: Profile | null,
  localNode: LocalNode | null,
): Pick<Connection, 'servers' | 'candidates'> {
  if (localNode !== null && (profile?.servers ?? []).every(url => isPlainLoopback(url, localNode)))
    // Also for a profile from before `ipam cluster init`: the node has kept its tokens, but now speaks TLS.
    return { servers: [localNode.url], candidates: clusterOf(profile, localNode, []) }
  if (profile === null) return { servers: [DEFAULT_SERVER], candidates: [DEFAULT_SERVER] }
  const { servers, members = [] } = profile
  const isLocal = localNode !== null && servers.every(url => isOfCluster(url, localNode))
  if (isLocal) return { servers, candidates: clusterOf(profile, localNode, servers) }
  return { servers, candidates: [...new Set([...members, ...servers])] }
}

function clusterOf(profile: Profile | null, node: LocalNode, servers: readonly string[]): string[] {
  const learned = profile?.members?.filter(url => url.startsWith('https:')) ?? []
  return [...new Set([...learned, ...servers, node.url, ...node.members])]
}

function isOfCluster(server: string, node: LocalNode): boolean {
  if (isAmong(server, [node.url, ...node.members])) return true
  return server.startsWith('https:') && isLoopbackOf(server, node)
}

function isPlainLoopback(server: string, node: LocalNode): boolean {
  return server.startsWith('http:') && isLoopbackOf(server, node)
}

function isLoopbackOf(server: string, { url }: LocalNode): boolean {
  const port = /^https?:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(:\d+)\/*$/i.exec(server)?.[1]
  return port !== undefined && url.endsWith(port)
}

/** However they are spelled: with capitals, a slash at the end, or the scheme's own port. */
export function isAmong(server: string, servers: readonly string[]): boolean {
  const plain = (url: string) => (URL.canParse(url) ? new URL(url).href : url).replace(/\/+$/, '')
  return servers.some(other => plain(other) === plain(server))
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

/** What a server outside the cluster, such as NetBox, is verified with: only a named CA replaces the system's. */
export async function caForOthers({
  ca,
  namedCa,
}: Pick<Connection, 'ca' | 'namedCa'>): Promise<string | null> {
  if (ca === null || namedCa !== null) return readCa(namedCa)
  return (await loadSystemCertificates())(readCa(ca) ?? '')
}

/**
 * What the servers are verified with, in PEM; null = the system's CAs. Only root can read this machine's list of members,
 * so any server on the members' port may be one.
 * @throws UsageError
 */
export function trustedCa(
  { ca, servers }: Pick<Connection, 'ca' | 'servers'>,
  node: LocalNode | null,
): string | null {
  if (ca !== null || node?.ca == null) return readCa(ca)
  const port = node.url.slice(node.url.lastIndexOf(':'))
  const mayBeMember = (url: string) =>
    url.startsWith('https:') && url.replace(/\/+$/, '').endsWith(port)
  return servers.every(mayBeMember) ? node.besideSystem(readCa(node.ca) ?? '') : null
}

export function splitServers(text: string): string[] {
  return text.split(/[\s,]+/).filter(Boolean)
}

function withScheme(server: string): string {
  return /^https?:\/\//.test(server) ? server : `http://${server}`
}
