// /ipam/interpret: resolves an address 10.X.Y.Z to its continent and country (by X), region (10.X.Y.0/24) and host.
import { Type } from '@sinclair/typebox'
import { type Address, type Country, formatAddress } from '../../../ledger/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import { jsonWriter } from '../../answer/json-writer.js'
import { noExtraFields } from '../../answer/schema-parts.js'
import { defineRoute, type Route } from '../../route.js'
import { hostSchema, presentHosts } from './hosts/host-view.js'
import { addressOf } from './hosts/hosts-read.js'
import { hostAt, isRegion } from './lookup.js'
import { ipamPaths } from './paths.js'
import { octetsOf, presentRegion, regionSchema } from './regions/region-view.js'
import { octet } from './shared-schemas.js'

const CountryOfAddress = Type.Object(
  {
    resource_id: Type.String(),
    country_code: Type.String(),
    country: Type.String(),
    x_start: octet,
    x_end: octet,
  },
  { title: 'IpamCountryOfAddress', ...noExtraFields },
)

const Interpretation = Type.Object(
  {
    ip_address: Type.String(),
    x_octet: octet,
    y_octet: octet,
    z_octet: octet,
    continent: Type.Optional(Type.String()),
    country: Type.Optional(CountryOfAddress),
    region: Type.Optional(regionSchema),
    host: Type.Optional(hostSchema),
  },
  { title: 'IpamInterpretation', ...noExtraFields },
)
const writeInterpretation = jsonWriter(Interpretation)

const interpret = defineRoute({
  method: 'POST',
  paths: ipamPaths('/interpret'),
  id: 'ipamInterpret',
  tag: 'Countries',
  summary: 'Country, region and host of an address',
  description: 'Continent, country, region and host, where they exist.',
  permission: 'read',
  body: Type.Object(
    { ip_address: Type.String({ maxLength: 50, examples: ['10.5.23.100'] }) },
    noExtraFields,
  ),
  example: { ip_address: '10.5.23.100' },
  answers: { 200: { description: 'The levels found.', schema: Interpretation } },
  handle: async (call, { body }) => {
    const address = addressOf('ip_address', body.ip_address)
    if (!isInTenSlashEight(address))
      throw invalidValueError('ip_address', body.ip_address, 'it must be an address of 10.0.0.0/8')
    await call.awaitRead()
    const { regions } = call.view.reads
    const { x, y, z } = octetsOf({ first: address.value })
    const [country, region] = [regions.countryOfX(x), regions.regionAt(address)]
    const host = hostAt(call, address)
    const response = {
      ip_address: formatAddress(address.family, address.value),
      x_octet: x,
      y_octet: y,
      z_octet: z,
      ...(country === null
        ? {}
        : { continent: country.continent, country: presentCountry(country) }),
      ...(region === null || !isRegion(region) ? {} : { region: presentRegion(call, region) }),
      ...(host === null ? {} : { host: presentHosts(call, [host])[0] }),
    }
    return { status: 200, body: writeInterpretation(response) }
  },
})

function isInTenSlashEight({ family, value }: Address): boolean {
  return family === 4 && value >> 24n === 10n
}

function presentCountry({ code, name, xFirst, xLast }: Country) {
  return { resource_id: code, country_code: code, country: name, x_start: xFirst, x_end: xLast }
}

export const interpretRoutes: readonly Route[] = [interpret]
