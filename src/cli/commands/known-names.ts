// ipam __names KIND: prints existing names, one per line. Used only by the completion scripts.
import { Argument, Command } from 'commander'
import type { Client } from '../../client/index.js'
import { readProfiles } from '../connection/profiles.js'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { type NameKind, nameKinds } from '../named-argument.js'
import { listTokens } from './access/tokens-api.js'
import { readVlans } from './pools/vlan-lookup.js'

/** More candidates than this are useless for tab completion. */
const LIMIT = 1000

type Row = { readonly [field: string]: unknown }
type NameSource = {
  readonly path: string
  /** The fields of a row whose values are printed as names. */
  readonly fields: readonly string[]
  /** The response field that holds the rows; absent if the response is a bare array. */
  readonly rowsField?: string
  readonly paged?: boolean
}

const nameSources: { readonly [Kind in NameKind]?: NameSource } = {
  networks: { path: '/api/v1/networks', fields: ['id', 'cidr'], paged: true },
  allocations: { path: '/api/v1/allocations', fields: ['id', 'ip', 'hostname'], paged: true },
  addresses: { path: '/api/v1/allocations', fields: ['ip', 'hostname'], paged: true },
  reservations: { path: '/api/v1/reservations', fields: ['id'], paged: true },
  ranges: { path: '/api/v1/ranges', fields: ['id', 'name'], paged: true },
  webhooks: { path: '/api/v1/webhooks', fields: ['id'] },
  sources: { path: '/api/v1/sources', fields: ['name'], paged: true },
  sites: { path: '/api/v1/sites', fields: ['slug'] },
  vrfs: { path: '/api/v1/vrfs', fields: ['name'] },
  zones: { path: '/api/v1/zones', fields: ['name'], rowsField: 'zones' },
  pool: { path: '/api/v1/ip-pools', fields: ['name'] },
  rtrd: { path: '/api/v1/rtrd-pools', fields: ['name'] },
  number: { path: '/api/v1/number-pools', fields: ['name'] },
  users: { path: '/api/users', fields: ['username'], rowsField: 'data' },
  teams: { path: '/api/v1/teams', fields: ['name'], paged: true },
  grants: { path: '/api/v1/grants', fields: ['id'], paged: true },
  nodes: { path: '/api/v1/cluster/status', fields: ['node_id'], rowsField: 'members' },
}

export function namesCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('__names')).addArgument(
    new Argument('<kind>').choices(nameKinds),
  )
  return command.action(async (kind: NameKind) => {
    const { environment, stderr, stdout } = io
    const names =
      kind === 'profiles'
        ? Object.keys(readProfiles(environment, stderr).profiles)
        : await namesOf(contextOf(command, io).client, kind)
    stdout(names.map(name => `${name}\n`).join(''))
  })
}

async function namesOf(client: Client, kind: NameKind): Promise<string[]> {
  if (kind === 'tokens') return (await listTokens(client)).map(token => token.token_id)
  const source = nameSources[kind]
  if (source === undefined)
    return (await readVlans(client)).map(vlan => `${vlan.pool_name}/${vlan.value}`)
  const { path, fields, rowsField, paged } = source
  const query = paged ? { limit: LIMIT } : {}
  const { answer } = await client.callWithHeaders<Row | Row[]>({ method: 'GET', path, query })
  const rows = (rowsField === undefined ? answer : (answer as Row)[rowsField]) as readonly Row[]
  return fields.flatMap(field => rows.flatMap(row => row[field]?.toString() ?? []))
}
