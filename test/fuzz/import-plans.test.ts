// Replays the seeds of the group, and the inputs with which the fuzzer found a bug.
import { t } from '../support/tap.js'
import { replayInputs } from './kept-inputs.js'

t.test('tables, workbooks and listings give a result or a refusal', t =>
  replayInputs(t, 'import-plans'),
)
