// What the table shows: filter, sort and columns. It lives in the URL, under the names of the API's parameters.
import { withoutEmpty } from '../api/request'
import { currentLocation, navigate, useLocation } from '../ui/route'

export const filterNames = [
  'q',
  'vrf',
  'network',
  'site',
  'tenant',
  'role',
  'state',
  'tags',
  'owner',
  'field',
  'value',
] as const
type Name = (typeof filterNames)[number] | 'sort' | 'columns'

/** An empty text is the default. */
export type View = Readonly<Record<Name, string>>

export function useView(): View {
  const { query } = useLocation()
  const names = [...filterNames, 'sort', 'columns']
  return Object.fromEntries(names.map(name => [name, query.get(name) ?? ''])) as View
}

export function changeView(changes: Partial<View>): void {
  const view = withoutEmpty({ ...Object.fromEntries(currentLocation().query), ...changes })
  const query = String(new URLSearchParams(view))
  navigate(query === '' ? 'addresses' : `addresses?${query}`, { replace: true })
}
