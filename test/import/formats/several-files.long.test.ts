// Uploads several files as one import.
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

function formOf(field: string, texts: readonly string[]): FormData {
  const form = new FormData()
  for (const text of texts) form.append(field, new Blob([text]), 'hosts.csv')
  return form
}

const hostFiles = (count: number): string[] =>
  Array.from({ length: count }, (_, at) => `IP,Hostname\n10.0.0.${at + 1}/24,host-${at}\n`)

t.test('all files are imported, and files of the same name are told apart', async t => {
  const { ask, finished } = await startImportServer(t)
  const { json } = await ask('POST', '', formOf('file', hostFiles(2)))
  t.equal(json.name, 'hosts.csv, hosts.csv (2)')
  t.match((await ask('GET', `/${json.id}/rows`)).json.at(-1), {
    sheet: 'hosts.csv (2)',
    value: '10.0.0.2',
  })
  const most = await ask('POST', '', formOf('files', hostFiles(100)))
  await ask('POST', `/${most.json.id}/apply`)
  t.match(await finished(most.json.id), { made: 101, summary: { refused: 0 } })
  t.match(await ask('POST', '', formOf('files', hostFiles(101))), {
    status: 400,
    json: { error: /at most 100 files/ },
  })
  t.match(await ask('POST', '', formOf('files', [...hostFiles(1), ''])), {
    status: 422,
    json: { reason: 'file-empty', error: /^hosts.csv \(2\): The file is empty/ },
  })
})
