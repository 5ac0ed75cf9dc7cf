// Build plugin that writes `licences.txt`, with a notice for each package bundled into the page, the worker or the
// fonts. The build fails if a package has no licence text, or if its licence is not in `PERMISSIVE_LICENCES`.
import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Plugin } from 'vite'

const PERMISSIVE_LICENCES = ['MIT', 'ISC', '0BSD', 'BSD-2-Clause', 'BSD-3-Clause', 'Apache-2.0', 'OFL-1.1']
const PACKAGE_FOLDER = /^.*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/

export function licences(): Plugin {
  return {
    name: 'licences',
    generateBundle(_, bundle) {
      const { root } = this.environment.config
      const sources = Object.values(bundle).flatMap((file) =>
        file.type === 'chunk' ? file.moduleIds : file.originalFileNames,
      )
      // Skip the bundler's virtual modules, which have no file.
      const files = sources.filter((source) => !source.startsWith('\0')).map((source) => resolve(root, source))
      const folders = new Set(files.flatMap((file) => PACKAGE_FOLDER.exec(file)?.[0] ?? []))
      const notices = [`Faultline\n\n${readLicence(root)}`, ...[...folders].map(formatNotice).sort()]
      this.emitFile({ type: 'asset', fileName: 'licences.txt', source: notices.join(`\n\n${'-'.repeat(80)}\n\n`) })
    },
  }
}

function formatNotice(folder: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const text = readLicence(folder)
  if (text === null) {
    throw new Error(`The page contains ${name}, which comes without the text of its licence: use another package.`)
  }
  if (!PERMISSIVE_LICENCES.includes(license)) {
    throw new Error(
      `The page contains ${name}, whose licence is ${license ?? 'not named'}: use a package under ${PERMISSIVE_LICENCES.join(', ')}.`,
    )
  }
  // Section 4(d) of the Apache licence requires passing on a package's NOTICE file.
  return [`${name} ${version}`, text, readFileNamed(folder, /^notice/i)].filter(Boolean).join('\n\n')
}

function readLicence(folder: string): string | null {
  return readFileNamed(folder, /^(licen[cs]e|copying)/i)
}

function readFileNamed(folder: string, pattern: RegExp): string | null {
  const file = readdirSync(folder).find((name) => pattern.test(name))
  return file === undefined ? null : readFileSync(join(folder, file), 'utf8').trim()
}
