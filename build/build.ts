// Builds the web app into dist/, and the package's command-line tool and library into lib/, for `npm ci` and `npm start`.
// `npm run build` adds `--zip`, which also packs the web app. A folder whose sources have not changed is skipped.
// Progress goes to standard error, because standard output may belong to a command, or to `npm pack`.
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { SITE_ZIP, zipSite } from '../src/cli/siteZip.ts'
import { readAddresses } from './addresses.ts'
import { isUpToDate } from './sourceHash.mjs'

const root = join(import.meta.dirname, '..')
// The archive stays outside dist/, so that the package does not contain the web app twice.
const zipFile = join(root, SITE_ZIP)
const TARGETS = [
  { folder: 'dist', configFile: 'vite.config.ts', content: 'the web app' },
  { folder: 'lib', configFile: 'build/package.config.ts', content: 'the command-line tool and the library' },
]
// Disables the timing report that the bundler prints on slow machines.
const quietOptions = { rolldownOptions: { checks: { bundlerTimings: false } } }

// The build runs much code for a short time each, so V8 would spend more on compiling inlined calls than they save.
setFlagsFromString('--no-turbo-inlining')

// Checked first, so that a mistake gets one clear line instead of the bundler's stack trace.
try {
  readAddresses()
} catch (error) {
  console.error((error as Error).message)
  process.exit(1)
}

const staleTargets = TARGETS.filter(({ folder }) => !isUpToDate(folder))
if (staleTargets.length > 0) console.error('Building Faultline, which can take a minute or two.')
await Promise.all(staleTargets.map(buildTarget))

if (process.argv.includes('--zip') && !existsSync(zipFile)) {
  writeFileSync(zipFile, await zipSite(join(root, 'dist')))
  reportDone(`Packed the web app as ${SITE_ZIP}`)
}

async function buildTarget({ folder, configFile, content }: (typeof TARGETS)[number]): Promise<void> {
  // The archive of an earlier build must not be taken for this one's.
  if (folder === 'dist') rmSync(zipFile, { force: true })
  const { build } = await import('vite')
  // Node loads the configuration. Vite would bundle it, along with every pattern that the registry can import.
  await build({
    root,
    configFile: join(root, configFile),
    configLoader: 'native',
    logLevel: 'warn',
    build: quietOptions,
  })
  reportDone(`Built ${content} in ${folder}/`)
}

function reportDone(step: string): void {
  console.error(`  ${step} (after ${Math.round(process.uptime())} s)`)
}
