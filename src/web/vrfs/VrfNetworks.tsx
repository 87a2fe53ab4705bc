import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { treeOptions } from '../networks/tree/tree-query'
import { ShowMore } from '../parts/ShowMore'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { Unbroken } from '../ui/Unbroken'

/** The form below the list stays within reach. */
const FIRST_COUNT = 8
const MORE_COUNT = 100

/** The networks of a VRF, in the order of the tree. */
export function VrfNetworks({ name }: { readonly name: string }): ReactNode {
  const [limit, setLimit] = useState(FIRST_COUNT)
  const { data: part, error } = useQuery({
    ...treeOptions({ vrf: name, limit }),
    placeholderData: keepPreviousData,
  })
  if (!part) return error ? <p className="wrong-word">{error.message}</p> : <Loading />
  const networks = Array.from(part.byId.values(), ({ network }) => network)
  return (
    <section className="vrf-networks" aria-label={t('networks')}>
      {part.total === 0 ? (
        <p className="quiet">{t('vrfNoNetworks')}</p>
      ) : (
        <h3>{t('nNetworks', { n: part.total })}</h3>
      )}
      <ul>
        {networks.map(({ id, cidr, name: description }) => (
          <li key={id}>
            <Link to={`networks/${id}`} className="mono">
              <Unbroken>{cidr}</Unbroken>
            </Link>
            <span className="quiet cut">{description}</span>
          </li>
        ))}
      </ul>
      {networks.length < part.total && <ShowMore onClick={() => setLimit(limit + MORE_COUNT)} />}
    </section>
  )
}
