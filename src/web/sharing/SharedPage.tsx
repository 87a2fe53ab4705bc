// The page that a public link opens. It needs no account.
import '../parts/parts.css'
import './shared.css'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { call } from '../api/call'
import { ConnectionBanner } from '../frame/ConnectionBanner'
import { isMissing } from '../parts/useData'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { Unbroken } from '../ui/Unbroken'

export function SharedPage({ token }: { readonly token: string }): ReactNode {
  const { data, error } = useQuery({
    queryKey: ['shared', token],
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/ipam/shares/{share}', params: { share: token } }, { signal }),
  })
  if (isMissing(error)) return <Card title={t('linkExpiredOrRevoked')} />
  // `ConnectionBanner` is a banner for connection problems.
  if (!data)
    return (
      <>
        <ConnectionBanner />
        <Loading />
      </>
    )
  const { shared_by: name, resource_data: resource } = data
  const tags = Object.entries(resource.tags ?? {}).map(([key, value]) => value || key)
  const facts: readonly (readonly [name: string, value: ReactNode])[] = [
    [
      t('network'),
      resource.cidr && (
        <span className="mono">
          <Unbroken>{resource.cidr}</Unbroken>
        </span>
      ),
    ],
    [
      t('address'),
      resource.hostname && (
        <span className="mono">
          <Unbroken>{resource.ip_address}</Unbroken>
        </span>
      ),
    ],
    [t('regions'), resource.region_count],
    [t('hosts'), resource.host_count],
    [t('usage'), resource.utilization !== undefined && `${resource.utilization} %`],
    [t('tags'), tags.join(', ')],
  ]
  return (
    <Card
      title={
        resource.country_name ??
        resource.region_name ??
        resource.hostname ??
        resource.ip_address ??
        ''
      }
    >
      <dl>
        {facts
          .filter(([, value]) => value != null && value !== false && value !== '')
          .map(([fact, value]) => (
            <div key={fact}>
              <dt>{fact}</dt>
              <dd>{value}</dd>
            </div>
          ))}
      </dl>
      <p className="quiet">{t('sharedBy', { name })}</p>
    </Card>
  )
}

type CardProps = { readonly title: string; readonly children?: ReactNode }

function Card({ title, children }: CardProps): ReactNode {
  return (
    <main className="shared">
      <title>{`${title} · ipam`}</title>
      <p className="brand">
        ip<b>am</b>
      </p>
      <section>
        <h1>{title}</h1>
        {children}
      </section>
    </main>
  )
}
