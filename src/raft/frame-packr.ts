// The MessagePack settings for frames between nodes.
import { Packr } from 'msgpackr'

/**
 * Records are off, because they would make a frame depend on earlier ones. References (`structuredClone`) are refused,
 * because with them a few hundred bytes can describe a value of any size.
 */
export const packr = new Packr({ useRecords: false, structuredClone: false })
