// The answer of GET /api/v1/dhcp/explain.
import { Type } from '@sinclair/typebox'
import { routesIn } from '../../../../import/index.js'
import { formatCidr, formatIpv4, isDhcpOn } from '../../../../ledger/index.js'
import { shownOption, textOf, usualOption } from '../../../../lib/index.js'
import {
  type DhcpExplanation,
  type ExplainedOption,
  settingSources,
  type UnsentOption,
  unsentReasons,
} from '../../../../service/index.js'
import { listOf, stringOrNull } from '../../../answer/schema-parts.js'
import { type ViewFields, view } from '../../../answer/view.js'
import { formatId } from '../../../request/ids.js'
import { networkCidr, networkId } from '../views.js'

const LEASE_TIME = 51
/** Microsoft's has the same form. */
const ROUTES = [121, 249]

const text = (description: string) => ({ ...stringOrNull, description })
const flag = (description: string) => Type.Boolean({ description })

/** An option of unknown type is quoted if it reads as text. */
function readable({ code, hex }: ExplainedOption): string {
  const routes = ROUTES.includes(code) ? routesIn(hex) : []
  if (routes.length > 0) return routes.map(({ cidr, via }) => `${cidr} via ${via}`).join(', ')
  const raw = /^[ -~]{5,}$/.test(textOf(hex)) ? `"${textOf(hex)}"` : hex.replace(/..\B/g, '$&:')
  return shownOption({ code, hex }).value ?? raw
}

const optionFields: ViewFields<ExplainedOption> = {
  code: [Type.Integer(), ({ code }) => code],
  name: [stringOrNull, ({ code }) => usualOption(code)?.name ?? null],
  value: [Type.String({ description: 'For people to read.' }), readable],
  hex: [Type.String(), ({ hex }) => hex],
  source: [
    Type.String({
      enum: [...settingSources],
      description:
        'expiry: cut short, as the static address expires. client: sent back as it came.',
    }),
    ({ source }) => source,
  ],
}
const ruleField: ViewFields<ExplainedOption> = {
  rule: [text('Its name, if the source is a rule.'), ({ rule }) => rule ?? null],
}
const Sent = view<ExplainedOption>('DhcpSentOption', { ...optionFields, ...ruleField })
const Unsent = view<UnsentOption>('DhcpUnsentOption', {
  ...optionFields,
  reason: [Type.String({ enum: [...unsentReasons] }), ({ reason }) => reason],
  ...ruleField,
})

export const Explanation = view<DhcpExplanation>('DhcpExplanation', {
  mac: [Type.String(), ({ mac }) => mac],
  client_id: [text('In hex: the one given, or that of its lease.'), ({ clientId }) => clientId],
  network_id: [networkId, ({ network }) => formatId.network(network.id)],
  cidr: [networkCidr, ({ network }) => formatCidr(network)],
  after_take_over: [
    flag('The answer holds once the network is taken over.'),
    one => one.isAfterTakeOver,
  ],
  enabled: [
    flag('If false, the answer holds once the scope is switched on.'),
    ({ network }) => isDhcpOn(network),
  ],
  not_served_code: [
    text('As in the scope, if that is on.'),
    ({ notServed }) => notServed?.code ?? null,
  ],
  not_served_reason: [stringOrNull, ({ notServed }) => notServed?.sentence ?? null],
  ip: [
    text('null if the client gets no answer.'),
    ({ address }) => (address === null ? null : formatIpv4(address)),
  ],
  reason: [
    Type.String({ description: 'A code, such as static, own-lease, free or range-full.' }),
    ({ reason }) => reason,
  ],
  sentence: [Type.String({ description: 'The reason in words.' }), ({ sentence }) => sentence],
  probed_first: [
    flag('The client gets another address if a device answers at this one.'),
    one => one.isProbedFirst,
  ],
  allocation_id: [
    text('Its static address or lease.'),
    ({ own }) => own && formatId.allocation(own.id),
  ],
  hostname: [text('Of that allocation.'), ({ own }) => own?.hostname ?? null],
  range: [
    text('As first-last; null for a static address.'),
    ({ range }) => range && `${formatIpv4(Number(range.first))}-${formatIpv4(Number(range.last))}`,
  ],
  lease_time: [
    Type.Integer({ nullable: true, description: 'In seconds.' }),
    ({ options }) => {
      const time = options.find(({ code }) => code === LEASE_TIME)
      return time ? Number.parseInt(time.hex, 16) : null
    },
  ],
  boot_server: [text('The field siaddr.'), ({ bootServer }) => bootServer?.value ?? null],
  boot_server_source: [
    text('host, rule or scope.'),
    ({ bootServer }) => bootServer?.source ?? null,
  ],
  boot_file: [text('The field file.'), ({ bootFile }) => bootFile?.value ?? null],
  boot_file_source: [text('host, rule or scope.'), ({ bootFile }) => bootFile?.source ?? null],
  options: [
    { ...listOf(Sent.schema), description: 'As they are sent, but for 53 and 54.' },
    ({ options }) => options.map(option => Sent.toObject(option)),
  ],
  not_sent: [listOf(Unsent.schema), ({ unsent }) => unsent.map(option => Unsent.toObject(option))],
  not_set: [
    { ...listOf(Type.Integer()), description: 'The requested options that have no value.' },
    ({ unset }) => unset,
  ],
  rules: [
    { ...listOf(Type.String()), description: "The scope's rules that match." },
    ({ rules }) => rules,
  ],
  rule: [text('The one of them that names ranges or denies.'), ({ rule }) => rule],
  boot_server_rule: [stringOrNull, ({ bootServer }) => bootServer?.rule ?? null],
  boot_file_rule: [stringOrNull, ({ bootFile }) => bootFile?.rule ?? null],
  only_own_networks: [
    flag('The caller is a member or has a narrowed token: hidden scopes and MACs do not count.'),
    ({ isConfined }) => isConfined,
  ],
})
