// Refusals for import sources and their steps. `what` and `taken` are addresses, ranges or CIDRs.

export type SourceRefusal =
  | { readonly code: 'source-not-found'; readonly name: string }
  | { readonly code: 'source-not-yours'; readonly name: string }
  /** The source has run, or was forgotten, since the run was planned. */
  | { readonly code: 'source-changed'; readonly name: string }
  | { readonly code: 'source-running'; readonly name: string; readonly uid: string }
  | { readonly code: 'too-many-sources'; readonly max: number }
  | { readonly code: 'not-owned-by-source'; readonly name: string; readonly what: string }
  /** A DHCP client may use the address until then, so the source cannot give it to another row. */
  | {
      readonly code: 'source-awaits-lease'
      readonly ip: string
      readonly mac: string
      readonly until: string
    }
  | {
      readonly code: 'source-cannot-take'
      readonly what: string
      readonly why: 'holder' | 'source'
    }
  /** The source that was to receive the entry no longer lists it, or was forgotten. */
  | { readonly code: 'source-cannot-hand-over'; readonly what: string }
  | {
      readonly code: 'source-cannot-remove'
      readonly what: string
      readonly why: 'holder' | 'dhcp' | 'facet' | 'contents' | 'source'
      /** With `contents`: the first thing in the network that the source does not own, if the caller may see it. */
      readonly taken?: string
    }
