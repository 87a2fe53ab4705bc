import { type ReactNode, useState } from 'react'
import { CopyForm } from '../networks/CopyNetwork'
import { SelectField } from '../parts/Form'
import { t } from '../ui/i18n'
import type { SiteFormProps } from './sites'

/** Asks for a target for each outermost network of the site. One copy covers one VRF. */
export function CopySite({ site, onClose }: SiteFormProps): ReactNode {
  const vrfs = [...new Set(site.networks.map(({ vrf }) => vrf))]
  const [vrf, setVrf] = useState(vrfs[0] ?? '')
  const [first, ...others] = site.networks.filter(each => each.depth === 0 && each.vrf === vrf)
  const companions = others.map(other => ({ ...other, isProposed: true }))
  return (
    <>
      {vrfs.length > 1 && (
        <SelectField
          label={t('vrf')}
          value={vrf}
          onChange={setVrf}
          options={vrfs.map(name => [name, name])}
        />
      )}
      {first && <CopyForm key={vrf} network={first} companions={companions} onClose={onClose} />}
    </>
  )
}
