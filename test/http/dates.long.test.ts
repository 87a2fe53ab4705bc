// Validation of dates and timestamps, in every query parameter and body field that takes one.
import { t } from '../support/tap.js'
import { startIpam } from './region/ipam.js'

const IMPOSSIBLE = { day: '2027-02-30', time: '2027-02-30T00:00:00Z' }
const PAST = '2020-01-01T00:00:00Z'
/** Recognizes a date or timestamp by the start of its schema's pattern. */
const isDate = (pattern: unknown) => String(pattern).startsWith('^\\d{4}-\\d{2}-\\d{2}')

t.test('30 February is refused by every filter', async t => {
  const ipam = await startIpam(t)
  let tried = 0
  // `documented.document` is the server's OpenAPI document.
  for (const [path, { get }] of Object.entries(
    ipam.office.harness.openApiValidator?.document.paths ?? {},
  ))
    for (const { name, schema } of get?.parameters ?? []) {
      if (!isDate(schema.pattern)) continue
      const { status, text } = await ipam.callAs(
        'admin',
        'GET',
        `${path}?${name}=${IMPOSSIBLE.day}`,
      )
      t.ok([400, 422].includes(status) && text.includes(name), `${path}?${name}=${IMPOSSIBLE.day}`)
      const withOffset = await ipam.callAs(
        'admin',
        'GET',
        `${path}?${name}=2024-01-15T12:00:00+01:00`,
      )
      const takesTimes = String(schema.pattern).includes('T')
      t.equal(
        withOffset.status === 200,
        takesTimes,
        `${path}: ${name} with an unencoded + in the UTC offset`,
      )
      tried++
    }
  t.ok(tried >= 8, `${tried} filters`)
})

t.test('30 February and past dates are refused by every expiry field', async t => {
  const ipam = await startIpam(t)
  await ipam.callAs('manager', 'POST', '/api/subnets', { network: '10.0.0.0/24' })
  await ipam.callAs('manager', 'PUT', '/api/ips/10.0.0.8/reserve', {})
  // Method, path in the OpenAPI document, path to request, field.
  const expiryFields = [
    ['PUT', '/api/ips/{ip_address}/reserve', '/api/ips/10.0.0.9/reserve', 'reserved_until'],
    ['POST', '/api/auth/permanent-tokens', '/api/auth/permanent-tokens', 'expires_at'],
    ['PATCH', '/api/v1/reservations/{id}', '/api/v1/reservations/reservation-1', 'until'],
    ['POST', '/api/v1/tokens', '/api/v1/tokens', 'expires_at'],
  ] as const
  for (const [method, , path, field] of expiryFields) {
    const invalid = path.startsWith('/api/v1') ? 400 : 422
    for (const value of [IMPOSSIBLE.time, IMPOSSIBLE.day, PAST]) {
      const { status, text } = await ipam.callAs('manager', method, path, { [field]: value })
      t.ok(status === invalid && text.includes(field), `${method} ${path} ${value}`)
    }
    const end = '2027-01-01T00:00:00Z'
    const { json } = await ipam.callAs('manager', method, path, { [field]: end })
    t.equal(
      json[field] ?? json.expires_at,
      end,
      `${path}: a valid expiry time is returned unchanged`,
    )
  }
  // Check that the list above has every route whose body takes a date.
  const { document } = ipam.office.harness.openApiValidator ?? {}
  for (const [path, methods] of Object.entries(document?.paths ?? {}))
    for (const [method, { requestBody }] of Object.entries(methods)) {
      const text = JSON.stringify(requestBody ?? {})
      const name = /#\/components\/schemas\/(\w+)/.exec(text)?.[1] ?? ''
      const { properties = {} } = (document?.components.schemas[name] ?? {}) as {
        properties?: { [field: string]: { pattern?: string } }
      }
      for (const [field, { pattern }] of Object.entries(properties))
        if (isDate(pattern))
          t.ok(
            expiryFields.some(row => row[0].toLowerCase() === method && row[1] === path),
            `${method} ${path} ${field} is covered by this test`,
          )
    }
})
