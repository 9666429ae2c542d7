#!/usr/bin/env node
/** The `wirescope` command as a process. */
import { processIo } from './io.ts'
import { run } from './run.ts'

const io = processIo()
const status = await run(process.argv.slice(2), io)
// Sets the status instead of calling process.exit, so that all output is written. A failed write has set it already.
process.exitCode ??= status
io.closePipes()
if (io.isGivenUp()) process.exit()
