#!/usr/bin/env node
// Entry point of `ipam`. It sets no V8 flags, as any flag makes Node recompile its built-in modules on every start.
import { loadPart } from './load-part.js'

loadPart(new URL('../program/commands.cjs', import.meta.url))
