// ipam who: who has an address, or had it at a given time.
import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { type Context, contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { resolveAddress, TwoAddressesError } from '../../host-names.js'
import { hostNetworkFields, showsHostNetwork } from '../../host-network.js'
import { named } from '../../named-argument.js'
import { readNetworkAround } from '../../network-around.js'
import { readNetworks } from '../../output/network-columns.js'
import { formatCell, formatFields, isHumanReadable, show } from '../../output/output.js'
import { localTime, time } from '../../output/times.js'
import { namesNetwork } from '../../parse.js'
import { readHostLines } from '../dhcp/dhcp-host.js'
import { showNetwork } from '../networks/network-show.js'
import { fieldsText } from '../networks/network-text.js'

export function whoCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('who'))
    .addArgument(
      named(
        '<ip>',
        'addresses',
        'an address such as 10.1.2.3, a host name to look up its current addresses, or the CIDR of a network',
      ),
    )
    .option(
      '--at <time>',
      "point in time, such as '2026-12-01 15:00' (local unless you add a time zone)",
      time,
    )
    .option('--vrf <name>', 'only in this VRF (default: all)')
  return command.action(async (host: string, { at, vrf }: { at?: Date; vrf?: string }) => {
    // A host may be called net-1, so only a CIDR counts as a network.
    if (host.includes('/') && namesNetwork(host)) {
      if (at !== undefined) throw new UsageError(`--at needs an address, and ${host} is a network`)
      return showNetwork(contextOf(command, io), host, vrf)
    }
    const { client, output } = contextOf(command, io)
    const found: Found[] = []
    for (const address of await addressesNamed(client, host, vrf))
      found.push(await lookUp({ client, output }, address, at))
    const answers = found.flatMap(({ answers }) => answers)
    const text = found.flatMap(({ parts }) => parts).join('\n\n')
    await show(output, answers.length === 1 ? answers[0] : answers, () => text)
  })
}

type Address = Awaited<ReturnType<typeof resolveAddress>>
/** `answers` has one for each VRF with a holder, or else one without. `parts` are for people. */
type Found = { readonly answers: readonly Api.AddressTenure[]; readonly parts: readonly string[] }

/** Two for a host with an address of each family. @throws RefusedError */
async function addressesNamed(client: Client, text: string, vrf?: string): Promise<Address[]> {
  const filter = { vrf, state: 'used,reserved' } as const
  try {
    return [await resolveAddress(client, text, filter)]
  } catch (error) {
    if (!(error instanceof TwoAddressesError)) throw error
    return Promise.all(error.ids.map(id => resolveAddress(client, id, filter)))
  }
}

async function lookUp(
  { client, output }: Pick<Context, 'client' | 'output'>,
  { ip, vrf }: Address,
  at: Date | undefined,
): Promise<Found> {
  // Without a fraction, the server takes the whole second.
  const when = at?.toISOString().replace('.000', '') ?? 'now'
  const answer = await readTenure(client, { ip, at: when, vrf })
  const answers = [answer]
  if (vrf === undefined)
    for (const { name } of await client.fetchAllPages('/api/v1/vrfs'))
      if (name !== answer.vrf) answers.push(await readTenure(client, { ip, at: when, vrf: name }))
  const held = answers.filter(({ holder, vrf }) => holder?.vrf === vrf)
  const elsewhere = answers.length > 1 ? ' or any other' : ''
  const parts: string[] = []
  for (const one of answers) {
    // Records, namesakes and network settings are those of today.
    const related =
      at === undefined && isHumanReadable(output) ? await readRelationLines(client, one) : {}
    const isOnly = held.length === 0 && one === answer
    const isShown = isOnly || held.includes(one) || Object.values(related).some(Boolean)
    if (!isShown) continue
    const network =
      at === undefined && showsHostNetwork(output) ? await readNetworkLines(client, one) : {}
    const shown = isHumanReadable(output) ? await withInsideAddress(client, one) : one
    parts.push(
      describe(shown, isOnly && one.holder === null ? elsewhere : '', { ...network, ...related }),
    )
  }
  return { answers: held.length > 0 ? held : [answer], parts }
}

async function readTenure(
  client: Client,
  {
    ip,
    ...question
  }: { readonly ip: string; readonly at: string; readonly vrf: string | undefined },
): Promise<Api.AddressTenure> {
  const path = '/api/v1/addresses/{ip}/history'
  const answer = await client.call({ method: 'GET', path, params: { ip }, query: question })
  if ('state' in answer) return answer
  throw new Error('The server answered a question about one time with a list of changes.')
}

type Lines = Readonly<Record<string, string>>

async function readNetworkLines(
  client: Client,
  { ip, vrf, holder }: Api.AddressTenure,
): Promise<Lines> {
  try {
    const id = holder?.network_id ?? (await readNetworkAround(client, vrf, ip))?.id
    return id === undefined
      ? {}
      : hostNetworkFields((await readNetworks(client, new Set([id]))).get(id))
  } catch (error) {
    // A deleted VRF has only its history.
    if (error instanceof RefusedError && error.status === 404) return {}
    throw error
  }
}

