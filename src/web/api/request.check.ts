// Requests that must not compile. `npm run check` fails if one does; nothing imports or runs this file.
import { useData, useWholeList } from '../parts/useData'
import { call, callDryRun } from './call'
import { linkTo } from './request'
import type { Api } from './types'

export async function checkRequests(): Promise<unknown> {
  const vrf: Api.Vrf = await call({ method: 'POST', path: '/api/v1/vrfs', body: { name: 'lab' } })
  // @ts-expect-error: no such path
  await call({ method: 'POST', path: '/api/v1/vrfz', body: { name: 'lab' } })
  // @ts-expect-error: no such method
  await call({ method: 'PUT', path: '/api/v1/vrfs', body: { name: 'lab' } })
  // @ts-expect-error: no such field
  await call({ method: 'POST', path: '/api/v1/vrfs', body: { nmae: 'lab' } })
  const body = { name: 'lab', descriptoin: 'Tests' }
  // @ts-expect-error: no such field, in a variable
  await call({ method: 'POST', path: '/api/v1/vrfs', body })
  // @ts-expect-error: no such field, in a spread
  await call({ method: 'POST', path: '/api/v1/vrfs', body: { ...body } })
  await call({
    method: 'POST',
    path: '/api/v1/transactions',
    // @ts-expect-error: no such field, in a step
    body: { steps: [{ release: { id: 'alloc-1', hlod: false } }] },
  })
  // @ts-expect-error: not a text
  await call({ method: 'POST', path: '/api/v1/vrfs', body: { name: 1 } })
  // @ts-expect-error: it takes no body
  await call({ method: 'DELETE', path: '/api/v1/session', body })
  // @ts-expect-error: an answer's type cannot be named
  await call<Api.Network>({ method: 'GET', path: '/api/v1/vrfs' })
  // @ts-expect-error: the body is missing
  await call({ method: 'POST', path: '/api/v1/vrfs' })
  // @ts-expect-error: the id is missing
  await call({ method: 'DELETE', path: '/api/v1/vrfs/{id}' })
  // @ts-expect-error: an edit needs its revision
  await call({ method: 'PATCH', path: '/api/v1/vrfs/{id}', params: { id: 1 }, body: {} })
  // @ts-expect-error: it would be carried out
  await callDryRun({ method: 'POST', path: '/api/v1/vrfs', body: { name: 'lab' } })
  // @ts-expect-error: no such format
  linkTo({ path: '/api/v1/export', query: { format: 'xslx' } })
  // @ts-expect-error: another answer
  const networks: readonly Api.Network[] = await call({ method: 'GET', path: '/api/v1/vrfs' })
  return [vrf, networks]
}

export function useCheckedReads(): unknown {
  const vrfs: Api.Vrf[] | undefined = useWholeList([], { path: '/api/v1/vrfs' })
  // @ts-expect-error: no such query field
  useData([], { path: '/api/v1/vrfs', query: { limti: 1 } })
  const query = { limit: 1, cusror: '' }
  // @ts-expect-error: no such query field, in a variable
  useData([], { path: '/api/v1/vrfs', query })
  // @ts-expect-error: not a list
  useWholeList([], { path: '/api/v1/session' })
  // @ts-expect-error: another answer
  const users: Api.Users | undefined = useData([], { path: '/api/v1/vrfs' })
  return [vrfs, users]
}
