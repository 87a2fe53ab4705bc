// Edits the country table. A country owns a range of X values in 10.X.Y.0/24.
// The default countries exist only in memory until the first edit stores them. They are stored unchanged, with
// timestamps of 0, so their ETags stay the same.

import { assert, because, isFailure } from '../../../lib/index.js'
import { checkLine, checkRevision } from '../../core/checks.js'
import { checkPlainName } from '../../core/claims/region-checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { imageOf } from '../../declarations/record.js'
import { OCTET_VALUES } from '../../space/networks/region-cidr.js'
import { COUNTRIES_MAX } from './commands.js'
import { Country } from './entities.js'

/** Only the shape of ISO 3166-1 alpha-2 is checked, not which codes exist. */
const CODE = /^[A-Z]{2}$/
/** In code points. */
const NAME_CHARACTERS_MIN = 2
const CONTINENT_CHARACTERS_MAX = 100

type CountryFacts = Pick<Country, 'name' | 'continent' | 'xFirst' | 'xLast'>

export function createCountry(
  context: CommandContext,
  command: Command<'country.create'>,
): Decision {
  const { code, name, continent, xFirst, xLast } = command
  const { countries } = context.state
  const facts = { name, continent, xFirst, xLast }
  const refused =
    (CODE.test(code) ? null : invalid('code', code, 'must be two capital letters')) ??
    (countries.find(code) === null ? null : refuse({ code: 'country-exists', country: code })) ??
    checkCountryLimit(countries.size) ??
    checkFacts(context, facts, null)
  if (refused !== null) return refused
  storeDefaults(context)
  const { timeMs, revision } = context
  const id = context.rows.nextId('country')
  const country = { id, code, ...facts, createdMs: timeMs, updatedMs: timeMs, revision }
  save(context, country)
  context.record('country.created', 'country', id, null, imageOf(Country, country))
  return answer({ type: 'country', country })
}

export function updateCountry(
  context: CommandContext,
  command: Command<'country.update'>,
): Decision {
  const found = findCountry(context, command)
  if (isFailure(found)) return found
  const { name, continent, xFirst, xLast } = { ...found, ...command.set }
  const facts = { name, continent, xFirst, xLast }
  const refused = checkFacts(context, facts, found.id)
  if (refused !== null) return refused
  const { timeMs: updatedMs, revision } = context
  const country = { ...found, ...facts, updatedMs, revision }
  if (changesNothing(context, found, country)) return answer({ type: 'country', country: found })
  storeDefaults(context)
  save(context, country)
  const images = [imageOf(Country, found), imageOf(Country, country)] as const
  context.record('country.updated', 'country', country.id, ...images)
  return answer({ type: 'country', country })
}

/** The country's regions remain, without a country. */
export function deleteCountry(
  context: CommandContext,
  command: Command<'country.delete'>,
): Decision {
  const found = findCountry(context, command)
  if (isFailure(found)) return found
  const { id } = found
  storeDefaults(context)
  context.rows.countries.delete(id)
  context.state.countries.delete(id)
  context.record('country.deleted', 'country', id, imageOf(Country, found), null)
  return done()
}

function findCountry(
  { state }: CommandContext,
  { code, ifRevision }: { readonly code: string; readonly ifRevision: number | null },
): Country | Refused {
  const country = state.countries.find(code)
  if (country === null) return refuse({ code: 'country-not-found', country: code })
  return checkRevision(ifRevision, country.revision) ?? country
}

/** Stores the default countries on the table's first edit. */
function storeDefaults(context: CommandContext): void {
  const { rows, state } = context
  const { countries } = state
  if (countries.isEdited) return
  for (const country of countries.all()) {
    const id = rows.nextId('country')
    assert(id === country.id, 'the default countries have the first numbers of their sequence')
    rows.countries.save(country)
    context.record('country.created', 'country', id, null, imageOf(Country, country))
  }
  countries.markEdited()
}

function save({ rows, state }: CommandContext, country: Country): void {
  rows.countries.save(country)
  state.countries.put(country)
}

/** Checked before the range, since a full table has no free range either. */
function checkCountryLimit(countryCount: number): Refused | null {
  if (countryCount < COUNTRIES_MAX) return null
  return refuse({ code: 'too-many-countries', max: COUNTRIES_MAX })
}

/** @param id the country's id; null for a new one */
function checkFacts(
  context: CommandContext,
  facts: CountryFacts,
  id: number | null,
): Refused | null {
  const { name, continent, xFirst, xLast } = facts
  const others = context.state.countries.all().filter(country => country.id !== id)
  return (
    checkPlainName('name', name, NAME_CHARACTERS_MIN) ??
    checkLine('continent', continent, CONTINENT_CHARACTERS_MAX) ??
    checkOctet('x_first', xFirst, 0) ??
    checkOctet('x_last', xLast, xFirst) ??
    checkNameFree(name, others) ??
    checkRangeFree({ xFirst, xLast }, others)
  )
}

function checkOctet(field: string, x: number, from: number): Refused | null {
  return Number.isInteger(x) && x >= from && x < OCTET_VALUES
    ? null
    : invalid(field, x, because('whole-number-between', { min: from, max: OCTET_VALUES - 1 }))
}

function checkNameFree(name: string, others: readonly Country[]): Refused | null {
  const lower = name.toLowerCase()
  const other = others.find(country => country.name.toLowerCase() === lower)
  return other === undefined ? null : refuse({ code: 'country-exists', country: other.code })
}

function checkRangeFree(
  { xFirst, xLast }: Pick<Country, 'xFirst' | 'xLast'>,
  others: readonly Country[],
): Refused | null {
  const other = others.find(country => country.xFirst <= xLast && xFirst <= country.xLast)
  if (other === undefined) return null
  return refuse({
    code: 'country-range-taken',
    country: other.code,
    xFirst: other.xFirst,
    xLast: other.xLast,
  })
}
