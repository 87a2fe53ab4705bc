#!/usr/bin/env node
// Entry point of `ipam`. It sets no V8 flags, as any flag makes Node recompile its built-in modules on every start.
import { loadPart } from './load-part.js'

// Runs the bundled command line, using V8's code cache from an earlier run.
loadPart(new URL('../program/commands.cjs', import.meta.url))
