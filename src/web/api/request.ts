// Requests as the compiler checks them against the OpenAPI document, and their URLs.
import type {
  ApiRequest,
  Method,
  Path,
  RequestOptions,
  TypedRequest,
} from '../../client/types/index.js'

export type { DryRunPath, Method, Path } from '../../client/types/index.js'

/** The `params`, `query` and `body` that a method and path take. The browser sends a file in a form. */
type Fields<M extends Method, P extends Path<M>> = Omit<
  TypedRequest<M, P>,
  'method' | 'path' | 'file' | 'fileType' | keyof RequestOptions
> &
  ('file' extends keyof TypedRequest<M, P> ? { readonly body: FormData } : unknown)

export type Request<M extends Method, P extends Path<M>> = {
  readonly method: M
  readonly path: P
} & NoInfer<Fields<M, P>>

/** A GET request, without its method. */
export type Read<P extends Path<'GET'>> = { readonly path: P } & NoInfer<Fields<'GET', P>>

export type Body<M extends Method, P extends Path<M>> = Field<Fields<M, P>, 'body'>
export type Query<M extends Method, P extends Path<M>> = Field<Fields<M, P>, 'query'>
type Field<Of, Name extends string> = NonNullable<Of[Name & keyof Of]>

/**
 * Refuses a field that the request does not take. The compiler does so by itself only where an object is written in
 * place, and not for a variable or a spread.
 */
export type OnlyKnown<
  M extends Method,
  P extends Path<M>,
  InBody extends string,
  InQuery extends string,
> = {
  readonly body?:
    | { readonly [Name in InBody]?: NoInfer<IfKnown<Name, Body<M, P>>> }
    | FormData
    | undefined
  readonly query?: { readonly [Name in InQuery]?: NoInfer<IfKnown<Name, Query<M, P>>> } | undefined
}
type IfKnown<Name, Of> = string extends Name ? unknown : Name extends NamesOf<Of> ? unknown : never
type NamesOf<Of> = Of extends unknown ? keyof Of : never

/** Fields as a form or a URL gives them: the compiler checks their names, and the node their values. */
export type Entered<Fields> = { readonly [Name in keyof Fields]?: unknown }

/** Where a request goes, once the compiler has checked it. */
export type Target = Pick<ApiRequest, 'path' | 'params' | 'query'>

/** A request, once the compiler has checked it. */
export type Checked = Target & { readonly method: Method; readonly body?: object | undefined }

/** A request to preview, with the revision that it is sent with, if any. */
export type Write = Checked & { readonly ifMatch?: number | null }

/** Relative, because the console may be served under any path prefix. */
export const apiBase = new URL('../', document.baseURI)

export function urlOf({ path, params = {}, query = {} }: Target): URL {
  const filled = path.replace(/\{(\w+)\}/g, (_, name: string) =>
    encodeURIComponent(params[name] ?? ''),
  )
  const url = new URL(`.${filled}`, apiBase)
  for (const [name, value] of Object.entries(query))
    if (value !== undefined && !isBlankField(name, value)) url.searchParams.set(name, String(value))
  return url
}

/** A blank field of a form filters nothing, but the server would refuse it. A deletion's condition is never dropped. */
const isBlankField = (name: string, value: unknown): boolean =>
  String(value).trim() === '' && name !== 'if_contents'

/** Adds query fields without a check, for those by which many paths are paged. */
export const withQuery = <Given extends { readonly path: string }>(
  request: Given,
  more: Target['query'],
): Given => ({ ...request, query: { ...(request as Target).query, ...more } })

/** The URL of a link, a download or a socket. */
export const linkTo = <P extends Path<'GET'>>(read: Read<P>): URL => urlOf(read as Target)

export type ExportQuery = Query<'GET', '/api/v1/export'>

/** The download URL of an export. @param query filters; empty values are ignored */
export const exportUrl = (query: ExportQuery): string =>
  linkTo({ path: '/api/v1/export', query }).href

export const withoutEmpty = <Fields extends object>(fields: Fields): Partial<Fields> =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== '')) as Partial<Fields>
