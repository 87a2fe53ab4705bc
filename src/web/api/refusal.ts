// Reads an error response of any of the node's APIs, and words it in the user's language.
import type { ErrorTexts, Failure, Fields } from '../errors/word-error'
import { type Language, t } from '../ui/i18n'

/** An error response, with a message for the user. */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    message: string,
    /** The field that the error refers to, such as "hostname". */
    readonly field: string | undefined,
    /** For a 503: 'known' if the request was certainly not applied. */
    readonly outcome?: string,
    /** Whether the address is held because a DHCP client may still use it. */
    readonly isHeldForClient = false,
    /** The refused step of a transaction, counted from 0. */
    readonly step?: number,
    /** All that the node said beside its sentence. */
    readonly fields: Fields = {},
  ) {
    super(message)
  }

  withMessage(message: string): Refusal {
    const { status, field, outcome, isHeldForClient, step, fields } = this
    return new Refusal(status, message, field, outcome, isHeldForClient, step, fields)
  }

  /** The reason that /api/v1 gives; for a request with steps, that of the refused step. */
  get code(): unknown {
    return this.fields.step_reason ?? this.fields.reason
  }
}

/** Covers the error formats of /api/v1, its pools, /api and /ipam. */
type ErrorBody = Fields & {
  readonly error?: string | { readonly message?: string; readonly details?: Fields }
  readonly message?: string
  readonly detail?: string
  /** For invalid values, keyed by field name. */
  readonly details?: Fields
}

/** @param body undefined if it is not JSON, such as a proxy's error page */
export async function refusalOf({ status, headers }: Response, body: unknown): Promise<Refusal> {
  const { error, message, detail, details, ...others } = (body ?? {}) as ErrorBody
  const nested = typeof error === 'object' ? error : { message: error, details }
  const fields: Fields = {
    ...nested?.details,
    ...others,
    ...JSON.parse(headers.get('IPAM-Why') ?? '{}'),
  }
  const english = message ?? detail ?? nested?.message
  const code = headers.get('IPAM-Reason') ?? String(others.reason)
  const field = fields.field ?? (code === 'invalid' ? Object.keys(details ?? {})[0] : undefined)
  const sentence =
    status === 429
      ? t('tooManyRequests', { when: waitText(headers.get('Retry-After')) })
      : typeof english === 'string'
        ? await inUsersLanguage({ code, fields: { ...fields, field }, english })
        : t('strangeAnswer', { status: String(status) })
  const shownAt =
    field ?? (String(fields.step_reason ?? code).includes('holder') ? 'holder' : undefined)
  const holder = fields.holder as Fields | null | undefined
  const isHeldForClient = holder?.kind === 'hold' && holder.mac_address !== undefined
  return new Refusal(
    status,
    sentence,
    shownAt as string | undefined,
    fields.outcome as string,
    isHeldForClient,
    fields.step as number | undefined,
    fields,
  )
}

/** Loaded on the first error, so they do not weigh on the first page. */
const errorTexts = {
  en: () => import('../errors/en.json'),
  zh: () => import('../errors/zh.json'),
  de: () => import('../errors/de.json'),
  fr: () => import('../errors/fr.json'),
  es: () => import('../errors/es.json'),
} satisfies Record<Language, () => Promise<{ readonly default: ErrorTexts }>>

export async function loadErrorTexts(): Promise<ErrorTexts> {
  return (await errorTexts[document.documentElement.lang.slice(0, 2) as Language]()).default
}

/** @returns a function that words failures in the current language */
export async function loadWording(): Promise<(failure: Failure) => string> {
  const { lang } = document.documentElement
  const [{ wordError }, texts] = await Promise.all([
    import('../errors/word-error'),
    loadErrorTexts(),
  ])
  return failure => wordError(failure, texts, lang)
}

function inUsersLanguage(failure: Failure): Promise<string> {
  // A node that fails may not serve the texts either.
  return loadWording().then(
    word => word(failure),
    () => failure.english,
  )
}

const MINUTE_SECONDS = 60

/** "in 20 seconds"; a minute if no time is given. */
function waitText(retryAfter: string | null): string {
  const seconds = Number(retryAfter) || MINUTE_SECONDS
  const format = new Intl.RelativeTimeFormat(document.documentElement.lang)
  return seconds < MINUTE_SECONDS
    ? format.format(seconds, 'second')
    : format.format(Math.ceil(seconds / MINUTE_SECONDS), 'minute')
}
