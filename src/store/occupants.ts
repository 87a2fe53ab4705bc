export { occupantsOf, rangeOfOccupant } from '../ledger/index.js'
