// Runs once before the tests: installs missing browsers, builds and serves the page, and hashes the traces in Node.
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { serve } from '../../src/cli/staticServer.ts'
import { buildProject } from '../tools/build.ts'
import { installFromDebian } from '../tools/debian.ts'
import { hashRandomRuns } from '../tools/faultedRuns.ts'
import { firefox } from './firefox.ts'
import type { NamedHashes } from './hashes.ts'
import { hashProgramRuns } from './programs.ts'
import { copyWatchedSite } from './watchedSite.ts'
import { webkit } from './webkit.ts'

declare module 'vitest' {
  interface ProvidedContext {
    address: string
    traces: readonly NamedHashes[]
    programTraces: readonly NamedHashes[]
  }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  for (const { isInstalled, packages } of [firefox, webkit]) if (!isInstalled()) installFromDebian(...packages)
  buildProject()
  const site = copyWatchedSite(join(import.meta.dirname, '../../dist'))
  const { localUrl, close } = await serve(site, { port: 0, isPublic: false })
  // The server has read every file.
  rmSync(site, { recursive: true })
  project.provide('address', localUrl)
  project.provide('traces', await hashRandomRuns())
  project.provide('programTraces', await hashProgramRuns())
  return async () => close()
}
