// Asks where hosts are to move: to an address, or to the next free ones of a network or range.
import { type ReactNode, useMemo, useState } from 'react'
import { may } from '../api/rights'
import { useSession } from '../api/session'
import type { Allocation } from '../api/types'
import { t } from '../look/i18n'
import { parseAddress } from '../networks/cidr'
import type { Network } from '../networks/tree'
import { useNetworkTree } from '../networks/tree-query'
import { Field, type FieldReader, SelectField } from '../parts/Form'
import { useData } from '../parts/useData'
import { AskFirst } from './AskFirst'
import { type Destination, move, moveSeveral } from './move'
import { nameOfRange, useRanges } from './ranges'

export function MoveButton({ allocation }: { readonly allocation: Allocation }): ReactNode {
  return (
    <AskFirst
      label={t('moveNow')}
      question={t('askMove', { n: 1 })}
      work={readField => move(allocation, destinationOf(readField))}
    >
      <AddressOrNextFree allocation={allocation} />
    </AskFirst>
  )
}

type SeveralProps = { readonly ids: readonly string[]; readonly onDone: () => void }

export function MoveSeveralButton({ ids, onDone }: SeveralProps): ReactNode {
  const [firstId] = ids
  if (firstId === undefined) return null
  return (
    <AskFirst
      label={t('moveN', { n: ids.length })}
      question={t('askMove', { n: ids.length })}
      work={readField => moveSeveral(ids, destinationOf(readField)).then(onDone)}
    >
      <NextFreeOfSeveral firstId={firstId} />
    </AskFirst>
  )
}

function destinationOf(readField: FieldReader): Destination {
  const [ip, range_id] = [readField('ip'), readField('range_id')]
  return ip ? { ip } : range_id ? { range_id } : { network_id: readField('network_id') }
}

function AddressOrNextFree({ allocation }: { readonly allocation: Allocation }): ReactNode {
  const [ip, setIp] = useState('')
  return (
    <>
      <Field
        name="ip"
        label={t('moveToAddress')}
        value={ip}
        onChange={event => setIp(event.currentTarget.value)}
        autoFocus
      />
      {ip.trim() === '' && <NextFree like={allocation} label={t('moveOrNextFree')} />}
    </>
  )
}

function NextFreeOfSeveral({ firstId }: { readonly firstId: string }): ReactNode {
  const first = useData(['allocation', firstId], {
    path: '/api/v1/allocations/{id}',
    params: { id: firstId },
  })
  return <NextFree like={first} label={t('moveToNextFree')} autoFocus />
}

type NextFreeProps = {
  readonly like: Allocation | undefined
  readonly label: string
  readonly autoFocus?: boolean
}

/** Offers the networks of the host's family in which the user may allocate, those of its VRF first. None is preset. */
function NextFree({ like, label, autoFocus = false }: NextFreeProps): ReactNode {
  const [tree, session] = [useNetworkTree(), useSession()]
  const [id, setId] = useState('')
  const options = useMemo(() => {
    const version = parseAddress(like?.ip ?? '')?.version
    const ownVrf = tree?.byId.get(like?.network_id ?? '')?.network.vrf
    return Array.from(tree?.byId.values() ?? [], node => node.network)
      .filter(network => network.version === version && may(session, 'allocate', network))
      .sort((a, b) => Number(b.vrf === ownVrf) - Number(a.vrf === ownVrf))
      .map(
        ({ id, cidr, name, vrf }) =>
          [id, [cidr, vrf !== ownVrf && `VRF ${vrf}`, name].filter(Boolean).join(' · ')] as const,
      )
  }, [tree, session, like])
  const network = tree?.byId.get(id)?.network
  return (
    <>
      <SelectField
        name="network_id"
        label={label}
        value={id}
        onChange={setId}
        options={[['', ''], ...options]}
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
