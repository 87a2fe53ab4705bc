// The request and response fields for holders, shared by addresses, blocks, networks and numbers. A holder is a name
// that the client chooses. Repeating a request with the same holder returns the same resource instead of a new one.
import { Type } from '@sinclair/typebox'
import {
  HOLDER_BYTES_MAX,
  HOLDER_ORIGIN_CHARACTERS_MAX,
  holdersOf,
  type Result,
} from '../../ledger/index.js'
import { singleLineOptions } from '../answer/schema-parts.js'

export const holderName = Type.String({
  ...singleLineOptions(1, HOLDER_BYTES_MAX),
  examples: ['prod/web-1'],
})

/** An empty name is refused. Otherwise, a script with an unset variable would allocate something new on each run. */
export const holderInput = {
  holder: Type.Optional(
    Type.String({
      ...holderName,
      description: `A name to ask by, of at most ${HOLDER_BYTES_MAX} bytes. Asking again gives the same, with 200.`,
    }),
  ),
}

export const holderOriginInput = Type.Optional(
  Type.String({
    ...singleLineOptions(1, HOLDER_ORIGIN_CHARACTERS_MAX),
    description:
      "With holder: where it runs, such as a machine's id, so that a clean-up can tell its own holders from others'.",
  }),
)

export const holderOriginSchema = Type.Optional(
  Type.String({
    description: 'As given when the address was allocated. Omitted if none, or if it is shared.',
  }),
)

export const releasedHolderInput = {
  holder: Type.Optional(
    Type.String({
      ...holderName,
      description:
        "End only this holder's share. The address stays allocated until its last holder is released.",
    }),
  ),
}

export const holdersField = [
  Type.Optional(Type.Array(Type.String(), { description: 'Who holds it. Omitted if nobody.' })),
  (thing: Parameters<typeof holdersOf>[0]) => {
    const names = holdersOf(thing)
    return names.length === 0 ? undefined : names
  },
] as const

export const REPEATED = 'What the holder already has.'

/** Omitted when not given, so that older nodes understand the command. */
export function holderOf({ holder }: { readonly holder?: string }): { holder?: string } {
  return holder === undefined ? {} : { holder }
}

/** An explicit `ttl_hours: null` makes permanent what the holder already has, whereas an omitted one changes nothing. */
export function permanenceOf(body: {
  readonly holder?: string
  readonly ttl_hours?: number | null
}): { permanent?: true } {
  return body.holder !== undefined && body.ttl_hours === null ? { permanent: true } : {}
}

export function isRepeated({ repeated }: Result): boolean {
  return repeated === true
}

/** 201 if the request created something, or 200 if it returned what the holder already had. */
export function createdOrRepeatedStatus(result: Result): 200 | 201 {
  return isRepeated(result) ? 200 : 201
}
