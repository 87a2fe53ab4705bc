// Translation and locale formatting. Each language is one file in ../texts; all but English are loaded on demand.

import { now } from '../api/clock'
import { makeStore } from '../api/store'
import en from '../texts/en.json'
import { asPowerOfTwo } from './power-of-two'

/** A string, or its plural forms (`one`, `other` and so on). */
export type Text = string | { readonly [form in Intl.LDMLPluralRule]?: string }
type Texts = { readonly [key in keyof typeof en]: Text }
export type TextKey = keyof Texts

export const languages = {
  en: 'English',
  zh: '中文',
  de: 'Deutsch (maschinell übersetzt)',
  fr: 'Français (traduction automatique)',
  es: 'Español (traducción automática)',
} as const
export type Language = keyof typeof languages

const translations = {
  en: async () => ({ default: en }),
  zh: () => import('../texts/zh.json'),
  de: () => import('../texts/de.json'),
  fr: () => import('../texts/fr.json'),
  es: () => import('../texts/es.json'),
} satisfies Record<Language, () => Promise<{ readonly default: Partial<Texts> }>>

const currentLanguage = makeStore<Language>('en')
export const useLanguage = currentLanguage.use
/** A translation may lack the newest texts until the next release. */
let texts: Partial<Texts> = en

export async function loadLanguage(language: Language): Promise<void> {
  texts = (await translations[language]()).default
  document.documentElement.lang = language === 'zh' ? 'zh-CN' : language
  currentLanguage.set(language)
}

const STORAGE_KEY = 'ipam.language'

export function chooseLanguage(language: Language): void {
  localStorage.setItem(STORAGE_KEY, language)
  void loadLanguage(language)
}

/** The saved choice, or else the browser's first supported language. */
export function preferredLanguage(): Language {
  const candidates = [localStorage.getItem(STORAGE_KEY), ...navigator.languages]
  const supported = candidates
    .map(name => name?.slice(0, 2))
    .find(name => name && name in languages)
  return (supported ?? 'en') as Language
}

export type Values = { readonly [name: string]: string | number | bigint }

/** Translates a text. @param values for its {placeholders}; `n` also selects the plural form */
export const t = (key: TextKey, values?: Values): string =>
  translate(texts, currentLanguage.get(), key, values)

export function translate(
  from: Partial<Texts>,
  language: Language,
  key: TextKey,
  values?: Values,
): string {
  const text = from[key]
  if (text === undefined) return fillPlaceholders(en[key], 'en', values)
  return fillPlaceholders(text, language, values)
}

/** Right-to-left values get bidi isolation, so they do not reorder the numbers beside them. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc]/

function fillPlaceholders(text: Text, language: Language, values: Values = {}): string {
  const form =
    typeof text === 'string'
      ? text
      : (text[pluralFormFor(Number(values.n), language)] ?? text.other ?? '')
  return form.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = values[name]
    if (typeof value === 'string') return RIGHT_TO_LEFT.test(value) ? `\u2068${value}\u2069` : value
    return value === undefined ? '' : formatCount(value)
  })
}

/** Zero always takes the plural, even in French, because most singular texts spell out "one". */
const pluralFormFor = (n: number, language: Language): Intl.LDMLPluralRule =>
  n === 0 ? 'other' : new Intl.PluralRules(language).select(n)

/** The locale for numbers and dates: the browser's regional variant of the current language, if it has one. */
function locale(): string {
  const language = currentLanguage.get()
  const regional = navigator.languages.find(name => name.startsWith(`${language}-`))
  return regional ?? (language === 'en' ? 'en-GB' : language)
}

/** Formats a number as "65,536", or as the nearest power of two ("2⁷²") if it is too long to read. */
export function formatCount(value: number | bigint): string {
  return value < 1_000_000_000 ? value.toLocaleString(locale()) : asPowerOfTwo(value)
}

/** Formats with one decimal place: "3.0". */
export const tenths = (value: number): string =>
  value.toLocaleString(locale(), { minimumFractionDigits: 1, maximumFractionDigits: 1 })

const SECOND_MS = 1000
const units = [
  ['day', 86_400 * SECOND_MS],
  ['hour', 3600 * SECOND_MS],
  ['minute', 60 * SECOND_MS],
] as const
/** Beyond this many days, show the date instead of a relative time. */
const RELATIVE_DAYS_MAX = 14
const RELATIVE_SECONDS_MAX = 60

/** A relative time or a short date: "in 5 hr.", "21 Feb". */
export function formatRelativeTime(time: string): string {
  const offsetMs = Date.parse(time) - now()
  // Use the largest unit that fits at least one and a half times.
  const [unit, unitMs] = units.find(([, length]) => Math.abs(offsetMs) >= 1.5 * length) ?? units[2]
  if (unit === 'day' && Math.abs(offsetMs) > RELATIVE_DAYS_MAX * unitMs)
    return formatDay(new Date(time))
  const format = new Intl.RelativeTimeFormat(locale(), { style: 'short', numeric: 'auto' })
  const amount = Math.round(offsetMs / unitMs)
  // Zero seconds reads "now"; zero minutes would read "this minute".
  return format.format(amount, amount === 0 ? 'second' : unit)
}

/** How long ago something was, down to the second: "32 sec ago", "5 min ago". */
export function formatAge(ageMs: number): string {
  const seconds = Math.round(ageMs / SECOND_MS)
  if (seconds >= RELATIVE_SECONDS_MAX)
    return formatRelativeTime(new Date(now() - ageMs).toISOString())
  const format = new Intl.RelativeTimeFormat(locale(), { style: 'short', numeric: 'auto' })
  return format.format(-seconds, 'second')
}

function formatDay(date: Date): string {
  const isThisYear = date.getFullYear() === new Date(now()).getFullYear()
  const year = isThisYear ? {} : { year: 'numeric' as const }
  return date.toLocaleDateString(locale(), { day: 'numeric', month: 'short', ...year })
}

export const isToday = (time: string): boolean =>
  new Date(time).toDateString() === new Date(now()).toDateString()

/** The time of day if it is today, otherwise the date. */
export function formatTimeOrDay(time: string, { withSeconds = false } = {}): string {
  const date = new Date(time)
  if (!isToday(time)) return formatDay(date)
  const second = withSeconds ? '2-digit' : undefined
  return date.toLocaleTimeString(locale(), {
    hour: '2-digit',
    minute: '2-digit',
    second,
    hourCycle: 'h23',
  })
}

/** For tooltips: the local time, and UTC if that differs. */
export function exactTime(time: string): string {
  const local = new Date(time).toLocaleString(locale(), { dateStyle: 'medium', timeStyle: 'long' })
  if (new Date(time).getTimezoneOffset() === 0) return local
  return `${local}\n${time.replace('T', ' ').replace(/(\.\d+)?Z$/, ' UTC')}`
}
