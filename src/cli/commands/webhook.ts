// ipam webhook: URLs to which changes are sent.
import { readFileSync } from 'node:fs'
import { Command, Option } from 'commander'
import type { Api } from '../../client/index.js'
import { type ConfirmOptions, checkOf, mayGoOn, withConfirmOptions } from '../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../context.js'
import { CommandError, exitCodes, UsageError } from '../errors.js'
import { named } from '../named-argument.js'
import { type Column, formatCell, show, showList } from '../output/output.js'
import { commaSeparated, textOrNull } from '../parse.js'
import { requireChange } from './details.js'

const PATH = '/api/v1/webhooks'
/** The node may wait a minute for the receiver, which is the highest `webhooks.timeout`. */
const TEST_TIMEOUT_MS = 75_000
const ID = ['<id>', 'webhooks', 'from ipam webhook list'] as const

const columns: readonly Column<Api.ChangeWebhook>[] = [
  { title: 'ID', value: hook => hook.id },
  { title: 'URL', value: hook => hook.url, text: true },
  { title: 'ACTIVE', value: hook => (hook.is_active ? 'yes' : 'no') },
  { title: 'ACTIONS', value: hook => hook.actions.join(',') || 'all', text: true },
  { title: 'VRF', value: hook => hook.vrf },
  { title: 'CIDR', value: hook => hook.cidr },
  { title: 'FAILURES', value: hook => hook.failure_count, optional: true },
  { title: 'LAST', value: hook => hook.last_delivery, wide: true },
  { title: 'DESCRIPTION', value: hook => hook.description, text: true, optional: true },
  {
    title: 'STOPPED',
    value: hook => hook.stopped_reason ?? (hook.disabled_by_failures ? 'failed deliveries' : null),
  },
]

const deliveryColumns: readonly Column<Api.ChangeDelivery>[] = [
  { title: 'TIME', value: row => row.delivered_at },
  { title: 'REVISION', value: row => row.revision },
  { title: 'ATTEMPT', value: row => row.attempt_number },
  { title: 'STATUS', value: row => row.status_code },
  { title: 'ERROR', value: row => row.error_message, text: true },
]

type Options = Pick<Api.NewChangeWebhook, 'actions' | 'format'> & {
  authorizationFile?: string
  vrf?: string
  cidr?: string
  description?: string
}

type EditOptions = Options & { url?: string; enable?: true; disable?: true; resendMissed?: true }

export function webhookCommand(io: ProcessIo): Command {
  const group = new Command('webhook')
  for (const make of [
    addCommand,
    listCommand,
    editCommand,
    testCommand,
    deliveriesCommand,
    deleteCommand,
  ])
    group.addCommand(make(io))
  return group
}

function withSettingOptions(command: Command): Command {
  return withClientOptions(command)
    .option(
      '--actions <a,b>',
      "only these actions, comma-separated, such as ip_allocated, 'network.*' or 'alert.*'",
      commaSeparated,
    )
    .option('--vrf <name>', 'only changes in this VRF')
    .option('--cidr <cidr>', 'only changes in this CIDR')
    .addOption(
      new Option(
        '--format <format>',
        'slack sends a line of text, and keeps the URL secret',
      ).choices(['json', 'slack']),
    )
    .option(
      '--authorization-file <file>',
      "send an Authorization header; the file has its value, such as 'Bearer abc'",
    )
    .option('-d, --description <text>')
}

function fieldsOf({ actions, vrf, cidr, description, format, authorizationFile }: Options) {
  return {
    actions,
    vrf: textOrNull(vrf),
    cidr: textOrNull(cidr),
    description: textOrNull(description),
    format,
    authorization:
      authorizationFile === undefined ? undefined : readAuthorization(authorizationFile),
  }
}

/** The value comes from a file, because an argument would show in the process list. An empty name removes the header. */
function readAuthorization(file: string): string | null {
  try {
    return file === '' ? null : readFileSync(file, 'utf8')
  } catch (error) {
    throw new UsageError(`cannot read --authorization-file ${file}: ${(error as Error).message}`)
  }
}

function addCommand(io: ProcessIo): Command {
  const command = withSettingOptions(new Command('add'))
    .description('add a webhook, and print its signing secret')
    .argument('<url>')
  return command.action(async (url: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const answer = await client.call({
      method: 'POST',
      path: PATH,
      body: { url, ...fieldsOf(options) },
    })
    await show(
      output,
      answer,
      hook => `Webhook added as ${hook.id}.\nIts secret, shown only now: ${hook.secret_key}`,
    )
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description('list webhooks')
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await client.fetchAllPages(PATH)
    await showList(output, { answer: rows, rows, columns, emptyText: 'No webhooks found.' })
  })
}

function editCommand(io: ProcessIo): Command {
  const command = withSettingOptions(new Command('edit'))
    .description("change a webhook; '' removes a filter or the Authorization header")
    .addArgument(named(...ID))
    .option('--url <url>', 'a new URL, which also removes the Authorization header')
    .option('--enable', 'resume deliveries')
    .addOption(
      new Option(
        '--resend-missed',
        'resume deliveries that kept failing, and send the missed events',
      ).implies({ enable: true }),
    )
    .addOption(new Option('--disable', 'stop deliveries').conflicts(['enable', 'resendMissed']))
  return command.action(async (id: string, options: EditOptions) => {
    const { client, output } = contextOf(command, io)
    const { url, enable, disable, resendMissed } = options
    const body = requireChange({
      url,
      is_active: disable ? false : enable,
      resend_missed: resendMissed,
      ...fieldsOf(options),
    })
    const answer = await client.call({
      method: 'PATCH',
      path: `${PATH}/{id}`,
      params: { id },
      body,
    })
    await show(output, answer, () => `Webhook ${id} changed.`)
  })
}

function testCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('test'))
    .description('send a test event')
    .addArgument(named(...ID))
  return command.action(async (id: string) => {
    const { client, output } = contextOf(command, io)
    const answer = await client.call({
      method: 'POST',
      path: `${PATH}/{id}/test`,
      params: { id },
      timeoutMs: TEST_TIMEOUT_MS,
    })
    if (answer.error_message !== null)
      throw new CommandError(
        `the test failed: ${formatCell(answer.error_message)}`,
        exitCodes.refused,
      )
    await show(
      output,
      answer,
      test => `Answered ${test.status_code} in ${test.response_time_ms} ms.`,
    )
  })
}

function deliveriesCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('deliveries'))
    .description('list recent delivery attempts')
    .addArgument(named(...ID))
  return command.action(async (id: string) => {
    const { client, output } = contextOf(command, io)
    const rows = await client.call({
      method: 'GET',
      path: `${PATH}/{id}/deliveries`,
      params: { id },
    })
    await showList(output, {
      answer: rows,
      rows,
      columns: deliveryColumns,
      emptyText: 'Nothing was sent yet.',
    })
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('delete')))
    .description('delete a webhook')
    .addArgument(named(...ID))
  return command.action(async (id: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const target = { path: `${PATH}/{id}`, params: { id } } as const
    const preview = async () => {
      const hook = await client.call({ method: 'GET', ...target })
      const lines = [
        `This would delete the webhook to ${hook.url}, and its secret. It cannot be undone.`,
      ]
      return { answer: { deleted: hook }, lines }
    }
    const request = { method: 'DELETE', ...target } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { deleted: id }, () => `Webhook ${id} deleted.`)
  })
}
