import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { useKnownLabels } from './choices'

type Props = { readonly id: string; readonly label: keyof Api.LabelNames }

/** Suggests the known tenants, sites or roles to the field whose `list` is `id`. */
export function LabelSuggestions({ id, label }: Props): ReactNode {
  const known = useKnownLabels()?.[label]
  return (
    <datalist id={id}>
      {known?.map(({ slug, name }) => (
        <option key={`${slug} ${name}`} value={slug} label={name} />
      ))}
    </datalist>
  )
}
