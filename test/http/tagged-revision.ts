// The revision that a response's body must have.

/** The `revision` field that matches the response's ETag. */
export function taggedRevision({ headers }: { readonly headers: Headers }): { revision: number } {
  return { revision: Number(/\d+/.exec(headers.get('etag') ?? '')?.[0]) }
}
