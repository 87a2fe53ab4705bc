// A dry run counts what it finds, and shows the first few.

export const SHOWN_MAX = 10

/** `first` has only what the caller may see. */
export type Some<Item> = { readonly count: number; readonly first: readonly Item[] }

export function someOf<Item>(seen: readonly Item[], count = seen.length): Some<Item> {
  return { count, first: seen.slice(0, SHOWN_MAX) }
}
