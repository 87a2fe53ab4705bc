// Options that several kinds of thing share: description, tags, custom fields, a host's details and an expiry.
// An empty value removes what was there.

import { type Command, InvalidArgumentError, Option } from 'commander'
import { type Api, type Client, RefusedError } from '../../client/index.js'
import { clusterNowMs } from '../cluster-time.js'
import { UsageError } from '../errors.js'
import { resolveAllocationId } from '../names.js'
import { time } from '../output/times.js'
import { gatheredList, positiveNumber, textOrNull } from '../parse.js'

const HOUR_MS = 3_600_000

type FieldText = readonly [name: string, text: string]
type FieldValue = string | number | boolean | null

export type DetailOptions = {
  readonly description?: string
  readonly tags?: string[]
  readonly field?: readonly FieldText[]
}
export type HostOptions = DetailOptions & {
  readonly hostname?: string
  readonly mac?: string
  readonly owner?: string
  readonly vrf?: string
}
export type ExpiryOptions = { readonly ttlHours?: number; readonly until?: Date }

export function withDetailOptions(command: Command): Command {
  return command
    .option('-d, --description <text>')
    .option(
      '-t, --tags <a,b>',
      'tags, comma-separated; a label such as tenant=acme stays unless you name it, and tenant= removes it',
      gatheredList,
    )
    .option('-f, --field <name=value>', 'set a custom field (repeatable)', addField)
}

export function withHostOptions(command: Command): Command {
  return withDetailOptions(
    command
      .option('-H, --hostname <name>')
      .option('--mac <address>', 'MAC address')
      .option('--owner <whom>', 'owner, such as a person or a team'),
  )
}

export function withExpiryOptions(command: Command): Command {
  return command
    .option('-T, --ttl-hours <n>', 'expire after this many hours', positiveNumber)
    .addOption(
      new Option('--until <time>', "expire at this local time, such as '2026-12-01 15:00'")
        .argParser(time)
        .conflicts('ttlHours'),
    )
}

function addField(text: string, previous: readonly FieldText[] = []): FieldText[] {
  const at = text.indexOf('=')
  if (at < 1) throw new InvalidArgumentError('NAME=VALUE is needed.')
  return [...previous, [text.slice(0, at), text.slice(at + 1)]]
}

/** @param entity whose definitions give the custom fields their types @throws UsageError */
export async function detailsOf(
  client: Client,
  entity: Api.CustomField['entity_type'],
  { description, tags, field }: DetailOptions,
) {
  const definitions = field === undefined ? [] : await readDefinitions(client, entity)
  const typed = field?.map(([name, text]): [string, FieldValue] => {
    const type = definitions.find(({ field_name }) => field_name === name)?.field_type
    return [name, text === '' ? null : typedValue([name, text], type)]
  })
  return {
    description: textOrNull(description),
    tags,
    custom_fields: typed && Object.fromEntries(typed),
  }
}

export async function hostDetailsOf(client: Client, options: HostOptions) {
  const details = await detailsOf(client, 'ip', options)
  const fields = details.custom_fields
  if (typeof fields?.nat_inside === 'string')
    fields.nat_inside = await natInsideId(client, fields.nat_inside, options.vrf)
  return {
    ...details,
    hostname: textOrNull(options.hostname),
    mac_address: textOrNull(options.mac),
    assigned_to: textOrNull(options.owner),
  }
}

/** A NAT link stores the number in the inside address's id. @param text such as `10.0.0.5`, `10.0.0.5@lab` or `alloc-8` */
async function natInsideId(client: Client, text: string, ownVrf?: string): Promise<number> {
  if (/^\d+$/.test(text)) return Number(text)
  const [, name = text, vrf = ownVrf] = /^([^@]+)@(.+)$/.exec(text) ?? []
  const id = await resolveAllocationId(client, name, { vrf }, 'linked')
  return Number(id.slice('alloc-'.length))
}

/** A caller who may not read the definitions sends text, which the server refuses for a field of another type. */
async function readDefinitions(client: Client, entity: Api.CustomField['entity_type']) {
  const query = { entity_type: entity }
  try {
    return await client.call({ method: 'GET', path: '/api/v1/custom-fields', query })
  } catch (error) {
    if (error instanceof RefusedError && [401, 403].includes(error.status)) return []
    throw error
  }
}

function typedValue([name, text]: FieldText, type?: Api.CustomField['field_type']): FieldValue {
  if (type === 'number') {
    if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text)
    throw new UsageError(`the field ${name} takes a number, not ${text}`)
  }
  if (type !== 'boolean') return text
  if (/^(true|yes|false|no)$/i.test(text)) return /^[ty]/i.test(text)
  throw new UsageError(`the field ${name} takes yes or no, not ${text}`)
}

/** The server counts from when it gets the request, so call this last. @throws UsageError */
export async function ttlHoursOf(
  client: Client,
  { ttlHours, until }: ExpiryOptions,
): Promise<number | undefined> {
  if (until === undefined) return ttlHours
  const hours = (until.getTime() - (await clusterNowMs(client))) / HOUR_MS
  if (hours <= 0) throw new UsageError('--until must be in the future')
  return hours
}

/** @throws UsageError */
export async function expiryTimeOf(
  client: Client,
  options: ExpiryOptions,
): Promise<string | undefined> {
  const hours = await ttlHoursOf(client, options)
  if (hours === undefined) return undefined
  return (options.until ?? new Date((await clusterNowMs(client)) + hours * HOUR_MS)).toISOString()
}

/** @throws UsageError if no option has set a field */
export function requireChange<Body extends object>(body: Body): Body {
  if (Object.values(body).some(value => value !== undefined)) return body
  throw new UsageError('nothing to change; --help lists the options')
}
