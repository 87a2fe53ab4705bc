import type { ReactNode } from 'react'
import { useSession } from '../api/session'
import type { Api, CustomValues } from '../api/types'
import { importedRules, isRulePiece } from '../dhcp/imported-rules'
import { t } from '../ui/i18n'
import { type CustomValue, PREFIX } from './customValues'
import { Field, SelectField } from './Form'
import { useData } from './useData'

type Definition = Pick<
  Api.CustomField,
  'field_name' | 'field_type' | 'field_options' | 'is_required'
>

type Props = {
  /** Whether the fields belong to an address or a network. */
  readonly of: 'ip' | 'subnet'
  readonly values: CustomValues | undefined
  /** For short forms. */
  readonly onlyRequired?: boolean
  /** For the folded part of a form. */
  readonly onlyOptional?: boolean
}

/** Inputs for the defined custom fields, and for any existing values that have no definition. */
export function CustomFields(props: Props): ReactNode {
  const { of, values = {}, onlyRequired = false, onlyOptional = false } = props
  const isSignedIn = useSession()?.user != null
  const definitions = useData(
    ['api/custom-fields', of],
    { path: '/api/v1/custom-fields', query: { entity_type: of } },
    isSignedIn,
  )
  if (isSignedIn && !definitions) return null
  const names = new Set(definitions?.map(({ field_name }) => field_name))
  const withoutDefinition = Object.entries(values).filter(([name]) => !names.has(name))
  const all = [...(definitions ?? []), ...withoutDefinition.map(inferDefinition)]
  // Imported DHCP rules are JSON in pieces, which one stray key would spoil.
  const hasRules = importedRules(values) !== null
  return all
    .filter(({ field_name: name }) => !(hasRules && isRulePiece(name)))
    .filter(({ is_required }) => (is_required ? !onlyOptional : !onlyRequired))
    .map(
      ({ field_name: name, field_type: kind, field_options: options, is_required: required }) => {
        const value = String(values[name] ?? '')
        // `changedValues` (customValues.ts) reads these to parse the input and to detect a change.
        const dataAttributes = { 'data-kind': kind, 'data-before': value }
        const field = { name: `${PREFIX}${name}`, label: name, required, ...dataAttributes }
        if (kind !== 'boolean' && kind !== 'select')
          return (
            <Field
              key={name}
              {...field}
              defaultValue={value}
              type={kind === 'date' ? 'date' : 'text'}
              inputMode={kind === 'number' ? 'decimal' : undefined}
            />
          )
        // The current value may no longer be one of the options.
        const choices = new Set([value, ...(options ?? [])])
        choices.delete('')
        const selectOptions = [...choices].map(option => [option, option] as const)
        const yesOrNo = [
          ['true', t('yes')],
          ['false', t('no')],
        ] as const
        return (
          <SelectField
            key={name}
            {...field}
            defaultValue={value}
            options={[['', '–'], ...(kind === 'boolean' ? yesOrNo : selectOptions)]}
          />
        )
      },
    )
}

function inferDefinition([name, value]: readonly [string, CustomValue]): Definition {
  const kinds = { string: 'text', number: 'number', boolean: 'boolean' } as const
  const type = typeof value as keyof typeof kinds
  return { field_name: name, field_type: kinds[type], field_options: null, is_required: false }
}
