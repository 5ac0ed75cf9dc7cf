// Checks the modules of src/ against the table of layers. Tests are exempt, and may import anything.
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { type ImportRules, LAYERS, type Layer, SPECIAL_FILES } from './layers.ts'
import { COMPUTED, readImports } from './readImports.ts'

const SRC = join(import.meta.dirname, '../../src')
/** Such as package.json, or a page of the docs that the app shows. */
const DATA_OUTSIDE_SRC = /^\.\.\/.+\.(json|md)$/

/** Returns the text of each module under a folder of src/, by its path from src/. */
export function readModules(folder = ''): Map<string, string> {
  const files = readdirSync(join(SRC, folder), { recursive: true, encoding: 'utf8' })
    .map((file) => posix.join(folder, file.replaceAll('\\', '/')))
    .filter((file) => /(?<!\.test|\.d)\.[cm]?[jt]sx?$/.test(file))
  return new Map(files.map((file) => [file, readFileSync(join(SRC, file), 'utf8')]))
}

/** Returns a sentence for each import that breaks a rule. `file` is a path from src/. */
export function findImportProblems(file: string, source: string): string[] {
  const layer = layerOf(file)
  if (!layer) return [`src/${file} is in no layer. Add its folder to build/layers/layers.ts.`]
  return readImports(file, source).flatMap((specifier) => {
    const rule = findBrokenRule(file, layer, specifier)
    return rule === null ? [] : `src/${file} imports ${specifier}. ${rule}`
  })
}

/** Returns the imported file's path from src/, or null for a package. Vite starts an absolute path from the project. */
export function resolveImport(file: string, specifier: string): string | null {
  if (specifier.startsWith('/')) return posix.relative('/src', specifier)
  return specifier.startsWith('.') ? posix.relative('/src', posix.join('/src', file, '..', specifier)) : null
}

function findBrokenRule(file: string, layer: Layer, specifier: string): string | null {
  if (specifier.startsWith(COMPUTED)) return 'A computed path cannot be checked. Write out its folder.'
  const rules: ImportRules = { ...layer, ...SPECIAL_FILES.find(({ files }) => files.test(file)) }
  const { packages = [], avoids = [], except = [] } = rules
  const target = resolveImport(file, specifier)
  if (target === null) {
    const isAllowed = packages.some((name) => isUnder(`${specifier}/`, `${name}/`))
    return isAllowed ? null : `Its packages are: ${packages.join(', ') || 'none'}.`
  }
  const targetLayer = layerOf(target)
  if (!targetLayer) return DATA_OUTSIDE_SRC.test(target) ? null : 'That is in no layer.'
  if (LAYERS.indexOf(targetLayer) > LAYERS.indexOf(layer)) return `${targetLayer.path} is above ${layer.path}.`
  const isAvoided = avoids.some((path) => isUnder(target, path)) && !except.some((path) => isUnder(target, path))
  return isAvoided ? 'build/layers/layers.ts rules that out.' : null
}

function layerOf(file: string): Layer | undefined {
  return LAYERS.find(({ path }) => file.startsWith(path))
}

function isUnder(path: string, prefix: string): boolean {
  return new RegExp(`^${prefix.replaceAll('.', '\\.').replaceAll('*', '[^/]+')}`).test(path)
}
