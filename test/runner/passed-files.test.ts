// Which files `--resume` leaves out.
import { writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { PassedFiles } from './passed-files.js'

/** A build in which both test files have passed. */
function passedBuild(t: Test) {
  const dist = t.testdir({
    program: { 'node.cjs': 'the program' },
    'a.js': 'import "./helper.js"',
    'b.js': '',
    'helper.js': 'fork(new URL("./child.js", import.meta.url))',
    'child.js': '',
  })
  const files = [join(dist, 'a.js'), join(dist, 'b.js')]
  const list = new PassedFiles(dist, files, 'full')
  for (const file of files) list.note(file, true)
  const passed = (settings = 'full'): string[] =>
    [...new PassedFiles(dist, files, settings).read()].map(file => basename(file))
  return { dist, list, passed }
}

t.test('a file that has passed is left out until it fails', async t => {
  const { dist, list, passed } = passedBuild(t)
  t.same(passed(), ['a.js', 'b.js'])
  t.same(passed('normal'), [], 'with the same settings only')
  list.note(join(dist, 'a.js'), false)
  t.same(passed(), ['b.js'])
})

t.test('a file runs again after a change of anything that it loads', async t => {
  const { dist, passed } = passedBuild(t)
  writeFileSync(join(dist, 'program', 'node.cache'), 'a code cache')
  t.same(passed(), ['a.js', 'b.js'])
  writeFileSync(join(dist, 'child.js'), 'changed')
  t.same(passed(), ['b.js'])
  writeFileSync(join(dist, 'program', 'node.cjs'), 'changed')
  t.same(passed(), [])
})
