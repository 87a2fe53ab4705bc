// Resizes, splits or merges a network that is in use, or moves it to another VRF.
import { TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import { FormButtons, textOf, useSending } from '../look/Form'
import { t } from '../look/words'
import { type Refitting, refit } from './actions'
import { useForest } from './forest'
import type { Branch, Forest, Network } from './tree'

/** The console splits into at most 2^6 parts; the API allows more. */
const HALVINGS_MAX = 6

type Props = { readonly network: Network; readonly onClose: () => void }

export function Refit({ network, onClose }: Props): ReactNode {
  const [how, setHow] = useState<Refitting>('resize')
  const { refusal, isBusy, submit } = useSending(async data => {
    await refit(network, how, textOf(data, 'into'))
    onClose()
  })
  const choices = useChoices(network)
  return (
    <details className="refit">
      <summary>{t('refit')}</summary>
      <form className="new-network" onSubmit={submit}>
        <select
          aria-label={t('refit')}
          value={how}
          onChange={event => setHow(event.currentTarget.value as Refitting)}
        >
          <option value="resize">{t('toSize')}</option>
          {choices.split.length > 0 && <option value="split">{t('splitInto')}</option>}
          {choices.merge.length > 0 && <option value="merge">{t('mergeWith')}</option>}
          {choices.move.length > 0 && <option value="move">{t('moveTo')}</option>}
        </select>
        {how === 'resize' ? (
          <TextInput
            name="into"
            aria-label={t('toSize')}
            defaultValue={network.cidr}
            required
            autoComplete="off"
            spellCheck={false}
            classNames={{ input: 'mono' }}
          />
        ) : (
          <select key={how} name="into" aria-label={t('network')}>
            {choices[how].map(({ value, label }) => (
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

function useChoices(network: Network): { readonly [how in Refitting]: readonly Choice[] } {
  const forest = useForest()
  const { data: vrfs = [] } = useQuery({
    queryKey: ['networks', 'vrfs'],
    queryFn: ({ signal }) => call<{ name: string }[]>('GET', 'api/v1/vrfs', undefined, { signal }),
  })
  const { length, version, vrf } = network
  const halvings = Math.min(HALVINGS_MAX, (version === 4 ? 32 : 128) - length)
  return {
    resize: [],
    split: Array.from({ length: halvings }, (_, at) => {
      const parts = { n: 2 ** (at + 1), length: length + at + 1 }
      return { value: String(parts.length), label: t('nParts', parts) }
    }),
    merge: siblingsOf(forest, network).map(({ network: { id, cidr, name } }) => ({
      value: id,
      label: name === '' ? cidr : `${cidr} ${name}`,
    })),
    move: vrfs.filter(({ name }) => name !== vrf).map(({ name }) => ({ value: name, label: name })),
  }
}

/** The network's siblings of the same IP version. */
function siblingsOf(forest: Forest | undefined, { id, vrf, version }: Network): readonly Branch[] {
  const branch = forest?.byId.get(id)
  const all = branch?.parent?.children ?? forest?.roots.get(vrf) ?? []
  return all.filter(({ network }) => network.id !== id && network.version === version)
}
