// The import options: the VRF, what to do with existing entries, DHCP leases and addresses in no network, the date format
// and the encoding. Changing one recomputes the preview.
import type { ReactNode } from 'react'
import { useManagedVrfs } from '../networks/choices'
import { Field, SelectField } from '../parts/Form'
import { t } from '../ui/i18n'
import { type Choices, changeChoices, type Import, usePendingChoices } from './imports'

/** The notes that suggest importing addresses without a network. */
const OUTSIDE_CODES: readonly unknown[] = ['row-networks-guessed', 'row-no-known-network']

const encodings = ['utf-8', 'windows-1252', 'windows-1250', 'windows-1251', 'gb18030', 'big5']
const leaseFileKinds = new Set([
  'netsh',
  'windows-dhcp',
  'dhcpd-leases',
  'kea-leases',
  'dnsmasq-leases',
])

type Props = { readonly importJob: Import; readonly choices: Choices }

export function ImportOptions({ importJob, choices: savedChoices }: Props): ReactNode {
  // Pending choices are those that the user has changed and the preview does not reflect yet.
  const choices = { ...savedChoices, ...usePendingChoices() }
  const existing = choices.existing ?? (choices.restore ? 'overwrite' : 'fill')
  const vrfs = useManagedVrfs()
  const mappedFields = importJob.columns.map(({ use }) => use)
  const hasLeases =
    leaseFileKinds.has(importJob.kind) ||
    (mappedFields.includes('clientId') && mappedFields.includes('expires'))
  return (
    <fieldset className="bar answers">
      {vrfs.length > 1 && (
        <SelectField
          label={t('importVrf')}
          value={choices.vrf ?? 'default'}
          onChange={vrf => changeChoices({ vrf })}
          options={vrfs.map(({ name }) => [name, name])}
        />
      )}
      <SelectField
        label={t('existingEntries')}
        value={existing}
        onChange={value => changeChoices({ existing: value })}
        options={[
          ['fill', t('fillEmpty')],
          ['overwrite', t('overwrite')],
          ['keep', t('keepUnchanged')],
        ]}
      />
      {importJob.kind === 'ipam' && (
        <SelectField
          label={t('changesSinceExport')}
          value={String(choices.restore ?? false)}
          onChange={value => changeChoices({ restore: value === 'true' })}
          options={[
            ['false', t('keepThoseChanges')],
            ['true', t('restoreFromFile')],
          ]}
        />
      )}
      {importJob.kind === 'ipam' && existing === 'overwrite' && (
        <SelectField
          label={t('emptyCells')}
          value={String(choices.clear_empty ?? false)}
          onChange={value => changeChoices({ clear_empty: value === 'true' })}
          options={[
            ['false', t('auto')],
            ['true', t('clearTheField')],
          ]}
        />
      )}
      {importJob.kind === 'dnsmasq' && (
        <TypedOption
          name="old_server"
          label={t('importOldServer')}
          placeholder="10.0.0.1/24, 10.0.1.1/24"
          value={choices.old_server}
          onChange={old_server => changeChoices({ old_server })}
        />
      )}
      {importJob.kind === 'zone-file' && (
        <TypedOption
          name="origin"
          label={t('importOrigin')}
          placeholder={t('auto')}
          value={choices.origin}
          onChange={origin => changeChoices({ origin: origin || undefined })}
        />
      )}
      {hasLeases && (
        <SelectField
          label={t('currentLeases')}
          value={String(choices.leases ?? true)}
          onChange={value => changeChoices({ leases: value === 'true' })}
          options={[
            ['false', t('skip')],
            ['true', t('importWithExpiry')],
          ]}
        />
      )}
      {(choices.outside !== undefined ||
        importJob.note_parts.flat().some(({ code }) => OUTSIDE_CODES.includes(code))) && (
        <SelectField
          label={t('addressesInNoNetwork')}
          value={String(choices.outside ?? false)}
          onChange={value => changeChoices({ outside: value === 'true' })}
          options={[
            ['false', t('auto')],
            ['true', t('importWithoutNetwork')],
          ]}
        />
      )}
      {importJob.kind === 'zone-file' && (
        <SelectField
          label={t('importZoneRecords')}
          value={String(choices.zones ?? false)}
          onChange={value => changeChoices({ zones: value === 'true' })}
          options={[
            ['false', t('importZoneIfExists')],
            ['true', t('importZoneToo')],
          ]}
        />
      )}
      {mappedFields.includes('expires') && (
        <SelectField
          label={t('dates')}
          value={choices.day_order ?? ''}
          onChange={day_order => changeChoices({ day_order })}
          options={[
            ['', t('auto')],
            ['day-first', '31/12/2030'],
            ['month-first', '12/31/2030'],
          ]}
        />
      )}
      {importJob.encoding !== null && importJob.encoding !== 'utf-8' && (
        <SelectField
          label={t('encoding')}
          value={importJob.encoding}
          onChange={encoding => changeChoices({ encoding })}
          options={[...new Set([importJob.encoding, ...encodings])].map(name => [name, name])}
        />
      )}
    </fieldset>
  )
}

type TypedProps = {
  readonly name: string
  readonly label: string
  readonly placeholder: string
  readonly value: string | undefined
  readonly onChange: (value: string) => void
}

/** Counts on Enter or when it is left, since each change sends the file again. */
function TypedOption({ value = '', onChange, ...field }: TypedProps): ReactNode {
  return (
    <Field
      {...field}
      defaultValue={value}
      onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.blur()}
      onBlur={({ currentTarget }) => {
        const typed = currentTarget.value.trim()
        if (typed !== value) onChange(typed)
      }}
    />
  )
}
