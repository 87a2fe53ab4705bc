// --both: a command takes a host's IPv4 and IPv6 address together. Without the flag, a terminal asks.
import type { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../client/index.js'
import { confinementNote } from './confinement.js'
import { canAsk, type DryRunOptions, saysYes } from './confirm.js'
import type { ProcessIo } from './context.js'
import { readAllocation, readOtherAddress, TwoAddressesError } from './host-names.js'
import { formatCell, isHumanReadable, type Output } from './output/output.js'
import { familyOf } from './parse.js'

export type BothOptions = DryRunOptions & { readonly both?: boolean }

export type Asking = { readonly client: Client; readonly output: Output; readonly io: ProcessIo }

/** One allocation or reservation by its id, or with --both or after a yes the host's addresses, IPv4 first. */
export type Taken = { readonly id: string } | { readonly addresses: readonly Api.Allocation[] }

export function withBothOption(command: Command, help: string): Command {
  return command
    .option('--both', help)
    .option('--no-both', 'change only this address of a dual-stack host, without prompting')
}

export function mayAsk({ io, output }: Asking, { both, dryRun }: BothOptions): boolean {
  return both === undefined && !dryRun && canAsk(io) && isHumanReadable(output)
}

/**
 * @param resolve finds the one thing that the user has named
 * @param verb begins the question, such as `Release`
 * @throws RefusedError
 */
export async function takeOneOrBoth(
  asking: Asking,
  options: BothOptions,
  verb: string,
  resolve: () => Promise<string>,
): Promise<Taken> {
  const { client, io } = asking
  if (options.both) {
    const addresses = await addressesOfHost(client, resolve)
    await warnIfAlone(asking, addresses)
    return { addresses }
  }
  let id: string
  try {
    id = await resolve()
  } catch (error) {
    if (!(error instanceof TwoAddressesError)) throw error
    const addresses = await readBoth(client, error)
    const question = `${verb} both ${addresses.map(({ ip }) => ip).join(' and ')}?`
    if (mayAsk(asking, options) && (await saysYes(io, question))) return { addresses }
    throw new RefusedError(409, `${error.message}\nThey are one host, and --both takes both.`)
  }
  const isAsked = mayAsk(asking, options) && id.startsWith('alloc-')
  const other = isAsked ? await readOtherAddress(client, id) : null
  if (other === null || !(await saysYes(io, `${alsoHas(other)} ${verb} that too?`))) return { id }
  return { addresses: ipv4First([await readAllocation(client, id), other]) }
}

/** One or two, IPv4 first. @throws RefusedError */
export async function addressesOfHost(
  client: Client,
  resolve: () => Promise<string>,
): Promise<Api.Allocation[]> {
  let id: string
  try {
    id = await resolve()
  } catch (error) {
    if (error instanceof TwoAddressesError) return readBoth(client, error)
    throw error
  }
  if (!id.startsWith('alloc-'))
    throw new RefusedError(409, `${id} is a reservation, and --both is for allocations`)
  const host = await readAllocation(client, id)
  const other = await readOtherAddress(client, id)
  return other === null ? [host] : ipv4First([host, other])
}

/** Somebody who asks for both must not believe that there were two. */
export async function warnIfAlone(
  { client, io }: Asking,
  addresses: readonly Api.Allocation[],
): Promise<void> {
  const [host, other] = addresses
  if (host === undefined || other !== undefined) return
  const limit = (await confinementNote(client)) === '' ? '' : ' that you may see'
  io.stderr(`warning: the host at ${host.ip} has no address of the other family${limit}\n`)
}

export function alsoHas({ hostname, ip }: Api.Allocation): string {
  return `${formatCell(hostname)} also has ${ip}.`
}

function readBoth(client: Client, { ids }: TwoAddressesError): Promise<Api.Allocation[]> {
  return Promise.all(ids.map(id => readAllocation(client, id)))
}

function ipv4First(addresses: readonly Api.Allocation[]): Api.Allocation[] {
  return addresses.toSorted((a, b) => familyOf(a.ip) - familyOf(b.ip))
}
