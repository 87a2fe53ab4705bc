// The page for an optional addressing plan: 10.0.0.0/8 divided into countries, and those into regions of 256 addresses.
import './places.css'
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { RequireSignIn } from '../parts/RequireSignIn'
import { useData } from '../parts/useData'
import { Icon } from '../ui/Icon'
import { formatCount, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate, type PageProps } from '../ui/route'
import { NewCountry } from './CountryForm'
import { CountryPanel } from './CountryPanel'
import { RegionPanel } from './RegionPanel'
import { type Country, countriesKey } from './regions'
import { UnreadNotifications } from './UnreadNotifications'

const NEARLY_FULL_PERCENT = 85

export function PlacesPage({ subpath }: PageProps): ReactNode {
  return (
    <RequireSignIn title={t('places')}>
      <Countries picked={subpath} />
    </RequireSignIn>
  )
}

/** @param picked selects the side panel: a country's code, `code/regionId`, or `new` */
function Countries({ picked }: { readonly picked: string }): ReactNode {
  const [code, region] = picked.split('/')
  const mayCreate = useHasPermission('admin')
  const countries = useData([...countriesKey, 'all'], { path: '/ipam/countries' })
  if (!countries) return <Loading />
  const regionCount = countries.reduce((sum, { allocated_regions: n }) => sum + n, 0)
  const countriesInUse = countries.filter(({ allocated_regions: n }) => n > 0).length
  const country = countries.find(({ country_code }) => country_code === code)
  return (
    <SummaryPage
      title={t('places')}
      headline={
        regionCount === 0
          ? t('noRegions')
          : t('placesSentence', {
              regions: t('nRegions', { n: regionCount }),
              countries: t('inCountries', { n: countriesInUse }),
            })
      }
      panel={
        region ? (
          <RegionPanel key={region} id={region} onClose={() => navigate(`places/${code}`)} />
        ) : code === 'new' ? (
          mayCreate && <NewCountry onClose={() => navigate('places')} />
        ) : country ? (
          <CountryPanel key={code} country={country} onClose={() => navigate('places')} />
        ) : (
          picked !== '' && <MissingPanel list="places" />
        )
      }
    >
      <p className="way">
        <Link to="pools">{t('pools')}</Link>
      </p>
      {/* The user's unread notifications. */}
      <UnreadNotifications />
      {mayCreate && (
        <div className="bar">
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate('places/new')}>
            {t('newCountry')}
          </Button>
        </div>
      )}
      <List
        label={t('countries')}
        rows={[...countries].sort((a, b) => b.allocated_regions - a.allocated_regions)}
        columns={columns()}
        keyOf={({ country_code }) => country_code}
        isSelected={row => row === country}
      />
    </SummaryPage>
  )
}

const columns = (): Column<Country>[] => [
  {
    title: t('country'),
    cell: ({ country_code: code, country }) => (
      <Link to={`places/${code}`} className="row-link">
        <b>{country}</b>
      </Link>
    ),
  },
  {
    title: t('network'),
    cellClass: 'mono',
    cell: ({ x_start: first, x_end: last }) => `10.${first}.0.0–10.${last}.255.255`,
  },
  {
    title: t('regions'),
    cellClass: 'right num',
    cell: ({ allocated_regions: n }) => (n > 0 ? n : <span className="quiet">0</span>),
  },
  {
    title: t('free'),
    cellClass: 'right num',
    cell: ({ remaining_capacity: free, utilization_percentage: usedPercent }) => (
      <span className={usedPercent >= NEARLY_FULL_PERCENT ? 'soon-word' : ''}>
        {formatCount(free)}
      </span>
    ),
  },
]
