// ipam seen: what scans have found in a network, and what to do about it.
import { Command, Option } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { type ConfirmOptions, checkOf, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { resolveAddress } from '../../host-names.js'
import { readNetwork, resolveNetworkId, type Scope } from '../../names.js'
import { type Column, formatCell, show, showList } from '../../output/output.js'
import { Spool } from '../../output/spool.js'
import { withNetworkArgument } from '../networks/network-argument.js'

const path = '/api/v1/networks/{id}/sightings'
const PAGE_ROWS = 1000
const SEARCH_ROWS = 100

const columns: readonly Column<Api.Sighting>[] = [
  { title: 'IP', value: row => row.ip },
  { title: 'VERDICT', value: row => row.verdict.replace('_', '-') },
  { title: 'MAC', value: row => row.mac_address },
  { title: 'HOSTNAME', value: row => row.hostname, text: true },
  { title: 'SEEN', value: row => row.seen_at, optional: true },
  { title: 'EXPECTED MAC', value: row => row.expected_mac_address, optional: true },
  { title: 'SOURCE', value: row => row.source, wide: true },
  { title: 'FIRST SEEN', value: row => row.first_seen_at, wide: true },
  { title: 'SILENT SINCE', value: row => row.silent_since, wide: true },
  { title: 'ID', value: row => row.allocation_id ?? row.reservation_id, wide: true },
]

const actions = {
  adopt: { does: 'allocate the address of an unknown device, with its MAC', done: 'Adopted' },
  ignore: { does: 'reserve the address of an unknown device permanently', done: 'Reserved' },
  accept: {
    does: 'update an allocation with the MAC that the scan found',
    done: 'Saved the MAC of',
  },
  release: { does: 'release an allocation that is silent', done: 'Released' },
} as const

export function seenCommand(io: ProcessIo): Command {
  const group = new Command('seen').addCommand(listCommand(io), { isDefault: true })
  for (const name of Object.keys(actions) as (keyof typeof actions)[])
    group.addCommand(actionCommand(io, name))
  return group.addCommand(forgetCommand(io))
}

function listCommand(io: ProcessIo): Command {
  const verdicts = ['unknown', 'silent', 'other-mac', 'seen']
  const command = withNetworkArgument(withListOptions(new Command('list')))
    .description('list a network\'s discovered devices and silent addresses; "list" may be omitted')
    .addOption(
      new Option('--verdict <verdict>', 'only addresses with this verdict').choices(verdicts),
    )
  return command.action(async (name: string, options: Scope & { verdict?: string }) => {
    const { client, output } = contextOf(command, io)
    const params = { id: await resolveNetworkId(client, name, options.vrf) }
    const verdict = options.verdict?.replace('-', '_') as Api.Sighting['verdict'] | undefined
    const read = (after?: string) =>
      client.call({ method: 'GET', path, params, query: { verdict, after, limit: PAGE_ROWS } })
    let page = await read()
    const rows = new Spool<Api.Sighting>().add(page.sightings)
    while (page.next !== null) {
      page = await read(page.next)
      rows.add(page.sightings)
    }
    const { last_scan_at } = page
    const emptyText = `Nothing found. ${last_scan_at === null ? 'No scan has covered this network; see ipam scan.' : `The last scan was at ${last_scan_at}.`}`
    const answer = { sightings: rows, last_scan_at }
    await showList(output, { answer, rows, rowsField: 'sightings', columns, emptyText })
  })
}

function actionCommand(io: ProcessIo, action: keyof typeof actions): Command {
  const command = withClientOptions(new Command(action))
    .description(actions[action].does)
    .argument('<ip>', 'such as 10.0.0.7, or a host name')
    .option('--vrf <name>', 'VRF to look up the address in')
  if (action === 'adopt') command.option('--hostname <name>', 'the name of the device')
  return command.action(
    async (host: string, { hostname, ...scope }: Scope & { hostname?: string }) => {
      const { client, output } = contextOf(command, io)
      const { ip, vrf } = await resolveAddress(client, host, {
        vrf: scope.vrf,
        state: 'used,reserved',
      })
      const params = { id: await networkIdAt(client, ip, vrf ?? 'default'), ip }
      const body = hostname === undefined ? {} : { body: { hostname } }
      const { answer } = await client.callWithHeaders<Api.Allocation | Api.Reservation>({
        method: 'POST',
        path: `${path}/{ip}/${action}`,
        params,
        ...body,
      })
      const mac = answer.mac_address ? ` (${formatCell(answer.mac_address)})` : ''
      await show(output, answer, () => `${actions[action].done} ${answer.ip}${mac}.`)
    },
  )
}

/** A search gives the address itself first, once for each VRF that has it. */
async function networkIdAt(client: Client, ip: string, vrf: string): Promise<string> {
  const query = { q: ip, kinds: 'address', limit: SEARCH_ROWS }
  const found = await client.call({ method: 'GET', path: '/api/v1/search', query })
  const id = found.find(row => row.vrf === vrf && row.cidr !== null)?.network_id
  if (id) return id
  throw new RefusedError(404, `${ip} is in no network of VRF ${vrf}; see ipam network list`)
}

function forgetCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(
    withConfirmOptions(withClientOptions(new Command('forget'))),
  ).description("delete a network's scan results, and free the addresses of its unknown devices")
  return command.action(async (name: string, options: Scope & ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const params = { id: await resolveNetworkId(client, name, options.vrf) }
    const { cidr } = await readNetwork(client, params.id)
    const lines = [`This would forget what was seen in ${cidr}, and free what that has reserved.`]
    const preview = async () => ({ answer: { network_id: params.id }, lines })
    const request = { method: 'DELETE', path, params } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { forgotten: params.id }, () => `Forgot what was seen in ${cidr}.`)
  })
}
