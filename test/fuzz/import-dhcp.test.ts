// Replays the seeds and the kept inputs of the fuzzing group import-dhcp.
import { t } from '../support/tap.js'
import { replayInputs } from './kept-inputs.js'

await replayInputs(t, 'import-dhcp')
