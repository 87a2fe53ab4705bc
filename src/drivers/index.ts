// The drivers that give containers their addresses. They run on the container hosts, as clients of /api/v1.
export { startDockerPlugin } from './docker/plugin.js'
export { readMachine } from './origin.js'
