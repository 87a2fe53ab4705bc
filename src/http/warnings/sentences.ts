// The shape of a table of warnings.

/** A sentence for each code: what happened, and what to do about it. */
export type Sentences<Warning extends { readonly code: string }> = {
  readonly [Code in Warning['code']]: (warning: Extract<Warning, { readonly code: Code }>) => string
}
