#!/usr/bin/env node
// The program `ipam`. It gives Node no flags for V8: with any of them, Node compiles its own modules anew at each start.
import { loadPart } from './load-part.js'

loadPart(new URL('../program/commands.cjs', import.meta.url))
