import { TextInput } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import type { Api } from '../api/types'
import { changedValues } from '../parts/customValues'
import { FieldErrorContext, fieldErrorOf } from '../parts/field-error'
import { FormButtons, textOf, useSubmit } from '../ui/Form'
import { t } from '../ui/i18n'
import { createNetwork, creationOf } from './actions'
import { useCreationScopes, useManagedVrfs } from './choices'
import { parseBlock } from './cidr'
import { Effects } from './Effects'
import { changesBetween, readForm, textsOf } from './form-values'
import { NetworkFields } from './NetworkFields'
import { networkAround } from './network-choices'
import { aroundQuery, readTree, useNetworkAround } from './tree/tree-query'
import { adoptsAddresses, useDryRun } from './useDryRun'

type Props = {
  readonly initial?: { readonly cidr: string; readonly vrf: string }
  readonly onDone: (created: Api.Network) => void
  readonly onCancel?: () => void
}

/** An error is shown at the CIDR input, unless it concerns another field. */
export function NewNetworkForm({ initial, onDone, onCancel }: Props): ReactNode {
  const vrfs = useManagedVrfs()
  const dryRun = useDryRun()
  const [scope] = useCreationScopes()
  const [typedCidr, setTypedCidr] = useState(initial?.cidr ?? '')
  const [chosenVrf, setChosenVrf] = useState(initial?.vrf)
  const parent = useNetworkAround(chosenVrf ?? vrfs[0]?.name, parseBlock(typedCidr.trim()))
  const form = useRef<HTMLFormElement>(null)
  const { refusal, isBusy, submit } = useSubmit(async data => {
    const cidr = textOf(data, 'cidr')
    const vrf = textOf(data, 'vrf') || (initial?.vrf ?? scope?.vrf ?? 'default')
    const { texts, vlans } = await readForm(data, () => readSiteAround(vrf, cidr))
    const body = {
      cidr,
      vrf,
      ...changesBetween(textsOf(), texts, vlans),
      custom_fields: form.current ? changedValues(form.current) : {},
    }
    const effects = await dryRun.confirms(creationOf(body), adoptsAddresses)
    if (!effects) return
    onDone(await createNetwork(body))
  })
  const fieldError = fieldErrorOf(refusal, form.current)
  return (
    <form ref={form} className="new-network" onSubmit={submit} onChange={dryRun.forget}>
      <TextInput
        label={t('network')}
        name="cidr"
        defaultValue={initial?.cidr}
        onChange={event => setTypedCidr(event.currentTarget.value)}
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
        <NetworkFields inheritedSite={parent?.labels.site} texts={textsOf()} />
      </FieldErrorContext>
      {vrfs.length > 1 && (
        <label>
          {t('vrf')}
          <select
            name="vrf"
            defaultValue={initial?.vrf}
            onChange={event => setChosenVrf(event.currentTarget.value)}
          >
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

async function readSiteAround(vrf: string, cidr: string): Promise<string | undefined> {
  const block = parseBlock(cidr)
  return block && networkAround(await readTree(aroundQuery(vrf, block)), vrf, block)?.labels.site
}
