// /ipam/countries: the table of countries, which admins may edit. A country owns a range of values of X in 10.X.Y.0/24;
// each such /24 is a "region".

import {
  type Command,
  invalid,
  type RegionCommand,
  reasonOfRefusal,
} from '../../../../ledger/index.js'
import { foldCase, omitUndefined } from '../../../../lib/index.js'
import { expectResult, Refused } from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import type { Call } from '../../../call.js'
import { type CommandResult, submit } from '../../../commands/submit.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { defineRoute, type Route } from '../../../route.js'
import { answerWithEtag, etag } from '../answers.js'
import { countryNamed, findCountry } from '../lookup.js'
import { IPAM_PATH, ipamPaths } from '../paths.js'
import { regionTotals } from '../statistics/totals.js'
import * as schemas from './country-schemas.js'

const tag = 'Countries'
const itemPaths = ipamPaths('/countries/:country')

/** The JSON serializer for the list. */
const writeCountries = jsonWriter(schemas.Countries)

const listCountries = defineRoute({
  method: 'GET',
  paths: ipamPaths('/countries'),
  id: 'ipamListCountries',
  tag,
  summary: 'List countries',
  permission: 'read',
  reads: true,
  query: schemas.ListQuery,
  answers: { 200: { description: 'All countries.', schema: schemas.Countries } },
  handle: (call, { query }) => {
    const continent = foldCase(query.continent ?? '')
    const countries = call.view.reads.regions
      .countries()
      .filter(country => continent === '' || foldCase(country.continent) === continent)
    const totals = regionTotals(call)
    return {
      status: 200,
      body: writeCountries(countries.map(country => schemas.Country.toObject(country, totals))),
    }
  },
})

const readCountry = defineRoute({
  method: 'GET',
  paths: itemPaths,
  id: 'ipamReadCountry',
  tag,
  summary: 'Read a country',
  description: 'By code or name. The ETag is for If-Match only: it does not cover usage figures.',
  permission: 'read',
  exampleId: 'IS',
  reads: true,
  answers: { 200: { description: 'The country.', schema: schemas.Country.schema } },
  handle: call => {
    const country = findCountry(call, call.param('country'))
    return {
      status: 200,
      body: schemas.Country.toJson(country, regionTotals(call)),
      headers: etag(country),
    }
  },
})

const readUtilization = defineRoute({
  method: 'GET',
  paths: ipamPaths('/countries/:country/utilization'),
  id: 'ipamReadCountryUtilization',
  tag,
  summary: "How much of a country's region capacity is used",
  permission: 'read',
  reads: true,
  answers: {
    200: {
      description: 'In total, and per X (second octet).',
      schema: schemas.CountryUtilization.schema,
    },
  },
  handle: call => {
    const country = findCountry(call, call.param('country'))
    return { status: 200, body: schemas.CountryUtilization.toJson(country, regionTotals(call)) }
  },
})

const createCountry = defineRoute({
  method: 'POST',
  paths: ipamPaths('/countries'),
  id: 'ipamCreateCountry',
  tag,
  summary: 'Add a country',
  permission: 'admin',
  body: schemas.NewCountry,
  example: {
    country_code: 'IS',
    country: 'Iceland',
    continent: 'Europe',
    x_start: 228,
    x_end: 229,
  },
  answers: { 201: { description: 'The country.', schema: schemas.Country.schema } },
  handle: async (call, { body }) => {
    const command = {
      type: 'country.create',
      code: body.country_code.toUpperCase(),
      name: body.country,
      continent: body.continent,
      xFirst: body.x_start,
      xLast: body.x_end,
    } as const
    const submitted = await submitCountry(call, command, body)
    return countryAnswer(call, submitted, `${IPAM_PATH}/countries/${command.code}`)
  },
})

const updateCountry = defineRoute({
  method: 'PATCH',
  paths: itemPaths,
  id: 'ipamUpdateCountry',
  tag,
  summary: 'Change a country',
  description:
    'Omitted fields are unchanged. Each region belongs to the country whose range now includes its X octet.',
  permission: 'admin',
  conditional: true,
  body: schemas.CountryChange,
  example: { x_end: 230 },
  answers: { 200: { description: 'The updated country.', schema: schemas.Country.schema } },
  handle: async (call, { body }) => {
    const set: Command<'country.update'>['set'] = omitUndefined({
      name: body.country,
      continent: body.continent,
      xFirst: body.x_start,
      xLast: body.x_end,
    })
    const ifRevision = ifMatchRevision(call)
    const code = await codeOf(call)
    return countryAnswer(
      call,
      await submitCountry(call, { type: 'country.update', code, ifRevision, set }, body),
    )
  },
})

const deleteCountry = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'ipamDeleteCountry',
  tag,
  summary: 'Delete a country',
  description: 'Its regions stay, without a country.',
  permission: 'admin',
  previewable: true,
  conditional: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const ifRevision = ifMatchRevision(call)
    const code = await codeOf(call)
    const submitted = await submit(call, { type: 'country.delete', code, ifRevision }, undefined)
    return { status: 204, body: null, headers: submitted.headers }
  },
})

/** Resolves the country in the path to its code. An unknown name is passed on for the state machine to handle. */
async function codeOf(call: Call): Promise<string> {
  // A linearizable read, so that a country that was just added or renamed is found.
  await call.awaitLinearizableRead()
  const nameOrCode = call.param('country')
  return countryNamed(call, nameOrCode)?.code ?? nameOrCode
}

/** Maps the field names in the state machine's errors to those of this API. */
const fieldNames: { readonly [field: string]: string } = {
  name: 'country',
  x_first: 'x_start',
  x_last: 'x_end',
}

async function submitCountry(
  call: Call,
  command: RegionCommand,
  body: unknown,
): Promise<CommandResult> {
  try {
    return await submit(call, command, body)
  } catch (error) {
    if (!(error instanceof Refused) || error.refusal.code !== 'invalid') throw error
    const { refusal, replayedFrom } = error
    const field = fieldNames[refusal.field] ?? refusal.field
    throw new Refused(invalid(field, refusal.value, reasonOfRefusal(refusal)).refusal, replayedFrom)
  }
}

function countryAnswer(call: Call, submitted: CommandResult, location?: string) {
  const { country } = expectResult(submitted.result, 'country')
  return answerWithEtag(
    submitted,
    country,
    schemas.Country.toJson(country, regionTotals(call)),
    location,
  )
}

export const countryRoutes: readonly Route[] = [
  listCountries,
  createCountry,
  readUtilization,
  readCountry,
  updateCountry,
  deleteCountry,
]
