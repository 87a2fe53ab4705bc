// ipam dhcp rule: the rules of a scope. The API takes the whole list, so each command reads it and sends it back.
import { Command, Option } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { escapeControls, PATTERN_KEYS, patternKeys } from '../../../lib/index.js'
import { counted } from '../../confirm.js'
import {
  type Context,
  contextOf,
  type ProcessIo,
  withClientOptions,
  withListOptions,
} from '../../context.js'
import { CommandError, exitCodes, UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { resolveNetworkId } from '../../names.js'
import { type Column, formatCell, formatFields, show, showList } from '../../output/output.js'
import { commaSeparated, gathered, gatheredList } from '../../parse.js'
import { servedRanges, wantedRanges, withRanges } from './dhcp-ranges.js'
import { architectureOf, effectText, matchText, type Rule } from './dhcp-rule-text.js'
import { changedHostSettings, settingsToUnset, withHostSettingFlags } from './dhcp-settings.js'

type Options = {
  readonly [flag: string]: unknown
  readonly range?: readonly string[]
  readonly deny?: boolean
  readonly before?: string
  readonly last?: true
  readonly rename?: string
  readonly unset?: readonly string[]
}
type Run = Context & { readonly io: ProcessIo }

const path = '/api/v1/networks/{id}/dhcp'
const ALL = 'all'
const FLAG_KEYS = ['known', 'static']
const LIST_KEYS = [...PATTERN_KEYS, 'arch'].flatMap(key => [key, `not_${key}`])
const wordOf = (key: string): string => key.replaceAll('_', '-')

export function ruleCommand(io: ProcessIo): Command {
  const group = new Command('rule').description(
    'manage rules, which give matching clients their own ranges or settings, or deny them',
  )
  for (const make of [addCommand, listCommand, editCommand, deleteCommand])
    group.addCommand(make(io))
  return group
}

function namedCommand(verb: string, description: string): Command {
  return withClientOptions(new Command(verb))
    .description(description)
    .addArgument(
      named('<id|cidr>', 'networks', `such as net-1 or 10.0.0.0/24; ${ALL} for every scope`),
    )
    .argument('<name>', 'name of the rule, such as phones')
}

function withRuleFlags(command: Command): Command {
  for (const [key, { help, example }] of Object.entries(patternKeys)) {
    // A class or id may have commas of its own.
    const isList = key === 'mac' || key === 'hostname'
    const [value, parse] = isList ? ['<patterns>', gatheredList] : ['<pattern>', gathered]
    command.option(`--${wordOf(key)} ${value}`, `${help}, such as '${example}'`, parse)
    command.addOption(
      new Option(`--not-${wordOf(key)} ${value}`, 'exclude clients that match').argParser(parse),
    )
  }
  const types = (text: string, earlier: readonly number[] = []) => [
    ...earlier,
    ...commaSeparated(text).map(architectureOf),
  ]
  command
    .option('--arch <types>', 'option 93: bios, uefi, arm64, http or a number', types)
    .option('--not-arch <types>', 'exclude clients that match', types)
    .option('--known', 'match clients whose MAC has a static address in any network')
    .option('--no-known', 'match clients whose MAC has no static address in any network')
    .option('--static', 'match clients that have a static address on this segment')
    .option('--no-static', 'match clients that have no static address on this segment')
    .option(
      '--range <ranges>',
      'ranges that only matching clients may use; new ranges are created and added to the scope',
      gatheredList,
    )
    .option('--deny', 'do not answer matching clients')
    .option('--no-deny', 'answer matching clients')
    .option('--before <name>', 'place the rule before the named rule')
  return withHostSettingFlags(command).addHelpText(
    'after',
    'A client must meet all the conditions. Repeat a flag to give alternatives. A pattern may begin or end with the wildcard *. The prefix 0x marks hexadecimal bytes.',
  )
}

function addCommand(io: ProcessIo): Command {
  const command = withRuleFlags(
    namedCommand('add', 'add a rule, by default at the end of the list'),
  )
  return command.action(async (network: string, name: string, options: Options) => {
    await change({ ...contextOf(command, io), io }, { network, name, options, verb: 'add' })
  })
}

function editCommand(io: ProcessIo): Command {
  const command = withRuleFlags(namedCommand('edit', 'change a rule or its position'))
    .option('--last', 'move the rule to the end of the list')
    .option('--rename <name>', 'new name of the rule')
    .option(
      '--unset <flags>',
      'conditions and settings to remove, such as mac,known,range,dns',
      gatheredList,
    )
  return command.action(async (network: string, name: string, options: Options) => {
    await change({ ...contextOf(command, io), io }, { network, name, options, verb: 'edit' })
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = namedCommand(
    'delete',
    'delete a rule; its ranges remain in the scope and become available to all clients',
  )
  return command.action(async (network: string, name: string) => {
    await change({ ...contextOf(command, io), io }, { network, name, options: {}, verb: 'delete' })
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .description("list a scope's rules, in their order")
    .addArgument(named('<id|cidr>', 'networks', 'such as net-1 or 10.0.0.0/24'))
  return command.action(async (network: string) => {
    const { client, output } = contextOf(command, io)
    const scope = await readScope(client, network)
    const rows = scope.rules
    const rangeText = await rangeTextsOf(client, scope)
    const columns: Column<Rule>[] = [
      { title: 'NAME', value: row => row.name, text: true },
      { title: 'MATCHES', value: matchText, text: true },
      { title: 'GIVES', value: row => effectText(row, rangeText), text: true },
    ]
    await showList(output, {
      answer: rows,
      rows,
      columns,
      emptyText: `${scope.cidr} has no rules.`,
    })
  })
}

async function readScope(client: Client, network: string): Promise<Api.DhcpScope> {
  const params = { id: await resolveNetworkId(client, network, 'default') }
  return client.call({ method: 'GET', path, params })
}

async function rangeTextsOf(client: Client, scope: Api.DhcpScope): Promise<(id: string) => string> {
  const ranges = await servedRanges(client, scope)
  const texts = new Map(ranges.map(({ id, first, last }) => [id, `${first}-${last}`]))
  return id => texts.get(id) ?? id
}

type Order = {
  readonly network: string
  readonly name: string
  readonly options: Options
  readonly verb: 'add' | 'edit' | 'delete'
}

async function change(run: Run, order: Order): Promise<void> {
  if (order.network === ALL) return changeAll(run, order)
  const { client, output } = run
  const before = await readScope(client, order.network)
  const scope = await send(client, before, order)
  await noteOpenedRanges(run, before, scope)
  const name = order.options.rename ?? order.name
  const { rules } = scope
  const rule = rules.find(one => one.name === name)
  if (rule === undefined)
    return show(
      output,
      { deleted: name },
      () => `Deleted the rule ${formatCell(name)} of ${scope.cidr}.`,
    )
  const fields = {
    matches: matchText(rule),
    gives: effectText(rule, await rangeTextsOf(client, scope)),
  }
  const place = `${formatCell(name)} is rule ${rules.indexOf(rule) + 1} of ${rules.length} in ${scope.cidr}.`
  await show(output, rule, () => `${place}\n${formatFields(fields)}`)
}

async function noteOpenedRanges(
  { client, io }: Run,
  before: Api.DhcpScope,
  after: Api.DhcpScope,
): Promise<void> {
  const named = (scope: Api.DhcpScope) => new Set(scope.rules.flatMap(({ ranges }) => ranges))
  const opened = [...named(before)].filter(id => !named(after).has(id))
  if (opened.length === 0) return
  const texts = opened.map(await rangeTextsOf(client, after)).join(', ')
  io.stderr(`warning: no rule names ${texts} any more, so everybody may lease from there\n`)
}

/** Repeating it after a refusal changes only the scopes that are left. */
async function changeAll(run: Run, order: Order): Promise<void> {
  const { client, output, io } = run
  if (order.options.range !== undefined)
    throw new UsageError(`--range is for one network, not for ${ALL}`)
  const all = await client.call({ method: 'GET', path: '/api/v1/dhcp/scopes' })
  const hasIt = (scope: Api.DhcpScope) => scope.rules.some(({ name }) => name === order.name)
  const wanted = all.filter(scope => hasIt(scope) !== (order.verb === 'add'))
  const changed: Api.DhcpScope[] = []
  for (const scope of wanted)
    try {
      const after = await send(client, scope, order)
      changed.push(after)
      await noteOpenedRanges(run, scope, after)
    } catch (error) {
      if (
        !(error instanceof RefusedError || error instanceof CommandError) ||
        error instanceof UsageError
      )
        throw error
      io.stderr(`${scope.cidr} was refused: ${escapeControls(error.message)}\n`)
    }
  const others = all.length - wanted.length
  const rest =
    others === 0 ? '' : ` ${others} had ${order.verb === 'add' ? 'a' : 'no'} rule of that name.`
  await show(output, changed, () => `Changed ${counted(changed.length, 'scope')}.${rest}`)
  if (changed.length < wanted.length)
    throw new CommandError(
      `refused: ${wanted.length - changed.length} of ${counted(wanted.length, 'scope')}`,
      exitCodes.refused,
    )
}

async function send(
  client: Client,
  scope: Api.DhcpScope,
  { name, options, verb }: Order,
): Promise<Api.DhcpScope> {
  const { network_id: id, cidr, revision } = scope
  const { rules } = scope
  const refusal = (why: string) => new CommandError(`${cidr} ${why}`, exitCodes.refused)
  const indexIn = (list: readonly Rule[], wanted: string): number => {
    const at = list.findIndex(rule => rule.name === wanted)
    if (at >= 0) return at
    const names = list.map(rule => rule.name).join(', ') || 'none'
    throw refusal(`has no rule ${formatCell(wanted)}; it has ${formatCell(names)}`)
  }
  const others = rules.filter(rule => rule.name !== name)
  if (verb === 'add' && others.length < rules.length)
    throw refusal(`has a rule ${formatCell(name)} already; change it with: ipam dhcp rule edit`)
  const from = verb === 'add' ? rules.length : indexIn(rules, name)
  const patch = (body: object) =>
    client.call({ method: 'PATCH', path, params: { id }, body, ifMatch: revision })
  if (verb === 'delete') return patch({ rules: others })
  const rule = edited(
    rules[from] ?? { name, match: {}, settings: {}, ranges: [], deny: false },
    options,
  )
  const to =
    options.before !== undefined
      ? indexIn(others, options.before)
      : options.last
        ? others.length
        : from
  if (options.range === undefined) return patch({ rules: others.toSpliced(to, 0, rule) })
  // Only a range of this rule is widened: the scope's others are for other clients.
  const own = (await servedRanges(client, scope)).filter(range => rule.ranges.includes(range.id))
  return withRanges(client, id, await wantedRanges(client, id, options.range, own), ranges =>
    patch({
      ranges: [...new Set([...scope.ranges, ...ranges])],
      rules: others.toSpliced(to, 0, { ...rule, ranges }),
    }),
  )
}

/** @throws UsageError */
function edited(old: Rule, options: Options): Rule {
  const keys = [...LIST_KEYS, ...FLAG_KEYS]
  const own = [...keys.map(wordOf), 'range']
  const { unset: words = [] } = options
  const unset = settingsToUnset(words, own)
  const settings = { ...old.settings, ...unset }
  const match = keys.flatMap(key => {
    const given = options[new Option(`--${wordOf(key)}`).attributeName()]
    const value = given ?? (words.includes(wordOf(key)) ? undefined : old.match[key as 'mac'])
    return value === undefined ? [] : [[key, value]]
  })
  return {
    name: options.rename ?? old.name,
    match: Object.fromEntries(match),
    settings: { ...settings, ...changedHostSettings(settings, options) },
    ranges: words.includes('range') ? [] : old.ranges,
    deny: options.deny ?? old.deny,
  }
}
