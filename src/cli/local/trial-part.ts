// The code of a node that a trial restore needs. It is bundled on its own, because `ipam backup` often runs next to a
// node, and the whole of a node's code would take 30 MB more.
export {
  assertRoomForTrial,
  createCheckFolder,
  tryRestore,
  writableDirectory,
} from '../../node/index.js'
