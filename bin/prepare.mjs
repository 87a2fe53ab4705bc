// Makes a clone ready to run: installs, compiles and builds what is missing. Needs nothing but Node and npm.
//   node bin/prepare.mjs            for the tests, including dev dependencies
//   node bin/prepare.mjs program    for `npm start` and `npm run cluster`
//   node bin/prepare.mjs package    for `npm pack` and `npm install` from a git URL; skips native addons
import { accessSync, constants } from 'node:fs'
import { buildManual } from './manual/build.mjs'
import { compileAddons } from './prepare/addons.mjs'
import { build } from './prepare/build.mjs'
import { exitIfNodeIsTooOld } from './prepare/node-version.mjs'
import { installPackages } from './prepare/packages.mjs'
import { fail, root, Steps } from './prepare/steps.mjs'
import { buildWeb } from './prepare/web.mjs'

exitIfNodeIsTooOld()

const purpose = process.argv[2] ?? 'tests'
const steps = new Steps()
try {
  await installPackages(steps, purpose)
  const work = [
    build(steps, purpose),
    buildWeb(steps, purpose),
    buildManual(steps, purpose),
    purpose === 'package' || compileAddons(steps),
  ]
  // Let every step finish even if one fails, as an interrupted compilation would have to start over.
  const failed = (await Promise.allSettled(work)).find(({ status }) => status === 'rejected')
  if (failed !== undefined) throw failed.reason
} catch (error) {
  steps.end()
  fail(isWritable(root) ? error.message : `${root} cannot be written by this user.`)
}
steps.end()

function isWritable(directory) {
  try {
    accessSync(directory, constants.W_OK)
    return true
  } catch {
    return false
  }
}