async function readRelationLines(
  client: Client,
  { ip, vrf, state, holder }: Api.AddressTenure,
): Promise<Lines> {
  const path = '/api/v1/addresses/{ip}/related'
  try {
    const {
      records,
      addresses,
      truncated,
      dhcp_settings: settings,
    } = await client.call({
      method: 'GET',
      path,
      params: { ip },
      query: { vrf },
    })
    const others = (same: 'same_name' | 'same_mac'): string =>
      addresses
        .filter(other => other[same])
        .map(other => (other.vrf === vrf ? other.ip : `${other.ip} (VRF ${other.vrf})`))
        .join(', ')
    const isStatic = state === 'allocation' && holder !== null && !holder.dhcp
    return {
      ...(holder !== null && (await readSourceLines(client, state, holder.resource))),
      ...(isStatic && (await readHostLines(client, holder.resource))),
      records: records.map(({ name, type }) => `${name} (${type})`).join(', '),
      ...settingLines(settings),
      'same name': others('same_name'),
      'same mac': others('same_mac'),
      note: truncated ? 'only the first records, settings and addresses are shown' : '',
    }
  } catch (error) {
    // A deleted VRF has only its history.
    if (error instanceof RefusedError && error.status === 404) return {}
    throw error
  }
}

/** The history does not name an entry's source, so the entry itself is read. */
async function readSourceLines(client: Client, state: string, id: string): Promise<Lines> {
  if (state !== 'allocation' && state !== 'reservation') return {}
  const path = `/api/v1/${state}s/{id}` as const
  const { answer } = await client.callWithHeaders<Api.Allocation | Api.Reservation>({
    method: 'GET',
    path,
    params: { id },
  })
  const { source = '', missing_since: since } = answer
  return { source, 'missing since': since === undefined ? '' : localTime(since) }
}

/** A NAT link stores the id of the inside allocation, and keeps it after that has ended. */
async function withInsideAddress(
  client: Client,
  tenure: Api.AddressTenure,
): Promise<Api.AddressTenure> {
  const { holder } = tenure
  const { nat_inside: id, ...others } = holder?.custom_fields ?? {}
  if (holder === null || typeof id !== 'number') return tenure
  const withFields = (custom_fields: Holder['custom_fields']): Api.AddressTenure => ({
    ...tenure,
    holder: { ...holder, custom_fields },
  })
  const inside = await readAllocation(client, `alloc-${id}`)
  const hasEnded = inside?.released_at && Date.parse(inside.released_at) <= Date.parse(tenure.at)
  if (inside === null || hasEnded) return withFields(others)
  const { ip, network_id: networkId } = inside
  const vrf = (await readNetworks(client, new Set([networkId]))).get(networkId)?.vrf ?? holder.vrf
  return withFields({ ...others, nat_inside: vrf === holder.vrf ? ip : `${ip}@${vrf}` })
}

/** @returns null if it is no longer stored, or the caller may not see it */
async function readAllocation(client: Client, id: string): Promise<Api.Allocation | null> {
  try {
    return await client.call({ method: 'GET', path: '/api/v1/allocations/{id}', params: { id } })
  } catch (error) {
    if (error instanceof RefusedError && [403, 404].includes(error.status)) return null
    throw error
  }
}

/** One line for each role, such as `dns server for: DHCP scope 10.1.10.0/24`. */
function settingLines(settings: readonly Api.DhcpReference[]): Lines {
  const lines: Record<string, string> = {}
  for (const { role, scope, rule, host } of settings) {
    const label = `${role.replace('-', ' ')} for`
    const owner = host === null ? `DHCP scope ${scope}` : `DHCP host ${host}`
    const place = rule === null ? owner : `${owner} (rule ${rule})`
    lines[label] = label in lines ? `${lines[label]}, ${place}` : place
  }
  return lines
}

/** @param owner `import ID` */
type Holder = NonNullable<Api.AddressTenure['holder']>

function keptHints(ip: string, { owner, former_gateway }: Holder): Lines {
  return {
    'to use it': `ipam allocate --ip ${ip}`,
    ...(former_gateway
      ? { 'to free it': `ipam reservation cancel ${ip}` }
      : { 'to free all': `ipam import --free ${owner?.split(' ')[1]}` }),
  }
}

function describe(tenure: Api.AddressTenure, otherVrfs: string, related: Lines): string {
  const { ip, state, holder, since, until, history_starts_at: start } = tenure
  const subject = `${ip} in VRF ${formatCell(holder?.vrf ?? tenure.vrf)}${otherVrfs} at ${localTime(tenure.at)}`
  const startText = start === null ? '' : ` at ${localTime(start)}`
  if (state === 'unknown')
    return `${ip} at ${localTime(tenure.at)}: cannot know, as the history starts${startText}.`
  const period = { since: since && localTime(since), until: until && localTime(until) }
  const isPart = holder !== null && holder.addresses !== ip
  const details = holder && {
    [state === 'gateway' ? 'network' : 'part of']: isPart ? holder.addresses : null,
    hostname: holder.hostname,
    mac: holder.mac_address,
    owner: holder.owner,
    description: holder.description,
    tags: holder.tags.join(','),
    ...(holder.kept && until === null && keptHints(ip, holder)),
    fields: fieldsText(holder.custom_fields),
    [state === 'hold' ? 'held until' : 'expires']:
      holder.expires_at && localTime(holder.expires_at),
  }
  const verdict = {
    allocation: `${holder?.dhcp ? 'leased by DHCP' : 'allocated'} as ${holder?.resource}`,
    hold: `on hold after ${holder?.resource} ended`,
    reservation: holder?.kept
      ? `${holder.former_gateway ? 'former gateway' : 'import reservation'} (${holder.resource})`
      : `reserved${holder?.discovered ? ' for an unknown device' : ''} as ${holder?.resource}`,
    gateway: 'the gateway',
    nobody: 'nobody',
  }[state]
  const known = Object.entries({ ...details, ...period, ...related }).filter(([, value]) => value)
  const lines = known.length === 0 ? [] : [formatFields(Object.fromEntries(known))]
  return [`${subject}: ${verdict}.`, ...lines].join('\n')
}
