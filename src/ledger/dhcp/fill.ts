// How full a scope is. Lists, alerts and metrics share this one threshold.

export const scopeFills = ['ok', 'nearly-full', 'full'] as const
export type ScopeFill = (typeof scopeFills)[number]

/** The addresses of a scope's ranges, and those of them that can be leased. */
export type ScopeUse = { readonly size: number; readonly free: number }

const NEARLY_FULL_PERCENT = 90

/** A scope without ranges serves only static addresses, and cannot fill. */
export function fillOfScope({ size, free }: ScopeUse): ScopeFill {
  if (size === 0) return 'ok'
  if (free === 0) return 'full'
  return (size - free) * 100 >= size * NEARLY_FULL_PERCENT ? 'nearly-full' : 'ok'
}
