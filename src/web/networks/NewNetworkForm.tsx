import { TextInput } from '@mantine/core'
import { type ReactNode, useRef } from 'react'
import { FormButtons, textOf, useSubmit } from '../look/Form'
import { t } from '../look/i18n'
import { changedValues } from '../parts/customValues'
import { FieldErrorContext, fieldErrorOf } from '../parts/field-error'
import { createNetwork, creationOf } from './actions'
import { useCreationScopes, useManagedVrfs, useVlans } from './choices'
import { parseBlock } from './cidr'
import { Effects } from './Effects'
import { changesBetween, textsOf, textsWithVlanOfSite } from './form-values'
import { NetworkFields } from './NetworkFields'
import { networkAround } from './network-choices'
import { useNetworkTree } from './tree-query'
import { adoptsAddresses, useDryRun } from './useDryRun'

type Props = { readonly onDone: () => void; readonly onCancel?: () => void }

/** An error is shown at the CIDR input, unless it concerns another field. */
export function NewNetworkForm({ onDone, onCancel }: Props): ReactNode {
  const [vrfs, vlans, dryRun] = [useManagedVrfs(), useVlans(), useDryRun()]
  const [scope] = useCreationScopes()
  const tree = useNetworkTree()
  const form = useRef<HTMLFormElement>(null)
  const { refusal, isBusy, submit } = useSubmit(async data => {
    const cidr = textOf(data, 'cidr')
    const vrf = textOf(data, 'vrf') || (scope?.vrf ?? 'default')
    const site = networkAround(tree, vrf, parseBlock(cidr))?.labels.site
    const body = {
      cidr,
      vrf,
      ...changesBetween(textsOf(), await textsWithVlanOfSite(data, vlans, site), vlans),
      custom_fields: form.current ? changedValues(form.current) : {},
    }
    const effects = await dryRun.confirms(creationOf(body), adoptsAddresses)
    if (!effects) return
    await createNetwork(body, effects)
    onDone()
  })
  const fieldError = fieldErrorOf(refusal, form.current)
  return (
    <form ref={form} className="new-network" onSubmit={submit} onChange={dryRun.forget}>
      <TextInput
        label={t('network')}
        name="cidr"
        placeholder={scope?.cidr ?? '10.0.0.0/8'}
        error={!fieldError && refusal?.message}
        required
        withAsterisk={false}
        autoFocus
        autoComplete="off"
        spellCheck={false}
        classNames={{ input: 'mono' }}
      />
      <FieldErrorContext value={fieldError}>
        <NetworkFields texts={textsOf()} />
      </FieldErrorContext>
      {vrfs.length > 1 && (
        <label>
          {t('vrf')}
          <select name="vrf">
            {vrfs.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
      )}
      {dryRun.effects && <Effects effects={dryRun.effects} />}
      <FormButtons
        action={t(dryRun.effects && adoptsAddresses(dryRun.effects) ? 'createAndAdopt' : 'create')}
        isBusy={isBusy}
        onCancel={onCancel}
      />
    </form>
  )
}
