// The codes and fields of an import's reasons and notes, as they are stored and as the API shows them.
import type { Clause } from '../../../src/import/index.js'
import type { Harness } from '../../http/harness.js'
import { t } from '../../support/tap.js'
import { Importer } from '../importer.js'

type Row = { readonly reason: string | null; readonly reason_parts: readonly Clause[] }

const FILE = 'IP,MAC\n10.0.0.5,x\n10.0.0.300,\n'
const REASONS = [
  'for addresses that lie in no network yet; its size is a guess',
  "'x' is not a MAC address; it is left out",
  'octet 300 is above 255',
]
/** The rows of `FILE` as the code of 1.2.0 packs them: as a list, and field by field. */
const OLD_PARTS = [
  'fdDLTsMwEAXQXxndTTcWhIRuwgqx5guiLEwyaSIsu/KM+wD135HTh0C01aw8luYe3eYbMWxRlwYyMitqn5wz0P2aUcOzbkP8hMHGupQ3T8XDPI/lMwwiS3KKGrbv56eV4FFjCJFs30cWYSEdrZKbmCZPPtDpKO1ZX2hSIZm+mCYhS6vEIjDoRutXLKib1qBj5+QIO5j73lPmf+/yDnaxW+R0H5Qsvb++neUZlz8cD0oh6Q1Xc+4kZ+zQXozV9U5vGqui+K2MPCThP7WGTlmpKoq5rY+wYSqXOfZaXxfX8S7aQ/sD',
  'TY2xTgMxEER/ZTVNmhU4F66BClFQ8QWRCxPvEQvLjux1LgHx78iXRKBtRvNmZ75R8vzqDhWP24ENry3j6GKTbmBt7pa7Hx7Aho1lzMHrvsPUYuSBB8vYSYzd2gJ8+xn/5MYYWF7gCQxYy9DzQfpCEp1z+QTDeV+k1n/KMorUFrUHnfcXhO5OrYrHEnA1px6YcqFrh1TSvVOKQSgkSpmuM3QWfaKglWr4EgqVHH20y+rqtOpGykqO3p5fbmU930GUSSk3BSPvVJQ2xiwN7/koNIwj7M8v',
]

const codesOf = (parts: readonly Clause[] = []) => parts.map(({ code, fields }) => [code, fields])

async function shown(harness: Harness, id: string) {
  const { json } = await harness.call('GET', `/api/v1/imports/${id}`)
  const rows: Row[] = (await harness.call('GET', `/api/v1/imports/${id}/rows`)).json
  return { id, rows, notes: json.notes as string[], noteParts: json.note_parts as Clause[][] }
}

async function upload(harness: Harness, file: string) {
  const reply = await harness.call('POST', '/api/v1/imports', file, { 'content-type': 'text/csv' })
  if (reply.status !== 201) throw new Error(reply.text)
  return shown(harness, reply.json.id)
}

t.test('rows and notes have their codes after they are stored', async t => {
  const { harness } = await Importer.start(t)
  const { rows, noteParts } = await upload(harness, FILE)
  t.same(
    rows.map(row => row.reason),
    REASONS,
  )
  t.same(
    rows.map(row => row.reason_parts.map(({ text }) => text).join('; ')),
    REASONS,
  )
  t.strictSame(
    rows.map(row => codesOf(row.reason_parts)),
    [
      [
        ['row-new-network', {}],
        ['row-size-guessed', {}],
      ],
      [
        ['row-not-mac', { text: 'x' }],
        ['row-left-out', {}],
      ],
      [['row-octet-above', { octet: '300' }]],
    ],
  )
  t.same(noteParts.map(codesOf), [[['row-networks-guessed', { cidrs: '10.0.0.0/24' }]]])
})

t.test('an import of an earlier release keeps its sentences, without codes', async t => {
  const { harness } = await Importer.start(t)
  const note = 'Columns that are left out: a; b.'
  const file = { kind: 'table', encoding: 'utf-8', notes: [note], columns: [] }
  const about = JSON.stringify({ ...file, counts: [[2, 0, 0, 0, 1]] })
  const whole = (text: string) => [{ code: null, fields: {}, text }]
  for (const [at, packed] of OLD_PARTS.entries()) {
    const uid = `${at}`.padStart(12, '0')
    const part = { partCount: 1, stepCount: 0, rows: packed, steps: '[]' }
    harness.gateway.apply({ type: 'import.create', uid, name: null, about, ...part })
    const { rows, notes, noteParts } = await shown(harness, uid)
    t.same(
      rows.map(row => row.reason),
      REASONS,
    )
    t.strictSame(
      rows.map(row => row.reason_parts),
      REASONS.map(whole),
    )
    t.strictSame([notes, noteParts], [[note], [whole(note)]])
  }
})

t.test('notes that fit only without their codes are kept in English', async t => {
  const { harness } = await Importer.start(t)
  const titles = Array.from({ length: 600 }, (_, at) => `${'q'.repeat(55)}${at}`)
  const file = `IP,Name,${titles}\n10.0.0.5/24,a,${titles.map(() => '-x-')}\n`
  const { notes, noteParts } = await upload(harness, file)
  t.match(notes, [/^Columns that are left out: q+0, .*599\.$/])
  t.same(noteParts.map(codesOf), [[[null, {}]]])
})
