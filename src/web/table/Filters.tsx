// The fields that filter the table. On a phone all but the first are behind a button.
import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useEffect, useState } from 'react'
import { stateNames } from '../addresses/States'
import { useKnownLabels } from '../networks/choices'
import { SelectField } from '../parts/Form'
import { liveQueryKey, useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { useScreen } from '../ui/screen'
import { changeView, filterNames, type View } from './view'

const TYPING_MS = 200
const states = ['used', 'lease', 'block', 'conflict', 'reserved', 'held'] as const

type Props = { readonly view: View; readonly fieldNames: readonly string[] }

export function Filters({ view, fieldNames }: Props): ReactNode {
  const vrfs = useData(liveQueryKey('vrfs'), { path: '/api/v1/vrfs' }) ?? []
  const labels = useKnownLabels()
  const usedNames = filterNames.filter(name => view[name] !== '')
  const [isOpen, setOpen] = useState(usedNames.some(name => name !== 'q'))
  const isFolded = useScreen('phone') && !isOpen
  const typed = (name: keyof View, label: string, placeholder = '') => (
    <TypedFilter {...{ name, label, placeholder }} value={view[name]} />
  )
  const chosen = (
    name: keyof View,
    label: string,
    options: readonly (readonly [string, string])[],
  ) => {
    // A link may name what is not offered, and the field must not then say "All".
    const all = new Map([['', name === 'field' ? '–' : t('tableAll')], ...options])
    if (!all.has(view[name])) all.set(view[name], view[name])
    const onChange = (value: string) =>
      changeView({ [name]: value, ...(name === 'field' && { value: '' }) })
    return <SelectField label={label} options={[...all]} value={view[name]} onChange={onChange} />
  }
  const labelFilter = (key: 'site' | 'tenant' | 'role') => {
    const options = labels?.[key].map(({ slug, name }) => [slug, name] as const) ?? []
    return (options.length > 0 || view[key] !== '') && chosen(key, t(key), options)
  }
  const clear = () => changeView(Object.fromEntries(filterNames.map(name => [name, ''])))
  return (
    <div className="table-filters">
      {typed('q', t('filter'), t('filterAddresses'))}
      {isFolded ? (
        <Button variant="default" onClick={() => setOpen(true)}>
          {t('tableMoreFilters')}
        </Button>
      ) : (
        <>
          {chosen(
            'vrf',
            t('vrf'),
            vrfs.map(({ name }) => [name, name]),
          )}
          {typed('network', t('network'), 'CIDR')}
          {labelFilter('site')}
          {labelFilter('tenant')}
          {labelFilter('role')}
          {chosen(
            'state',
            t('state'),
            states.map(state => [state, t(stateNames[state])]),
          )}
          {typed('tags', t('tags'))}
          {typed('owner', t('owner'))}
          {fieldNames.length > 0 &&
            chosen(
              'field',
              t('use_field'),
              fieldNames.map(name => [name, name]),
            )}
          {view.field !== '' && typed('value', t('tableFieldValue'))}
        </>
      )}
      {usedNames.length > 0 && (
        <Button variant="subtle" onClick={clear}>
          {t('clearFilter')}
        </Button>
      )}
    </div>
  )
}

type TypedProps = {
  readonly name: keyof View
  readonly label: string
  readonly placeholder: string
  readonly value: string
}

/** Applies its text when the typing pauses. */
function TypedFilter({ name, label, placeholder, value }: TypedProps): ReactNode {
  const [draft, setDraft] = useState(value)
  useEffect(() => setDraft(before => (before.trim() === value ? before : value)), [value])
  useEffect(() => {
    if (draft.trim() === value) return
    const timer = setTimeout(() => changeView({ [name]: draft.trim() }), TYPING_MS)
    return () => clearTimeout(timer)
  }, [draft, name, value])
  return (
    <TextInput
      {...{ label, placeholder }}
      value={draft}
      onChange={event => setDraft(event.currentTarget.value)}
      autoComplete="off"
      spellCheck={false}
    />
  )
}
