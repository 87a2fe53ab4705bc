import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useHasPermission } from '../api/session'
import { parseBlock } from '../networks/cidr'
import { useNetworkAround } from '../networks/tree/tree-query'
import { MissingPanel } from '../parts/Missing'
import { Panel } from '../parts/Page'
import { useItem } from '../parts/useData'
import { LinkMaker } from '../sharing/LinkMaker'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Comments } from './Comments'
import { EditRegion } from './EditRegion'
import { countriesKey } from './regions'
import { UsageAlert } from './UsageAlert'

type Props = { readonly id: string; readonly onClose: () => void }

/** The details and comments of a region (a country's /24). Its addresses are on its network's page. */
export function RegionPanel({ id, onClose }: Props): ReactNode {
  const region = useItem([...countriesKey, 'region', id], {
    path: '/ipam/regions/{id}',
    params: { id },
  })
  // The network trees of all VRFs.
  const around = useNetworkAround('default', parseBlock(region?.cidr ?? ''))
  const mayEdit = useHasPermission('update')
  const [isEditing, setEditing] = useState(false)
  if (region === null) return <MissingPanel list="places" />
  if (!region) return null
  if (isEditing) return <EditRegion region={region} onClose={() => setEditing(false)} />
  const { region_name: name, cidr, allocated_hosts: used, capacity, owner, description } = region
  return (
    <Panel title={name} onClose={onClose}>
      <dl>
        <dt>{t('network')}</dt>
        <dd className="mono">{cidr}</dd>
        <dt>{t('usage')}</dt>
        <dd>{t('addressesUsed', { used, all: capacity })}</dd>
        {owner && (
          <>
            <dt>{t('owner')}</dt>
            <dd>{owner}</dd>
          </>
        )}
        {description && (
          <>
            <dt>{t('description')}</dt>
            <dd>{description}</dd>
          </>
        )}
      </dl>
      {around?.cidr === cidr && (
        <p className="way">
          <Link to={`networks/${around.id}`}>{t('viewAddresses')}</Link>
        </p>
      )}
      <Comments regionId={id} />
      <section className="more-deeds">
        {mayEdit && (
          <Button variant="default" onClick={() => setEditing(true)}>
            {t('edit')}
          </Button>
        )}
        <UsageAlert type="region" id={id} name={name} />
        <LinkMaker type="region" id={id} name={`${cidr} ${name}`} />
      </section>
    </Panel>
  )
}
