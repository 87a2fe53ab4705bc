// npm test: the quick test files. npm run test:all: all of them. `npm test -- ledger` runs one folder.
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { chooseFiles, findTestFiles, planRounds } from './plan.js'
import { Report } from './report.js'
import { type Listener, work } from './test-process.js'

const { values, positionals } = parseArgs({
  options: {
    all: { type: 'boolean' },
    'without-quick': { type: 'boolean' },
    // A prefix of the files to leave out.
    except: { type: 'string', multiple: true, default: [] },
    'with-recordings': { type: 'boolean' },
    // Runs only the tests that compare with a recording, which write it first.
    record: { type: 'boolean' },
    // Prints the time that each file took.
    costs: { type: 'boolean' },
  },
  allowPositionals: true,
})
const files = chooseFiles(findTestFiles(), {
  quick: !values['without-quick'] && !values.record,
  long: values.all ?? false,
  recordings: values.record ?? values['with-recordings'] ?? false,
  paths: positionals,
  except: values.except,
})
if (files.length === 0) {
  console.error(`no test file begins with ${positionals.join(' or ')}`)
  process.exit(2)
}

if (values.record) process.env.RECORD ||= '1'
if (values.all) process.env.IPAM_TEST_DEPTH = 'full'

// Exit explicitly on a signal, so that the 'exit' listeners run and kill the test processes.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1))

const report = new Report(process.stdout, {
  fileCount: files.length,
  isCi: process.env.CI === 'true',
})
const listener: Listener = {
  onResult: result => report.result(result),
  onFileEnd: () => report.fileEnded(),
  onCost: (file, ms) => report.cost(file, ms),
  onFault: (fault, given) => report.broken(given, fault),
}
for (const round of planRounds(files, availableParallelism())) {
  const waiting = [...round.files]
  const length = Math.min(round.workerCount, waiting.length)
  await Promise.all(Array.from({ length }, () => work(waiting, listener)))
}
report.end({ costs: values.costs ?? false })
process.exitCode = report.ok ? 0 : 1
