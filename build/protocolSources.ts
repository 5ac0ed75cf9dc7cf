// Build plugin for the source code that ends a lesson. `virtual:protocol-sources` exports one loader per pattern, so that
// a pattern's files are a single download.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { normalizePath, type Plugin } from 'vite'

const SRC = join(import.meta.dirname, '../src')
const INDEX_ID = 'virtual:protocol-sources'
const PATTERN_PREFIX = `\0${INDEX_ID}/source-`
/** The shared folders that hold rules of a protocol. The others hold helpers that most patterns use. */
const SHARED_PROTOCOL = /^pattern-parts\/(?:raft|election|algorithms)\//
/** These files declare what the nodes show and send, so they come after the rules. */
const DECLARATIONS = /\/(?:fields|trace)\.ts$/

export function protocolSources(): Plugin {
  return {
    name: 'protocol-sources',
    resolveId: { filter: { id: /^virtual:protocol-sources/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:protocol-sources/ },
      handler: (id) => (id.startsWith(PATTERN_PREFIX) ? printFiles(id.slice(PATTERN_PREFIX.length)) : printIndex()),
    },
  }
}

/** Returns the paths, relative to src/, of a pattern's protocol and then of the shared algorithms that it imports. */
export function listProtocolFiles(pattern: string): string[] {
  const folder = `patterns/${pattern}/protocol`
  const own = readdirSync(join(SRC, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test|\btesting)\.ts$/.test(name))
    .map((name) => `${folder}/${normalizePath(name)}`)
    .sort()
    .sort((a, b) => Number(DECLARATIONS.test(a)) - Number(DECLARATIONS.test(b)))
  const paths = new Set(own)
  for (const path of paths)
    for (const [specifier] of readFileSync(join(SRC, path), 'utf8').matchAll(/(?<= from ')\.[^']+/g)) {
      const imported = posix.join(posix.dirname(path), specifier)
      if (SHARED_PROTOCOL.test(imported)) paths.add(imported)
    }
  return [...own, ...[...paths].slice(own.length).sort()]
}

function printIndex(): string {
  const loaders = readdirSync(join(SRC, 'patterns'))
    .filter((id) => existsSync(join(SRC, 'patterns', id, 'protocol')))
    .map((id) => `'${id}': () => import('${INDEX_ID}/source-${id}')`)
  return `export const loaders = { ${loaders.join(', ')} }`
}

/** Each file is a module of its own, so that one which several patterns share is stored once. */
function printFiles(pattern: string): string {
  const paths = listProtocolFiles(pattern)
  const imports = paths.map((path, index) => `import code${index} from '/src/${path}?raw'`)
  const files = paths.map((path, index) => `{ path: 'src/${path}', code: code${index} }`)
  return `${imports.join('\n')}\nexport const files = [${files.join(', ')}]`
}
