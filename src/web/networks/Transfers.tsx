// What a split or merge does to the hosts: where they go, and their gateway, VLAN, labels and hold time.
import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { type TextKey, t } from '../ui/i18n'
import { contentsText } from './contents-text'
import { namedLabelKeys } from './labels'
import { shortList } from './short-list'
import type { Network } from './tree/tree'

/** More would push the button out of sight. */
const CONTENT_LINES_MAX = 4

const settings = [
  ['gateway', 'gateway'],
  ['vlan_id', 'vlan'],
  ['site', 'site'],
  ['tenant', 'tenant'],
  ['role', 'role'],
  ['hold_hours', 'holdHours'],
] as const satisfies readonly (readonly [keyof Api.NetworkSettings, TextKey])[]
type Setting = (typeof settings)[number][0]

type Props = {
  readonly transfers: readonly Api.NetworkTransfer[]
  /** The network that is split or merged, which knows the names of its labels. */
  readonly network: Network
}

export function Transfers({ transfers, network }: Props): ReactNode {
  const filled = transfers.filter(transfer => contentsText(transfer) !== '')
  const hiddenCount = filled.length - CONTENT_LINES_MAX
  const kept = keptSettings(transfers, network)
  return (
    <>
      {filled.slice(0, CONTENT_LINES_MAX).map(({ from, to, ...counts }) => (
        <p key={`${from.cidr} ${to.cidr}`}>
          {t('willTransfer', { from: from.cidr, to: to.cidr, list: contentsText(counts) })}
        </p>
      ))}
      {hiddenCount > 0 && <p className="particulars">{t('andMore', { n: hiddenCount })}</p>}
      <Gateways transfers={transfers} />
      {changesOf(transfers, network).map(text => (
        <p key={text} className="soon-word">
          {text}
        </p>
      ))}
      {kept.length > 0 && <p>{t('settingsStay', { list: kept.join(', ') })}</p>}
    </>
  )
}

function Gateways({ transfers }: Pick<Props, 'transfers'>): ReactNode {
  const losing = transfers.filter(losesGateway).map(({ to }) => to.cidr)
  if (losing.length === 0) return null
  const keeper = transfers.find(({ to }) => to.gateway !== null)?.to
  return (
    <>
      {keeper?.gateway && <p>{t('willHaveGateway', { cidr: keeper.cidr, ip: keeper.gateway })}</p>}
      <p className="soon-word">{t('willHaveNoGateway', { list: shortList(losing) })}</p>
    </>
  )
}

const losesGateway = ({ from, to }: Api.NetworkTransfer): boolean =>
  from.gateway !== null && to.gateway === null

/** The parts of a split that lose the gateway share one sentence, so they are left out here. */
function changesOf(transfers: readonly Api.NetworkTransfer[], network: Network): string[] {
  return transfers.flatMap(transfer => {
    const { from, to } = transfer
    return settings
      .filter(([name]) => from[name] !== to[name])
      .filter(([name]) => name !== 'gateway' || !losesGateway(transfer))
      .map(([name, label]) =>
        t('settingWillChange', {
          setting: t(label),
          old: valueText(from, name, network),
          new: valueText(to, name, network),
          cidr: from.cidr,
        }),
      )
  })
}

/** Such as "VLAN 10", for each setting that has a value and changes for no host. */
function keptSettings(transfers: readonly Api.NetworkTransfer[], network: Network): string[] {
  const [first] = transfers
  if (!first) return []
  return settings
    .filter(([name]) => transfers.every(({ from, to }) => from[name] && from[name] === to[name]))
    .map(([name, label]) => `${t(label)} ${valueText(first.to, name, network)}`)
}

function valueText(side: Api.NetworkSettings, name: Setting, network: Network): string {
  const value = side[name]
  const key = namedLabelKeys.find(each => each === name && network.labels[each] === value)
  return (key && network.labelNames[key]) ?? String(value ?? t('none'))
}
