// `npm run build`, also used by `npm ci`, `npm start` and the tests. Builds the web app into dist/ and a ZIP archive, and
// the package's command-line tool and library into lib/. Skips a folder whose sources have not changed.
import { statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { SITE_ZIP, zipSite } from '../src/cli/siteZip.ts'
import { readAddresses } from './addresses.ts'
import { isUpToDate } from './sourceHash.mjs'

const root = join(import.meta.dirname, '..')
// Disables the timing report that the bundler prints on slow machines.
const quietOptions = { rolldownOptions: { checks: { bundlerTimings: false } } }

// Checked first, so that a mistake gets one clear line instead of the bundler's stack trace.
try {
  readAddresses()
} catch (error) {
  console.error((error as Error).message)
  process.exit(1)
}

for (const [folder, configFile] of Object.entries({ dist: 'vite.config.ts', lib: 'build/package.config.ts' })) {
  if (isUpToDate(folder)) continue
  const { build } = await import('vite')
  // tsx loads the configuration. Vite would bundle it, along with every pattern that the registry can import.
  await build({
    root,
    configFile: join(root, configFile),
    configLoader: 'native',
    logLevel: 'warn',
    build: quietOptions,
  })
}

// The archive stays outside dist/, so that the package does not contain the web app twice.
const modifiedAt = (path: string) => statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0
if (modifiedAt(SITE_ZIP) < modifiedAt('dist/index.html'))
  writeFileSync(join(root, SITE_ZIP), zipSite(join(root, 'dist')))
