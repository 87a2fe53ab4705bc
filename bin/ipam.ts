#!/usr/bin/env node
// Entry point of `ipam`. It sets no V8 flags, as any flag makes Node recompile its built-in modules on every start.
import { sizeThreadPool } from '../src/cli/local/size-thread-pool.js'
import { loadPart } from './load-part.js'
import { exitIfNodeIsTooOld } from './prepare/node-version.mjs'

exitIfNodeIsTooOld()

// SIGHUP asks a node to reload its files, and must not end one that is still loading the program. Such an early request
// needs no action, because `serve` installs its own listener before it reads any of those files.
if (process.argv[2] === 'serve' && !process.argv.includes('--check')) process.on('SIGHUP', () => {})

// Loading the program may already use the thread pool, which fixes its size.
if (process.argv[2] === 'serve') sizeThreadPool(process.env)

// Runs the bundled command line, using V8's code cache from an earlier run.
loadPart(new URL('../program/commands.cjs', import.meta.url))
