// Preloaded into a node. It measures how long the event loop is blocked, in CPU time, so that other load does not count.
// Each connection to its socket receives the longest block since the previous connection, in milliseconds.
const { readFileSync, rmSync } = require('node:fs')
const { createServer } = require('node:net')
const { isMainThread } = require('node:worker_threads')

const TICK_MS = 10
const socketPath = process.env.BLOCK_PROBE_SOCKET
// Child processes inherit the preload, and must not take over the socket.
delete process.env.BLOCK_PROBE_SOCKET

function usedMs() {
  const usage = process.threadCpuUsage?.()
  if (usage) return (usage.user + usage.system) / 1000
  return Number.parseInt(readFileSync('/proc/thread-self/schedstat', 'utf8'), 10) / 1e6
}

if (socketPath && isMainThread) {
  let lastMs = usedMs()
  let longestMs = 0
  const tick = () => {
    const nowMs = usedMs()
    longestMs = Math.max(longestMs, nowMs - lastMs)
    lastMs = nowMs
  }
  setInterval(tick, TICK_MS).unref()
  rmSync(socketPath, { force: true })
  const server = createServer(socket => {
    tick()
    socket.end(String(longestMs))
    longestMs = 0
  })
  server.listen(socketPath).unref()
}
