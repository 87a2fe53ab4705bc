// Questions that a file leaves open. Each answer recomputes the import plan.
import type { ReactNode } from 'react'
import { t } from '../look/words'
import { Choice } from '../parts/Form'
import { type Choices, choose, type Import, useWanted } from './imports'

const encodings = ['utf-8', 'windows-1252', 'windows-1250', 'windows-1251', 'gb18030', 'big5']
const leaseFiles = new Set(['netsh', 'windows-dhcp', 'dhcpd-leases', 'kea-leases'])

type Props = { readonly one: Import; readonly choices: Choices }

export function Answers({ one, choices: answered }: Props): ReactNode {
  const choices = { ...answered, ...useWanted() }
  const uses = one.columns.map(({ use }) => use)
  const hasLeases =
    leaseFiles.has(one.kind) || (uses.includes('clientId') && uses.includes('expires'))
  return (
    <fieldset className="bar answers">
      <Choice
        label={t('isThere')}
        value={choices.existing ?? 'fill'}
        onChange={existing => choose({ existing })}
        options={[
          ['fill', t('fillEmpty')],
          ['overwrite', t('takeTheirs')],
          ['keep', t('keepOurs')],
        ]}
      />
      {hasLeases && (
        <Choice
          label={t('leases')}
          value={String(choices.leases ?? false)}
          onChange={value => choose({ leases: value === 'true' })}
          options={[
            ['false', t('leaveOut')],
            ['true', t('leasesToo')],
          ]}
        />
      )}
      {uses.includes('expires') && (
        <Choice
          label={t('days')}
          value={choices.day_order ?? ''}
          onChange={day_order => choose({ day_order })}
          options={[
            ['', t('asFound')],
            ['day-first', '31/12/2030'],
            ['month-first', '12/31/2030'],
          ]}
        />
      )}
      {one.encoding !== null && one.encoding !== 'utf-8' && (
        <Choice
          label={t('letters')}
          value={one.encoding}
          onChange={encoding => choose({ encoding })}
          options={[...new Set([one.encoding, ...encodings])].map(name => [name, name])}
        />
      )}
    </fieldset>
  )
}
