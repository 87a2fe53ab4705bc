// Proposed by the leader when one of its jobs has met a bug in a rule, so that the job's other work goes on.
import { command } from '../../declarations/command.js'
import { count, oneOf, text } from '../../declarations/field.js'
import { setAsideKinds } from './entities.js'

export const failureCommands = {
  /** Refused unless `expire` or `sweep` would take this row next. */
  'row.set-aside': command(210, 9, 'cluster', {
    kind: oneOf(setAsideKinds),
    id: count,
    revision: count,
  }),
  /** What the import has done so far stays, and can be undone. */
  'import.stop': command(211, 9, 'cluster', { uid: text }),
  /** Completes a tag job; the resources that it has not reached count as failed. */
  'job.stop': command(212, 9, 'cluster', { id: count }),
}
