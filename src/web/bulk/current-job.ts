// The bulk edit that is running, or whose outcome is shown. It is apart from job.ts, which lists load only on demand.
import { makeStore } from '../api/store'
import type { Job } from './job'

export const currentJob = makeStore<Job | null>(null)
