import { Button } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import { useHasPermission } from '../api/session'
import { percentText } from '../networks/usage-bar'
import { ActionButton } from '../parts/ActionButton'
import { Field, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { useData } from '../parts/useData'
import { LinkMaker } from '../sharing/LinkMaker'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { EditCountry } from './CountryForm'
import { ReservedRegions } from './ReservedRegions'
import { type Country, countriesKey, createRegion, reserveRegion } from './regions'
import { UsageAlert } from './UsageAlert'

type Props = { readonly country: Country; readonly onClose: () => void }

/** A country's regions (its /24 networks), its reservations and its next free region. */
export function CountryPanel({ country, onClose }: Props): ReactNode {
  const { country_code: code, country: name, allocated_regions: regionCount } = country
  const [mayCreate, isAdmin] = [useHasPermission('update'), useHasPermission('admin')]
  const [isEditing, setEditing] = useState(false)
  const queryKey = [...countriesKey, code]
  const regions = useData(queryKey, {
    path: '/ipam/regions',
    query: { country_code: code, page_size: 100 },
  })
  const lastMonth = useData(
    [...queryKey, 'month'],
    { path: '/ipam/statistics/trends', query: { country_code: code, resource_type: 'host' } },
    regionCount > 0,
  )?.summary
  const total = regions?.pagination.total_count ?? 0
  const shown = regions?.results ?? []
  if (isEditing) return <EditCountry country={country} onClose={() => setEditing(false)} />
  return (
    <Panel title={name} onClose={onClose}>
      {mayCreate && country.remaining_capacity > 0 && <NextRegion code={code} />}
      <ReservedRegions country={country} />
      {regionCount > 0 && <h3>{t('regions')}</h3>}
      <ul className="regions">
        {shown.map(({ region_id: id, region_name, cidr, utilization }) => (
          <li key={id}>
            <Link to={`places/${code}/${id}`} className="mono">
              {cidr}
            </Link>
            <span className="cut grow">{region_name}</span>
            <span className="num quiet">{percentText(utilization)}</span>
          </li>
        ))}
      </ul>
      {total > shown.length && <p className="quiet">{t('andMore', { n: total - shown.length })}</p>}
      {lastMonth && (
        <p className="quiet">
          {t('addressesLast30Days', {
            made: lastMonth.total_allocations,
            gone: lastMonth.total_releases,
          })}
        </p>
      )}
      <section className="more-deeds">
        {isAdmin && (
          <Button variant="default" onClick={() => setEditing(true)}>
            {t('edit')}
          </Button>
        )}
        {regionCount > 0 && (
          <>
            <UsageAlert type="country" id={code} name={name} />
            <LinkMaker type="country" id={code} name={name} />
          </>
        )}
      </section>
    </Panel>
  )
}

/** Creates or reserves the next free region. */
function NextRegion({ code }: { readonly code: string }): ReactNode {
  const nameInput = useRef<HTMLInputElement>(null)
  const nextRegion = useData([...countriesKey, code, 'next'], {
    path: '/ipam/regions/preview-next',
    query: { country: code },
  })
  if (!nextRegion) return null
  const reserve = async (): Promise<void> => {
    await reserveRegion(nextRegion, nameInput.current?.value.trim() ?? '')
    if (nameInput.current) nameInput.current.value = ''
  }
  return (
    <Form
      button={t('takeValue', { value: nextRegion.cidr })}
      others={<ActionButton work={reserve}>{t('reserveRegion')}</ActionButton>}
      send={async (readField, form) => {
        await createRegion(code, readField('region_name'))
        form.reset()
      }}
    >
      <Field name="region_name" ref={nameInput} label={t('nextRegionName')} required />
    </Form>
  )
}
