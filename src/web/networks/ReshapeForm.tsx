// Resizes, splits or merges a network that is in use, or moves it to another VRF.

import { TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { FormButtons, textOf, useSubmit } from '../look/Form'
import { t } from '../look/i18n'
import { type ReshapeAction, reshapeNetwork } from './actions'
import type { Network, NetworkTreeData, TreeNode } from './tree'
import { useNetworkTree } from './tree-query'

/** The console splits into at most 2^6 parts; the API allows more. */
const HALVINGS_MAX = 6

type Props = { readonly network: Network; readonly onClose: () => void }

export function ReshapeForm({ network, onClose }: Props): ReactNode {
  const [action, setAction] = useState<ReshapeAction>('resize')
  const { refusal, isBusy, submit } = useSubmit(async data => {
    await reshapeNetwork(network, action, textOf(data, 'into'))
    onClose()
  })
  const choices = useChoices(network)
  return (
    <details className="refit">
      <summary>{t('resizeSplitMergeMove')}</summary>
      <form className="new-network" onSubmit={submit}>
        <select
          aria-label={t('resizeSplitMergeMove')}
          value={action}
          onChange={event => setAction(event.currentTarget.value as ReshapeAction)}
        >
          <option value="resize">{t('resizeTo')}</option>
          {choices.split.length > 0 && <option value="split">{t('splitInto')}</option>}
          {choices.merge.length > 0 && <option value="merge">{t('mergeWith')}</option>}
          {choices.move.length > 0 && <option value="move">{t('moveToVrf')}</option>}
        </select>
        {action === 'resize' ? (
          <TextInput
            name="into"
            aria-label={t('resizeTo')}
            defaultValue={network.cidr}
            required
            autoComplete="off"
            spellCheck={false}
            classNames={{ input: 'mono' }}
          />
        ) : (
          <select key={action} name="into" aria-label={t('network')}>
            {choices[action].map(({ value, label }) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        )}
        {refusal && <p className="wrong-word">{refusal.message}</p>}
        <FormButtons action={t('save')} isBusy={isBusy} />
      </form>
    </details>
  )
}

type Choice = { readonly value: string; readonly label: string }

function useChoices(network: Network): { readonly [action in ReshapeAction]: readonly Choice[] } {
  const forest = useNetworkTree()
  const { data: vrfs = [] } = useQuery({
    queryKey: ['networks', 'vrfs'],
    queryFn: ({ signal }) => call<Api.Vrf[]>('GET', 'api/v1/vrfs', undefined, { signal }),
  })
  const { length, version, vrf } = network
  const halvings = Math.min(HALVINGS_MAX, (version === 4 ? 32 : 128) - length)
  return {
    resize: [],
    split: Array.from({ length: halvings }, (_, index) => {
      const parts = { n: 2 ** (index + 1), length: length + index + 1 }
      return { value: String(parts.length), label: t('nNetworksOfLength', parts) }
    }),
    merge: siblingsOf(forest, network).map(({ network: { id, cidr, name } }) => ({
      value: id,
      label: name === '' ? cidr : `${cidr} ${name}`,
    })),
    move: vrfs.filter(({ name }) => name !== vrf).map(({ name }) => ({ value: name, label: name })),
  }
}

/** The network's siblings of the same IP version. */
function siblingsOf(
  forest: NetworkTreeData | undefined,
  { id, vrf, version }: Network,
): readonly TreeNode[] {
  const branch = forest?.byId.get(id)
  const all = branch?.parent?.children ?? forest?.roots.get(vrf) ?? []
  return all.filter(({ network }) => network.id !== id && network.version === version)
}
