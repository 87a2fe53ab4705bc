// ipam zone key: the keys with which programs such as certbot and nsupdate change a zone's records.
import { readFileSync } from 'node:fs'
import { Command, Option } from 'commander'
import type { Api } from '../../../client/index.js'
import { type ConfirmOptions, checkOf, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { CommandError, exitCodes, UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, isHumanReadable, show, showList } from '../../output/output.js'
import { commaSeparated } from '../../parse.js'

const PATH = '/api/v1/zones/{name}/keys'
const KEY_STATEMENT = /\bkey\s+"?([^\s"{]+)"?\s*\{[^}]*?\bsecret\s+"([^"]*)"/g

type AddOptions = {
  readonly names: readonly string[]
  readonly types: readonly string[]
  readonly transfer?: true
  readonly secretFile?: string
  readonly existing?: true
}
type DeleteOptions = ConfirmOptions & { readonly allZones?: true }

const columns: readonly Column<Api.ListedZoneKey>[] = [
  { title: 'NAME', value: key => key.name },
  { title: 'NAMES', value: key => key.names, text: true },
  { title: 'TYPES', value: key => key.types, text: true },
  { title: 'TRANSFER', value: key => key.transfer, optional: true },
  { title: 'OWNER', value: key => key.owner, optional: true },
  { title: 'STOPPED', value: key => key.stopped_reason },
]
const otherZonesColumn: Column<Api.ListedZoneKey> = {
  title: 'OTHER ZONES',
  value: key => key.other_zones,
  text: true,
}

export function keyCommand(io: ProcessIo): Command {
  const group = new Command('key').description(
    'manage TSIG keys for dynamic DNS updates (DDNS, RFC 2136)',
  )
  for (const make of [addCommand, listCommand, deleteCommand]) group.addCommand(make(io))
  return group
}

const zoneArgument = () => named('<zone>', 'zones', 'such as lab.example')

function addCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('add'))
    .description('create a key, and print its secret once, in the format of nsupdate -k')
    .addArgument(zoneArgument())
    .addArgument(named('<name>', null, 'name of the key, which identifies it in all zones'))
    .requiredOption(
      '--names <patterns...>',
      "names that the key may update, such as '_acme-challenge.*', '*.apps' or '*'",
    )
    .requiredOption(
      '--types <types...>',
      'record types that the key may update, such as A,TXT or ANY',
    )
    .option('--transfer', 'also allow zone transfers, which external-dns requires')
    .option(
      '--secret-file <file>',
      'read an existing secret from this file: a BIND key statement, or base64',
    )
    .addOption(
      new Option(
        '--existing',
        'add a key of another zone to this zone, without changing or printing its secret',
      ).conflicts('secretFile'),
    )
  return command.action(async (zone: string, name: string, options: AddOptions) => {
    const { client, output } = contextOf(command, io)
    const body = {
      name,
      names: options.names.flatMap(text => commaSeparated(text)),
      types: options.types.flatMap(text => commaSeparated(text)),
      transfer: options.transfer,
      secret: options.secretFile === undefined ? undefined : readSecret(options.secretFile, name),
      existing: options.existing,
    }
    const key = await client.call({ method: 'POST', path: PATH, params: { name: zone }, body })
    if (options.existing)
      return show(
        output,
        key,
        () => `Key ${key.name} added to ${key.zone}. Its secret is unchanged.`,
      )
    await show(output, key, statementOf)
    if (isHumanReadable(output))
      io.stderr(`Key ${key.name} added. Its secret is not shown again.\n`)
  })
}

function statementOf({ name, algorithm, secret }: Api.MadeZoneKey): string {
  return `key "${name}" {\n\talgorithm ${algorithm};\n\tsecret "${secret}";\n};`
}

/** A file of BIND's may have several keys. @throws UsageError */
function readSecret(file: string, name: string): string {
  let text: string
  try {
    text = readFileSync(file, 'utf8')
  } catch (error) {
    throw new UsageError(`cannot read --secret-file ${file}: ${(error as Error).message}`)
  }
  const withoutComments = text.replace(/("[^"]*")|\/\*.*?\*\/|(?:#|(?<=^|\s)\/\/)[^\n]*/gs, '$1')
  const statements = [...withoutComments.matchAll(KEY_STATEMENT)]
  if (statements.length === 0) return text.trim()
  const plain = (keyName = '') => keyName.toLowerCase().replace(/\.$/, '')
  const own = statements.filter(([, keyName]) => plain(keyName) === plain(name))
  const [, , secret] = own[0] ?? []
  if (own.length === 1 && secret !== undefined) return secret.replace(/\s/g, '')
  const names = statements.map(([, keyName]) => keyName).join(', ')
  throw new UsageError(
    `${file} must have one key named ${name}, as its clients sign with that name; it has ${names}`,
  )
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .description("list a zone's keys")
    .addArgument(zoneArgument())
  return command.action(async (name: string) => {
    const { client, output } = contextOf(command, io)
    const rows = await client.call({ method: 'GET', path: PATH, params: { name } })
    const shown = rows.some(key => key.other_zones) ? [...columns, otherZonesColumn] : columns
    await showList(output, { answer: rows, rows, columns: shown, emptyText: 'No keys found.' })
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('delete')))
    .description('delete a key from a zone without deleting the records that it created')
    .addArgument(zoneArgument())
    .argument('<name>', "the key's name")
    .option('--all-zones', 'also delete it from its other zones, for example after a leak')
  return command.action(async (name: string, key: string, options: DeleteOptions) => {
    const { client, output } = contextOf(command, io)
    const keys = await client.call({ method: 'GET', path: PATH, params: { name } })
    const deleted = keys.find(one => one.name === key.toLowerCase().replace(/\.$/, ''))
    const others = deleted?.other_zones?.join(', ')
    const preview = async () => {
      const fate = options.allZones ? 'also be deleted from' : 'remain valid in'
      if (deleted === undefined)
        throw new CommandError(`${name} has no key ${key}`, exitCodes.refused)
      return {
        answer: { deleted },
        lines: [
          `This would delete key ${key}, and its updates would be refused.`,
          ...(others ? [`It would ${fate} ${others}.`] : []),
        ],
      }
    }
    const query = { all_zones: options.allZones }
    const request = {
      method: 'DELETE',
      path: `${PATH}/{key}`,
      params: { name, key },
      query,
    } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { deleted: key }, () => `Key ${key} deleted.`)
    if (others && !options.allZones)
      io.stderr(
        `Key ${key} remains valid in ${others}. To revoke it, delete it there with --all-zones.\n`,
      )
  })
}
