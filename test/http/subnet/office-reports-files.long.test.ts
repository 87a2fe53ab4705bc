// Reports as CSV and PDF files: their contents, file names and fonts.
// `addSampleData` creates the sample networks, allocations and reservation, and leaves the clock at 2024-01-16.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { t } from '../../support/tap.js'
import type { OfficeHarness } from './office.js'
import { startOffice } from './office.js'
import { addSampleData } from './office-reports-samples.js'

const UTILIZATION = '/api/reports/utilization'
const INVENTORY = '/api/reports/inventory'
const zh = { 'accept-language': 'zh-CN' }

/** Fetches a response as bytes; the harness would decode it as text. */
async function download(
  office: OfficeHarness,
  token: string,
  path: string,
  init: RequestInit = {},
) {
  const headers = { authorization: `Bearer ${token}`, ...(init.headers as object) }
  const response = await fetch(office.harness.url + path, { ...init, headers })
  const bytes = Buffer.from(await response.arrayBuffer())
  return { status: response.status, headers: response.headers, bytes }
}

const isPdf = (bytes: Buffer) => bytes.subarray(0, 5).toString() === '%PDF-'

t.test('CSV has fixed columns, and spreadsheet formulas are escaped', async t => {
  const office = await startOffice(t)
  await addSampleData(office)
  const reader = await office.token('reader')
  const { headers, bytes } = await download(office, reader, `${INVENTORY}?format=csv`)
  t.equal(headers.get('content-type'), 'text/csv; charset=utf-8; header=present')
  t.equal(headers.get('content-disposition'), 'inline; filename="ipam-inventory-2024-01-16.csv"')
  const lines = bytes.toString().split('\r\n')
  t.strictSame(lines, [
    '\ufeffip_address,subnet_network,status,mac_address,hostname,device_type,location,assigned_to,description,allocated_at,created_at',
    '192.168.1.1,192.168.1.0/24,allocated,,,gateway,,,,,2024-01-15T10:30:00Z',
    "192.168.1.2,192.168.1.0/24,allocated,aa:bb:cc:dd:ee:ff,server01,server,机房A,张三,'=1+1,2024-01-15T10:30:00Z,2024-01-15T10:30:00Z",
    '192.168.1.3-192.168.1.6,192.168.1.0/24,allocated,,,,,,,2024-01-15T10:30:00Z,2024-01-15T10:30:00Z',
    '192.168.1.8,192.168.1.0/24,allocated,,,,,,,2024-01-16T10:30:00Z,2024-01-16T10:30:00Z',
    '192.168.1.50,192.168.1.0/24,reserved,,,,,system,for later,,2024-01-16T10:30:00Z',
    '',
  ])
  const utilization = await download(office, reader, `${UTILIZATION}?format=csv`)
  t.strictSame(utilization.bytes.toString().split('\r\n').slice(0, 2), [
    'subnet_id,network,total_ips,allocated_ips,reserved_ips,available_ips,utilization_rate,allocated_in_period,released_in_period',
    '1,192.168.1.0/24,254,7,1,246,2.76,4,1',
  ])
})

t.test(
  'a CSV begins with a byte order mark when it holds more than ASCII, or is asked for in Chinese',
  async t => {
    const office = await startOffice(t)
    await office.harness.call('POST', '/api/v1/networks', { cidr: '192.168.1.0/24' })
    await office.harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', hostname: 'a' })
    const reader = await office.token('reader')
    const path = `${INVENTORY}?format=csv`
    const english = (await download(office, reader, path)).bytes
    const chinese = (await download(office, reader, path, { headers: zh })).bytes
    t.equal(chinese.subarray(0, 3).toString('hex'), 'efbbbf')
    t.ok(chinese.subarray(3).equals(english))
    await office.harness.call('POST', '/api/v1/allocations', {
      network_id: 'net-1',
      description: 'Zürich',
    })
    const withUmlaut = (await download(office, reader, path)).bytes
    t.equal(withUmlaut.subarray(0, 3).toString('hex'), 'efbbbf')
  },
)

t.test('an export is sent as an attachment, for every report and format', async t => {
  const office = await startOffice(t)
  await addSampleData(office)
  const manager = await office.token('manager')
  for (const report_type of ['utilization', 'inventory'])
    for (const format of ['json', 'csv', 'pdf']) {
      const { status, headers, bytes } = await download(office, manager, '/api/reports/export', {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ report_type, format, filters: { subnet_id: 1 } }),
      })
      t.equal(status, 200, `${report_type} ${format}`)
      const name = `ipam-${report_type}-2024-01-16.${format}`
      t.equal(headers.get('content-disposition'), `attachment; filename="${name}"`)
      t.equal(isPdf(bytes), format === 'pdf')
      if (format === 'json') t.ok(JSON.parse(bytes.toString()))
    }
})

t.test('a utilization export with filters is a PDF', async t => {
  const office = await startOffice(t)
  await addSampleData(office)
  const manager = await office.token('manager')
  const filters = { subnet_id: 1, start_date: '2024-01-01', end_date: '2024-01-31' }
  const body = { report_type: 'utilization', format: 'pdf', filters }
  const answer = await office.callWithToken(manager, 'POST', '/api/reports/export', body)
  t.equal(answer.status, 200)
  t.equal(answer.headers.get('content-type'), 'application/pdf')
})

t.test('a PDF in Chinese embeds a font', async t => {
  const office = await startOffice(t)
  await addSampleData(office)
  const reader = await office.token('reader')
  for (const path of [UTILIZATION, INVENTORY]) {
    const { bytes } = await download(office, reader, `${path}?format=pdf`, { headers: zh })
    t.ok(isPdf(bytes), path)
    t.match(bytes.toString('latin1'), /\/FontFile[23] /, path)
  }
  t.strictSame(office.harness.logged, [])
})

t.test('an unreadable font and missing glyphs are logged', async t => {
  const fontPath = join(t.testdir(), 'no-font.ttf')
  writeFileSync(fontPath, 'this is no font')
  const office = await startOffice(t, { reports: { fontPath, pdfsMax: 2, pdfRowsMax: 100 } })
  await addSampleData(office)
  // Characters for private use, which no font has.
  const description = '\u{F0000}\u{F0001}'
  await office.harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', description })
  const reader = await office.token('reader')
  const { bytes } = await download(office, reader, `${INVENTORY}?format=pdf`)
  t.ok(isPdf(bytes))
  t.match(office.harness.logged, [
    { level: 'warn', message: 'the font for reports cannot be read' },
    { level: 'warn', message: /install fonts-wqy-microhei/, fields: { characters: 2 } },
  ])
})

t.test('PDFs beyond the concurrency limit are refused', async t => {
  const office = await startOffice(t, { reports: { fontPath: null, pdfsMax: 1, pdfRowsMax: 1 } })
  await addSampleData(office)
  const reader = await office.token('reader')
  const path = `${INVENTORY}?format=pdf`
  const answers = await Promise.all([1, 2, 3].map(() => download(office, reader, path)))
  t.strictSame(answers.map(({ status }) => status).sort(), [200, 503, 503])
  t.equal((await download(office, reader, path)).status, 200, 'a later request succeeds')
})
