#!/usr/bin/env node
// Entry point of `npm start` and of the installed `faultline` command. In the repository, it first rebuilds what has
// changed. It checks the prerequisites itself, because Node and Vite would print long errors with no advice. For that
// reason, old versions of Node must be able to load this file, so it has no top-level `await`.
import './checkNode.mjs'
import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')

void start()

async function start() {
  // Only the repository has src/. The installed package is already built.
  if (existsSync(join(root, 'src')) && canBuild()) await buildIfChanged()
  await import('../lib/faultline.js')
}

/**
 * Returns false if the existing build is read-only, in which case it is used without rebuilding. Exits with an error if
 * there is no build and none can be written.
 */
function canBuild() {
  for (const folder of [join(root, 'dist'), join(root, 'lib')]) {
    const isBuilt = existsSync(folder)
    try {
      accessSync(isBuilt ? folder : root, constants.W_OK)
    } catch {
      if (isBuilt) return false
      exitWithError(
        `Faultline cannot be built because ${folder} is not writable. Copy the project to a folder that you own and start it there.`,
      )
    }
  }
  return true
}

/** The build has a process of its own, so that its V8 flags and its memory do not weigh on the command. */
async function buildIfChanged() {
  const { isUpToDate } = await import('./sourceHash.mjs')
  if (['dist', 'lib'].every(isUpToDate)) return
  if (!existsSync(join(root, 'node_modules/vite')))
    exitWithError('Faultline’s build tools are missing. Run `npm ci` to install them, then run `npm start` again.')
  // The standard input and output belong to the command.
  const options = { cwd: root, stdio: ['ignore', process.stderr, process.stderr] }
  const { status } = spawnSync(process.execPath, ['build/build.ts'], options)
  if (status !== 0) exitWithError('Faultline could not be built.')
}

function exitWithError(message) {
  console.error(message)
  process.exit(1)
}
