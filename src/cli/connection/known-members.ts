// Learns the members of a profile's cluster, so that commands go on when the node of the sign-in is dead.
import { isDeepStrictEqual } from 'node:util'
import { type Api, Client, type ClientOptions } from '../../client/index.js'
import type { Environment } from '../context.js'
import { isAmong } from './connection.js'
import { type Profile, readProfiles, writeProfiles } from './profiles.js'

export type KnownMembers = Pick<Profile, 'members' | 'cluster_uuid'>

const TIMEOUT_MS = 1_000
const LOOPBACK = /^(localhost|127\.[\d.]+|\[?::1\]?)$/

/**
 * @param server one that has just answered
 * @returns null if nothing was learned: the server refuses, is too slow, or is of another cluster
 */
export async function learnMembers(
  server: string,
  profile: Pick<Profile, 'servers' | 'members' | 'cluster_uuid'>,
  options: Pick<ClientOptions, 'token' | 'ca'>,
): Promise<KnownMembers | null> {
  const client = new Client({ ...options, servers: [server], timeoutMs: TIMEOUT_MS })
  const answer = await client
    .call({ method: 'GET', path: '/api/v1/cluster/servers' })
    .catch(() => null)
  if (!Array.isArray(answer?.servers)) return null
  const { cluster_uuid, node_id, servers } = answer
  // A restore gives a cluster a new id. Only a server that the user named may introduce one.
  const isSame = cluster_uuid === profile.cluster_uuid
  if (!isSame && profile.cluster_uuid !== undefined && !isAmong(server, profile.servers))
    return null
  const own = servers.find(member => member.node_id === node_id)
  const isKnown = isSame && isAmong(server, profile.members ?? [])
  if (!isKnown && !(own !== undefined && (await isDirect(server, own.url)))) return {}
  const others = servers.filter(member => member !== own && isUsable(member, server))
  // The one that answered is asked first next time, unless it is a member no more.
  const first = own === undefined ? [] : [server]
  const ownUrl = own !== undefined && isUsable(own, server) ? [own.url] : []
  return {
    cluster_uuid,
    members: [...new Set([...first, ...others.map(({ url }) => url), ...ownUrl])],
  }
}

/** Saves what has changed. A profile that cannot be written works as it is, so this never throws. */
export async function renewMembers(
  server: string,
  profile: Profile,
  { environment, ca }: { readonly environment: Environment; readonly ca: string | null },
): Promise<void> {
  const known = await learnMembers(server, profile, { token: profile.token, ca })
  if (known?.members === undefined || isDeepStrictEqual({ ...profile, ...known }, profile)) return
  try {
    // Read again, as another command may have signed in or out meanwhile.
    const { current, profiles } = readProfiles(environment, () => {})
    const renewed = Object.entries(profiles).map(([name, one]) => [
      name,
      isDeepStrictEqual(one, profile) ? { ...one, ...known } : one,
    ])
    writeProfiles(environment, { current, profiles: Object.fromEntries(renewed) })
  } catch {
    // As in a container whose home is read-only.
  }
}

/** The token never goes from TLS to plain text, nor to this machine because another one said "localhost". */
function isUsable({ url }: Api.ClusterServers['servers'][number], server: string): boolean {
  if (!URL.canParse(url)) return false
  const [member, asked] = [new URL(url), new URL(server)]
  const isMisleading = LOOPBACK.test(member.hostname) && !LOOPBACK.test(asked.hostname)
  return member.protocol === asked.protocol && !isMisleading
}

/** Whether `server` is the node itself, under any name, and not a balancer, proxy or tunnel before it. */
async function isDirect(server: string, ownUrl: string): Promise<boolean> {
  if (!URL.canParse(ownUrl)) return false
  const [asked, own] = [new URL(server), new URL(ownUrl)]
  if (asked.protocol !== own.protocol || asked.port !== own.port || asked.pathname !== '/')
    return false
  if (asked.hostname === own.hostname) return true
  const [ofAsked, ofOwn] = await Promise.all([addressesOf(asked), addressesOf(own)])
  if (ofAsked.some(address => ofOwn.includes(address))) return true
  if (!LOOPBACK.test(asked.hostname)) return false
  const { networkInterfaces } = await import('node:os')
  return Object.values(networkInterfaces()).some(list =>
    list?.some(({ address }) => ofOwn.includes(address)),
  )
}

/** Empty for a name that is unknown here. */
async function addressesOf({ hostname }: URL): Promise<string[]> {
  const { lookup } = await import('node:dns/promises')
  const found = await lookup(hostname.replace(/^\[|\]$/g, ''), { all: true }).catch(() => [])
  return found.map(({ address }) => address)
}
