// ipam vlan: the VLANs of all pools, by number or name. Their pools are made with ipam number.
import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import { type ConfirmOptions, checkOf, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, formatFields, isHumanReadable, show, showList } from '../../output/output.js'
import { textOrNull, wholeNumber } from '../../parse.js'
import { type HolderOptions, take, withHolderOption } from '../addresses/holder.js'
import { requireChange } from '../details.js'
import { findVlan } from '../networks/network-fields.js'
import { readVlans, readVlansOfPool } from './vlan-lookup.js'

type Vlan = Api.NumberClaim
type ListedVlan = Pick<Vlan, 'value'> & Partial<Vlan>
type FieldOptions = {
  readonly name?: string
  readonly description?: string
  readonly owner?: string
}
type PoolOption = { readonly pool?: string }

const VLAN_HELP = 'number or name of the VLAN; use POOL/NUMBER if that is ambiguous'

const columns: readonly Column<ListedVlan>[] = [
  { title: 'VLAN', value: vlan => vlan.value },
  { title: 'NAME', value: vlan => vlan.name, text: true },
  { title: 'POOL', value: vlan => vlan.pool_name, text: true },
  { title: 'NETWORKS', value: networksText, text: true },
  { title: 'OWNER', value: vlan => vlan.allocated_to, text: true, wide: true },
  { title: 'DESCRIPTION', value: vlan => vlan.description, text: true },
]

export function vlanCommand(io: ProcessIo): Command {
  const group = new Command('vlan')
  for (const make of [addCommand, listCommand, showCommand, editCommand, deleteCommand])
    group.addCommand(make(io))
  return group
}

function addCommand(io: ProcessIo): Command {
  const command = withHolderOption(withFieldOptions(new Command('add')))
    .description('allocate a VLAN from a pool')
    .argument('[number]', 'VLAN number (default: the lowest free number)', wholeNumber)
    .option('--pool <name>', 'pool to allocate from; required if several pools match')
  return command.action(
    async (number: number | undefined, options: FieldOptions & PoolOption & HolderOptions) => {
      const { client, output } = contextOf(command, io)
      const pool =
        options.pool === undefined
          ? await onlyPoolFor(client, number)
          : await requireVlanPool(client, options.pool)
      const path = `/api/v1/number-pools/${encodeURIComponent(pool)}/allocate`
      const body = { value: number?.toString(), ...fieldsOf(options), holder: options.holder }
      await show(
        output,
        await take<Vlan>(client, { path, body }, io),
        vlan => `${titleOf(vlan)} added.`,
      )
    },
  )
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .description('list the VLANs with their networks')
    .option('--pool <name>', 'only the VLANs of this pool')
  return command.action(async ({ pool }: PoolOption) => {
    const { client, output } = contextOf(command, io)
    if (pool !== undefined) await requireVlanPool(client, pool)
    const vlans = await (pool === undefined ? readVlans(client) : readVlansOfPool(client, pool))
    // Programs expect every row to have an id and a pool, so only a terminal gets the bare numbers.
    const isTerminalTable = isHumanReadable(output) && output.columns !== null
    const bare = isTerminalTable && pool === undefined ? await readBareNumbers(client) : []
    const rows = [...vlans, ...bare]
      .filter(vlan => pool === undefined || vlan.pool_name === pool)
      .sort((a, b) => Number(a.value) - Number(b.value))
    await showList(output, { answer: rows, rows, columns, emptyText: 'No VLANs found.' })
    // The caller's grants may hide every pool, which the note for an empty table explains.
    if (vlans.length === 0 && bare.length > 0) await output.onEmptyTable?.()
  })
}

/** VLAN numbers that are set on networks without coming from a pool. */
async function readBareNumbers(client: Client): Promise<ListedVlan[]> {
  const answer = await client.call({ method: 'GET', path: '/api/v1/vlans', query: { bare: true } })
  return answer.bare_numbers.map(number => ({ ...number, name: '(number only)' }))
}

function showCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('show'))
    .description('show one VLAN')
    .addArgument(named('<vlan>', 'vlans', VLAN_HELP))
  return command.action(async (text: string) => {
    const { client, output } = contextOf(command, io)
    await show(output, await findVlan(client, text), vlan =>
      formatFields({ ...vlan, networks: networksText(vlan) }),
    )
  })
}

function editCommand(io: ProcessIo): Command {
  const command = withFieldOptions(new Command('edit'))
    .description("change a VLAN; '' removes a value")
    .addArgument(named('<vlan>', 'vlans', VLAN_HELP))
  return command.action(async (text: string, options: FieldOptions) => {
    const { client, output } = contextOf(command, io)
    const fields = requireChange(fieldsOf(options))
    const { pool_name: name, value, revision } = await findVlan(client, text)
    const path = '/api/v1/number-pools/{name}/update'
    const body = { value, revision, ...fields }
    const vlan = await client.call({ method: 'POST', path, params: { name }, body })
    await show(output, vlan, () => `${titleOf(vlan)} changed.`)
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('delete')))
    .description('release a VLAN to its pool; its networks keep the VLAN number')
    .addArgument(named('<vlan>', 'vlans', VLAN_HELP))
  return command.action(async (text: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const vlan = await findVlan(client, text)
    const { pool_name: name, value, revision, networks } = vlan
    const answer = { deleted: `${name}/${value}` }
    const lines = [
      `This would delete ${titleOf(vlan)}.`,
      ...(networks ? [`These networks keep only its number: ${networksText(vlan)}.`] : []),
    ]
    const path = '/api/v1/number-pools/{name}/release'
    const request = { method: 'POST', path, params: { name }, body: { value, revision } } as const
    if (
      !(await mayGoOn(
        { io, output },
        options,
        async () => ({ answer, lines }),
        checkOf(client, request),
      ))
    )
      return
    await client.call(request)
    await show(output, answer, () => `${titleOf(vlan)} deleted.`)
  })
}

function withFieldOptions(command: Command): Command {
  return withClientOptions(command)
    .option('--name <text>')
    .option('-d, --description <text>')
    .option('--owner <whom>', 'owner, such as a person or a team')
}

function fieldsOf(options: FieldOptions) {
  return {
    name: textOrNull(options.name),
    description: textOrNull(options.description),
    allocated_to: textOrNull(options.owner),
  }
}

/** @throws RefusedError, UsageError */
async function requireVlanPool(client: Client, name: string): Promise<string> {
  const { kind } = await client.call({
    method: 'GET',
    path: '/api/v1/number-pools/{name}',
    params: { name },
  })
  if (kind !== 'vlan') throw new UsageError(`the pool ${name} is of the type ${kind}, not vlan`)
  return name
}

/** @throws RefusedError, UsageError */
async function onlyPoolFor(client: Client, number: number | undefined): Promise<string> {
  const names = (await client.fetchAllPages('/api/v1/number-pools', { kind: 'vlan' }))
    .filter(
      pool => number === undefined || (pool.range_start <= number && number <= pool.range_end),
    )
    .map(({ name }) => name)
  if (names.length > 1)
    throw new UsageError(`several pools could give it: ${names.join(', ')}; choose one with --pool`)
  if (names[0] !== undefined) return names[0]
  const wanted = number === undefined ? 'VLAN ids' : `the VLAN id ${number}`
  throw new RefusedError(
    404,
    `no pool has ${wanted}; make one with ipam number create NAME vlan FIRST LAST`,
  )
}

function titleOf({ pool_name: pool, value, name }: Vlan): string {
  return escapeControls(`VLAN ${pool}/${value}${name === null ? '' : ` (${name})`}`)
}

function networksText({ networks }: ListedVlan): string | null {
  return (
    networks?.map(({ cidr, vrf }) => (vrf === 'default' ? cidr : `${cidr} (${vrf})`)).join(', ') ??
    null
  )
}
