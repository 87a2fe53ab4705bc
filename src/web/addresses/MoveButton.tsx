// Asks where hosts are to move: to an address, or to the next free ones of a network or range.
import { type ReactNode, useRef, useState } from 'react'
import type { Write } from '../api/request'
import { may } from '../api/rights'
import { useSession } from '../api/session'
import type { Allocation } from '../api/types'
import { blockOfAddress, parseAddress } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { useNetwork, useNetworkAround } from '../networks/tree/tree-query'
import { useHostNetworks } from '../networks/useHostNetworks'
import { Field, type FieldReader, SelectField } from '../parts/Form'
import { liveQueryKey, useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { AskFirst } from './AskFirst'
import { describeMoves } from './MoveTargets'
import { type Destination, type Move, move, moveBoth, moveOf, moveSeveral, movesOf } from './move'
import { useOtherAddress } from './other-address'
import { nameOfRange, useRanges } from './ranges/ranges'

export function MoveButton({ allocation }: { readonly allocation: Allocation }): ReactNode {
  const other = useOtherAddress(allocation.id)
  const bothMovesOf = (readField: FieldReader): [Move<Allocation>, Move] | undefined => {
    const network_id = readField('other_network')
    if (!other || !network_id) return undefined
    return [
      [allocation, destinationOf(readField)],
      [other, { network_id }],
    ]
  }
  const isNextFree = useRef(false)
  const preview = (readField: FieldReader): Write => {
    isNextFree.current = readField('ip') === '' || bothMovesOf(readField) !== undefined
    const both = bothMovesOf(readField)
    return both ? movesOf(both) : moveOf(allocation, destinationOf(readField))
  }
  // The user need not confirm an address that they have typed.
  const describe = (answers: readonly object[]): ReactNode =>
    isNextFree.current ? describeMoves(answers) : null
  const work = (readField: FieldReader): Promise<void> => {
    const both = bothMovesOf(readField)
    return both ? moveBoth(both) : move(allocation, destinationOf(readField))
  }
  return (
    <AskFirst
      label={t('moveNow')}
      question={t('askMove', { n: 1 })}
      preview={preview}
      describe={describe}
      work={work}
    >
      <AddressOrNextFree allocation={allocation} other={other} />
    </AskFirst>
  )
}

type SeveralProps = { readonly ids: readonly string[]; readonly onDone: () => void }

export function MoveSeveralButton({ ids, onDone }: SeveralProps): ReactNode {
  const [firstId] = ids
  if (firstId === undefined) return null
  const movesIn = (readField: FieldReader): Move[] =>
    ids.map(id => [{ id }, destinationOf(readField)])
  return (
    <AskFirst
      label={t('moveN', { n: ids.length })}
      question={t('askMove', { n: ids.length })}
      preview={readField => movesOf(movesIn(readField))}
      describe={describeMoves}
      work={readField => moveSeveral(movesIn(readField)).then(onDone)}
    >
      <NextFreeOfSeveral firstId={firstId} />
    </AskFirst>
  )
}

function destinationOf(readField: FieldReader): Destination {
  const [ip, range_id] = [readField('ip'), readField('range_id')]
  return ip ? { ip } : range_id ? { range_id } : { network_id: readField('network_id') }
}

type HostProps = { readonly allocation: Allocation; readonly other: Allocation | undefined }

function AddressOrNextFree({ allocation, other }: HostProps): ReactNode {
  const [ip, setIp] = useState('')
  const [networkId, setNetworkId] = useState('')
  const isNextFree = ip.trim() === ''
  const chosen = useNetwork(networkId)
  const around = useNetworkAround(useNetwork(allocation.network_id)?.vrf, blockOfAddress(ip.trim()))
  const target = isNextFree ? chosen : around
  return (
    <>
      <Field
        name="ip"
        label={t('moveToAddress')}
        value={ip}
        onChange={event => setIp(event.currentTarget.value)}
        autoFocus
      />
      {isNextFree && (
        <NextFree
          like={allocation}
          label={t('moveOrNextFree')}
          id={networkId}
          onChange={setNetworkId}
        />
      )}
      {other && <OtherNetworkField key={target?.id} other={other} target={target} />}
    </>
  )
}

type OtherProps = { readonly other: Allocation; readonly target: Network | undefined }

/** Where the host's other address goes. The network on the target's VLAN is preset, unless it is there already. */
function OtherNetworkField({ other, target }: OtherProps): ReactNode {
  const [chosen, setChosen] = useState<string>()
  const session = useSession()
  const onVlan = useData(
    liveQueryKey('other family', target?.id),
    { path: '/api/v1/networks/{id}/other-family', params: { id: target?.id ?? '' } },
    Boolean(target?.vlan),
  )
  const [only, another] = onVlan?.filter(({ status }) => status === undefined) ?? []
  const isPreset =
    only && !another && only.id !== other.network_id && may(session, 'allocate', only)
  const value = chosen ?? (isPreset ? only.id : '')
  const { options, search } = useHostNetworks({
    family: parseAddress(other.ip)?.version,
    near: target?.id ?? other.network_id,
    chosen: value,
  })
  return (
    <SelectField
      name="other_network"
      label={t('alsoMove', { ip: other.ip })}
      value={value}
      search={search}
      onChange={setChosen}
      options={[['', t('staysWhereItIs')], ...options.filter(([id]) => id !== other.network_id)]}
    />
  )
}

function NextFreeOfSeveral({ firstId }: { readonly firstId: string }): ReactNode {
  const [id, setId] = useState('')
  const first = useData(['allocation', firstId], {
    path: '/api/v1/allocations/{id}',
    params: { id: firstId },
  })
  return <NextFree like={first} label={t('moveToNextFree')} id={id} onChange={setId} autoFocus />
}

type NextFreeProps = {
  readonly like: Allocation | undefined
  readonly label: string
  /** Of the chosen network; empty at first. */
  readonly id: string
  readonly onChange: (id: string) => void
  readonly autoFocus?: boolean
}

function NextFree({ like, label, id, onChange, autoFocus = false }: NextFreeProps): ReactNode {
  const { options, search } = useHostNetworks({
    family: parseAddress(like?.ip ?? '')?.version,
    near: like?.network_id,
    chosen: id,
  })
  const network = useNetwork(id)
  return (
    <>
      <SelectField
        name="network_id"
        label={label}
        value={id}
        onChange={onChange}
        options={[['', ''], ...options]}
        search={search}
        required
        autoFocus={autoFocus}
      />
      {network && <RangeField key={id} network={network} />}
    </>
  )
}

function RangeField({ network }: { readonly network: Network }): ReactNode {
  const options = useRanges(network).map(({ record }) => [record.id, nameOfRange(record)] as const)
  if (options.length === 0) return null
  return (
    <SelectField
      name="range_id"
      label={t('range')}
      options={[['', t('moveOutsideRanges')], ...options]}
    />
  )
}
