// Subcommands shared by all kinds of pool: create, list, show, delete, allocate, release. A PoolFamily supplies the API
// path, the arguments and the output columns.

import { type Argument, Command } from 'commander'
import type { Client } from '../../../client/index.js'
import { isRestorablePool } from '../../../lib/index.js'
import { type ConfirmOptions, canAsk, checkOf, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { type NameKind, named } from '../../named-argument.js'
import { type Column, formatFields, show, showList } from '../../output/output.js'
import { readList } from '../../output/read-list.js'
import { type HolderOptions, take, withHolderOption } from '../addresses/holder.js'
import { explainDeletionRefusal } from '../networks/deletion.js'

/** Builds a request body from a commander action's parameters: the positional arguments, then the options. */
export type BodyBuilder = (args: readonly unknown[]) => object

export type PoolFamily<Pool, Item> = {
  readonly command: NameKind
  readonly path: string
  /** What the pools contain, for help text, e.g. `route targets`. */
  readonly pools: string
  /** Plural noun for what is allocated, e.g. `blocks`. */
  readonly items: string
  readonly poolColumns: readonly Column<Pool>[]
  readonly itemColumns: readonly Column<Item>[]
  /** The range a pool allocates from, e.g. `65000:{1000-1999}`. */
  rangeOf(pool: Pool): string
  /** The text that identifies an item, as printed by `allocate` and passed to `release`. */
  valueOf(item: Item): string
  /** Each of these three adds arguments and options to its subcommand and returns the builder of the request body. */
  creation(command: Command): BodyBuilder
  allocation(command: Command): BodyBuilder
  release(command: Command): BodyBuilder
  /** Whether the family has pools that are deleted with their items only on request. */
  readonly guardsContents?: true
  /** Asks about a new pool on a terminal. @returns the body to send */
  askAbout?(body: object, client: Client, io: ProcessIo): Promise<object>
}

const NAMED_ITEMS_MAX = 10

type ItemList<Item> = readonly Item[] | { readonly allocations: readonly Item[] }
type PoolWithItems<Pool, Item> = Pool & { readonly allocations?: readonly Item[] }

export function poolFamilyCommand<Pool extends object, Item extends object>(
  family: PoolFamily<Pool, Item>,
  io: ProcessIo,
): Command {
  const group = new Command(family.command)
  const addSubcommand = (name: string, description: string): Command => {
    const addOptions = name === 'list' ? withListOptions : withClientOptions
    const command = addOptions(new Command(name)).description(description)
    group.addCommand(command)
    return command
  }
  const { path, items } = family

  const create = addSubcommand('create', `create a pool of ${family.pools}`).addArgument(
    nameArgument(null),
  )
  const bodyOf = family.creation(create)
  create.action(async (name: string, ...args: unknown[]) => {
    const { client, output } = contextOf(create, io)
    const typed = { name, ...bodyOf(args) }
    const body = family.askAbout && canAsk(io) ? await family.askAbout(typed, client, io) : typed
    const { answer } = await client.callWithHeaders<Pool>({ method: 'POST', path, body })
    await show(output, answer, pool => `Pool ${name} created: ${family.rangeOf(pool)}.`)
  })

  addList(addSubcommand('list', `list all pools, or the ${items} of one pool`), family, io)

  const showOne = addSubcommand('show', 'show one pool').addArgument(nameArgument(family.command))
  showOne.action(async (name: string) => {
    const { client, output } = contextOf(showOne, io)
    const { answer } = await client.callWithHeaders<PoolWithItems<Pool, Item>>({
      method: 'GET',
      path: pathOf(family, name),
    })
    await show(output, answer, ({ allocations, ...pool }) =>
      formatFields({ ...pool, [items]: allocations?.length ?? 0 }),
    )
  })

  const deletion = family.guardsContents ? '' : ` and release all of its ${items}`
  addDelete(addSubcommand('delete', `delete a pool${deletion}`), family, io)
  addAllocate(addSubcommand('allocate', `allocate one of a pool's free ${items}`), family, io)
  addRelease(addSubcommand('release', `release one of a pool's allocated ${items}`), family, io)
  return group
}

function addList<Pool extends object, Item extends object>(
  command: Command,
  family: PoolFamily<Pool, Item>,
  io: ProcessIo,
): void {
  const { path, items } = family
  command.addArgument(named('[name]', family.command, `name of the pool whose ${items} are listed`))
  command.action(async (name: string | undefined) => {
    const { client, output } = contextOf(command, io)
    if (name === undefined) {
      const { answer } = await client.callWithHeaders<Pool[]>({ method: 'GET', path })
      const columns = family.poolColumns
      await showList(output, { answer, rows: answer, columns, emptyText: 'No pools found.' })
      return
    }
    const request = { path: `${pathOf(family, name)}/allocations` }
    // `/rtrd-pools` and `/ip-pools` wrap lists in an object; `/number-pools` does not.
    const list = await readList<Item>(client, request, { rowsField: 'allocations' })
    await showList(output, {
      ...list,
      columns: family.itemColumns,
      emptyText: `Pool ${name} has no allocated ${items}.`,
    })
  })
}

function addDelete<Pool extends object, Item>(
  command: Command,
  family: PoolFamily<Pool, Item>,
  io: ProcessIo,
): void {
  withConfirmOptions(command).addArgument(nameArgument(family.command))
  if (family.guardsContents) command.option('--with-contents', 'also release its numbers')
  type Options = ConfirmOptions & { readonly withContents?: true }
  command.action(async (name: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const path = pathOf(family, name)
    const preview = async () => {
      const { answer: pool } = await client.callWithHeaders<Pool>({ method: 'GET', path })
      const { answer } = await client.callWithHeaders<ItemList<Item>>({
        method: 'GET',
        path: `${path}/allocations`,
      })
      const released = ('allocations' in answer ? answer.allocations : answer).map(family.valueOf)
      const more = released.length - NAMED_ITEMS_MAX
      const named = `${released.slice(0, NAMED_ITEMS_MAX).join(', ')}${more > 0 ? ` and ${more} more` : ''}`
      const isFinal = !isRestorablePool(pool, released.length)
      const lines = [
        `This would delete the pool ${name} (${family.rangeOf(pool)}).${isFinal ? ' It cannot be undone.' : ''}`,
        released.length === 0 ? `It has no allocated ${family.items}.` : `It releases ${named}.`,
      ]
      return { answer: { deleted: name, released }, lines }
    }
    const request = {
      method: 'DELETE',
      path,
      query: { with_contents: options.withContents },
    } as const
    const explain = (error: unknown): never => explainDeletionRefusal(error, output)
    const check = checkOf(client, request)
    if (!(await mayGoOn({ io, output }, options, preview, check).catch(explain))) return
    await client.callWithHeaders(request).catch(explain)
    await show(output, { deleted: name }, () => `Pool ${name} deleted.`)
  })
}

function addAllocate<Pool, Item>(
  command: Command,
  family: PoolFamily<Pool, Item>,
  io: ProcessIo,
): void {
  command.addArgument(nameArgument(family.command))
  const bodyOf = family.allocation(command)
  withHolderOption(command)
    .option('-d, --description <text>')
    .option('--owner <whom>', 'owner, such as a person or a team')
  command.action(async (name: string, ...args: unknown[]) => {
    const { client, output } = contextOf(command, io)
    type Options = HolderOptions & { description?: string; owner?: string }
    const { description, owner, holder } = command.opts<Options>()
    const body = { ...bodyOf(args), description, allocated_to: owner, holder }
    const path = `${pathOf(family, name)}/allocate`
    const answer = await take<Item>(client, { path, body }, io)
    await show(output, answer, item => `${family.valueOf(item)} allocated from ${name}.`)
  })
}

function addRelease<Pool, Item>(
  command: Command,
  family: PoolFamily<Pool, Item>,
  io: ProcessIo,
): void {
  command.addArgument(nameArgument(family.command))
  const bodyOf = family.release(command)
  command.action(async (name: string, ...args: unknown[]) => {
    const { client, output } = contextOf(command, io)
    const path = `${pathOf(family, name)}/release`
    const { answer } = await client.callWithHeaders<object | undefined>({
      method: 'POST',
      path,
      body: bodyOf(args),
    })
    const released = String(args[0])
    // `/number-pools` answers without a body.
    await show(output, answer ?? { released }, () => `${released} released.`)
  })
}

function pathOf({ path }: { readonly path: string }, name: string): string {
  return `${path}/${encodeURIComponent(name)}`
}

function nameArgument(kind: NameKind | null): Argument {
  return named('<name>', kind, 'name of the pool')
}
