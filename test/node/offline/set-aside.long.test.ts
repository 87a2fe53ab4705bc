// Setting data aside never loses a file, and never lets a node start on partial data.
import { createHash } from 'node:crypto'
import {
  cpSync,
  mkdirSync,
  promises,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { basename, join } from 'node:path'
import type { Test } from 'tap'
import {
  checkDirectory,
  listSetAsideFolders,
  moveContentsAside,
  putDataBack,
  restoreDirectory,
  restoreOverData,
  setDataAside,
} from '../../../src/node/index.js'
import { DirectoryLock, readIdentity } from '../../../src/raft/index.js'
import { temporaryDirectory } from '../../store/support.js'
import { t } from '../../support/tap.js'
import { makeBackup } from './small-backup.js'

t.setTimeout(120_000)

type Site = { readonly directory: string; readonly file: string; readonly old: string }

async function usedDirectory(t: Test): Promise<Site> {
  const file = await makeBackup(t)
  const directory = temporaryDirectory(t)
  await restoreDirectory({ file, directory, nodeId: 1 })
  mkdirSync(join(directory, 'lost+found'))
  for (const name of ['secret', '.members', '.snapshot']) writeFileSync(join(directory, name), name)
  return { directory, file, old: dataIn(directory) }
}

/** The names and hashes of the files that a node would use. */
function dataIn(directory: string): string {
  const hashOf = (name: string) =>
    createHash('sha256')
      .update(readFileSync(join(directory, name)))
      .digest('hex')
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter(name => !/^(lock|\.(?!members))/.test(name) && statSync(join(directory, name)).isFile())
    .sort()
    .map(name => `${name} ${hashOf(name)}`)
    .join('\n')
}

/** @returns copies of the directory as a crash before or after each rename would leave it */
async function crashImages(
  t: Test,
  directory: string,
  work: () => Promise<unknown>,
): Promise<string[]> {
  const images: string[] = []
  const capture = (): void => {
    const image = temporaryDirectory(t)
    cpSync(directory, image, { recursive: true, filter: path => basename(path) !== 'lock' })
    images.push(image)
  }
  const { rename } = promises
  promises.rename = async (from, to) => {
    if (images.length === 0) capture()
    await rename(from, to)
    capture()
  }
  syncBuiltinESMExports()
  try {
    await work()
  } finally {
    promises.rename = rename
    syncBuiltinESMExports()
  }
  t.ok(images.length > 7)
  return images
}

async function expectWholeOrRefused(
  t: Test,
  image: string,
  whole: readonly string[],
): Promise<void> {
  await readIdentity(image).then(
    () => t.ok(whole.includes(dataIn(image)), 'a node would start on complete data'),
    error => t.match(error.message, /was interrupted.*Run the same command again/),
  )
}

async function dataSetAside(directory: string): Promise<string[]> {
  return (await listSetAsideFolders(directory)).map(dataIn)
}

t.test('set-aside survives a crash at any step, and leaves foreign entries in place', async t => {
  const { directory, old, file } = await usedDirectory(t)
  for (const image of await crashImages(t, directory, () => setDataAside(directory))) {
    await expectWholeOrRefused(t, image, [old, ''])
    await setDataAside(image)
    t.same(await dataSetAside(image), [old])
    t.same(readdirSync(image).slice(1), ['.snapshot', 'lock', 'lost+found'])
  }
  t.equal(await setDataAside(directory), null)
  await restoreDirectory({ file, directory, nodeId: 2 })
  t.same(await dataSetAside(directory), [old], 'a plain restore accepts the directory')
})

t.test('a restore survives a crash at any step, and keeps the secret', async t => {
  const { directory, old, file } = await usedDirectory(t)
  const restore = (directory: string) => restoreOverData({ file, directory, nodeId: 2 })
  for (const image of await crashImages(t, directory, () => restore(directory))) {
    await expectWholeOrRefused(t, image, [old, dataIn(directory)])
    await restore(image)
    t.equal((await dataSetAside(image))[0], old)
    t.equal((await readIdentity(image))?.nodeId, 2)
    t.equal(readFileSync(join(image, 'secret'), 'utf8'), 'secret')
  }
  t.ok((await checkDirectory(directory)).ok)
})

t.test('putting data back survives a crash at any step', async t => {
  const { directory, old, file } = await usedDirectory(t)
  const name = basename((await restoreOverData({ file, directory, nodeId: 2 })).setAside ?? '')
  const restored = dataIn(directory)
  for (const image of await crashImages(t, directory, () => putDataBack(directory, name))) {
    await expectWholeOrRefused(t, image, [old, restored])
    await putDataBack(image, name)
    t.equal(dataIn(image), old)
    t.same(await dataSetAside(image), [restored])
  }
})

t.test('a running node, a bad backup and a wrong folder change nothing', async t => {
  const { directory, old, file } = await usedDirectory(t)
  const names = readdirSync(directory)
  const lock = await DirectoryLock.take(directory)
  await t.rejects(setDataAside(directory), /is in use/)
  await t.rejects(restoreOverData({ file, directory, nodeId: 1 }), /is in use/)
  await lock.release()
  writeFileSync(file, readFileSync(file).subarray(0, -100))
  await t.rejects(restoreOverData({ file, directory, nodeId: 1 }), /backup/)
  await t.rejects(putDataBack(directory, 'state'), /not a set-aside folder/)
  await t.rejects(setDataAside(join(directory, 'state')), /not a node's data directory/)
  t.same([readdirSync(directory), dataIn(directory)], [names, old])
})

t.test('a backup inside the directory stays there', async t => {
  const directory = temporaryDirectory(t)
  const file = join(directory, 'the.backup')
  cpSync(await makeBackup(t), file)
  t.equal((await restoreOverData({ file, directory, nodeId: 1 })).setAside, null)
  t.type((await restoreOverData({ file, directory, nodeId: 1 })).setAside, 'string')
  t.ok(statSync(file).isFile())
})

t.test('no file is moved through a symbolic link', async t => {
  for (const [link, run] of [
    ['lock', setDataAside],
    ['moving-out', setDataAside],
    ['moving-in', setDataAside],
    ['moving-aside', moveContentsAside],
    ['.set-aside-1', (directory: string) => putDataBack(directory, '.set-aside-1')],
  ] as const) {
    const directory = temporaryDirectory(t)
    const outside = temporaryDirectory(t)
    writeFileSync(join(directory, 'identity.json'), '')
    writeFileSync(join(outside, 'other'), '')
    symlinkSync(outside, join(directory, link))
    const attempt: Promise<unknown> = run(directory)
    await t.rejects(attempt, /is a symbolic link/, link)
    t.strictSame(readdirSync(outside), ['other'], link)
  }
})
