// ipam dhcp explain: what a client would be answered, and why.

import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { leaseTimeText } from '../../../lib/index.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { resolveNetworkId } from '../../names.js'
import {
  type Column,
  formatCell,
  formatFields,
  isHumanReadable,
  type Output,
  show,
} from '../../output/output.js'
import { table } from '../../output/table.js'
import { gatheredList, wholeNumber } from '../../parse.js'
import { architectureOf, matchedText } from './dhcp-rule-text.js'

type Options = {
  readonly [Name in
    | 'network'
    | 'vendorClass'
    | 'userClass'
    | 'hostname'
    | 'clientId'
    | 'circuitId'
    | 'remoteId'
    | 'requestedIp'
    | 'relay']?: string
} & {
  readonly arch?: number
  readonly maxSize?: number
  readonly request?: readonly string[]
  readonly takeOver?: true
}

const unsentWords: Record<Api.DhcpUnsentOption['reason'], string> = {
  'not-asked': 'not asked for',
  'does-not-fit': 'does not fit',
  'host-has-none': 'the host has none',
  'rule-has-none': 'a rule has none',
}

export function explainCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('explain'))
    .description('simulate the reply to a DHCP client and explain it; also works before a cutover')
    .argument('<client>', 'a MAC in any notation, or a host name')
    .option(
      '-n, --network <id|cidr>',
      "the client's network (default: the network in which it has an address)",
    )
    .option('--vendor-class <text>', 'option 60, such as PXEClient')
    .option('--user-class <text>', 'option 77, such as iPXE')
    .option('--arch <type>', 'option 93: bios, uefi, arm64, http or a number', architectureOf)
    .option('--hostname <name>', 'option 12, as the client sends it')
    .option('--client-id <hex>', 'option 61, or none (default: the client id of its lease)')
    .option(
      '--request <options>',
      'codes or names of the options that the client requests (default: all)',
      gatheredList,
    )
    .option(
      '--max-size <bytes>',
      'largest reply that the client accepts (default: 576)',
      wholeNumber,
    )
    .option('--requested-ip <address>', 'address that the client requests')
    .option('--relay <address>', "the relay's address in the network")
    .option('--circuit-id <id>', 'circuit id in option 82: text, or bytes such as 0x0004000a')
    .option('--remote-id <id>', 'likewise')
    .option('--take-over', 'simulate the state after a cutover, even if DHCP is already enabled')
  return command.action(async (who: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const { network, arch, hostname, relay } = options
    const query = {
      client: who,
      network_id: network && (await resolveNetworkId(client, network, 'default')),
      vendor_class: options.vendorClass,
      user_class: options.userClass,
      client_id: options.clientId,
      request: options.request?.join(),
      max_size: options.maxSize,
      requested_ip: options.requestedIp,
      circuit_id: options.circuitId,
      remote_id: options.remoteId,
      take_over: options.takeOver,
      ...{ arch, hostname, relay },
    }
    const answer = await client.call({ method: 'GET', path: '/api/v1/dhcp/explain', query })
    const parts = [summaryOf(answer), ...(await optionTables(answer, output))]
    await show(output, answer, () => parts.join('\n\n'))
    if (answer.only_own_networks && isHumanReadable(output))
      io.stderr('Scopes and static addresses in networks that you may not see were not counted.\n')
    if (arch !== undefined && options.vendorClass === undefined)
      io.stderr(
        'Firmware also sends a vendor class: add --vendor-class PXEClient, or HTTPClient.\n',
      )
  })
}

const sourceText = (source: string | null, rule: string | null) => (rule ? `rule ${rule}` : source)

function summaryOf(answer: Api.DhcpExplanation): string {
  const { mac, hostname, cidr, ip, lease_time: seconds, not_served_reason: notServed } = answer
  const fields = Object.entries({
    why: answer.sentence,
    rules: matchedText(answer),
    range: answer.range,
    probe:
      answer.probed_first && 'first; if a device answers there, the client gets another address',
    'client id': answer.client_id,
    'lease time': seconds && leaseTimeText(seconds),
    'boot server':
      answer.boot_server &&
      `${answer.boot_server} (${sourceText(answer.boot_server_source, answer.boot_server_rule)})`,
    'boot file':
      answer.boot_file &&
      `${answer.boot_file} (${sourceText(answer.boot_file_source, answer.boot_file_rule)})`,
  }).filter(([, value]) => value)
  const lines = [
    answer.after_take_over && `This applies after the cutover: ipam dhcp set ${cidr} --take-over`,
    !answer.enabled && `The scope is switched off. This holds after: ipam dhcp enable ${cidr}`,
    notServed && `The scope is not served. ${notServed}`,
    `${mac}${hostname ? ` (${formatCell(hostname)})` : ''} would get ${ip ?? 'no answer'} in ${cidr}.`,
    formatFields(Object.fromEntries(fields)),
  ]
  return lines.filter(Boolean).join('\n')
}

/** Never cut to the terminal's width: the values are what was asked for. */
async function optionTables(
  { options, not_sent: unsent, not_set: unset }: Api.DhcpExplanation,
  { paint }: Output,
): Promise<string[]> {
  const tableOf = <Row extends Api.DhcpSentOption>(
    title: string,
    rows: readonly Row[],
    ...more: Column<Row>[]
  ) => {
    const columns: Column<Row>[] = [
      { title, value: row => row.code },
      { title: 'NAME', value: row => row.name },
      { title: 'FROM', value: row => sourceText(row.source, row.rule) },
      ...more,
      { title: 'VALUE', value: row => row.value },
    ]
    return rows.length === 0 ? '' : table(columns, rows, { columns: null, paint })
  }
  return [
    await tableOf('OPTION', options),
    await tableOf('NOT SENT', unsent, { title: 'WHY', value: row => unsentWords[row.reason] }),
    unset.length === 0 ? '' : `Asked for, but not set: ${unset.join(', ')}`,
  ].filter(Boolean)
}
