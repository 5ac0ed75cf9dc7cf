// Build plugin that makes the worker a second entry of the page's bundle, so that the two share their files. Vite would
// bundle it separately, and every pattern would then be downloaded and stored twice.
import { basename, dirname, join } from 'node:path'
import type { Plugin } from 'vite'

const WORKER_URL = /new URL\('(\.\/[\w.]+\.worker)\.ts', import\.meta\.url\)/g
const PRELOAD_HELPER = /vite\/preload-helper/

export function workerEntry(): Plugin {
  return {
    name: 'worker-entry',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { code: [/\.worker\.ts'/, '__vitePreload'] },
      handler(code, id) {
        if (PRELOAD_HELPER.test(id)) return { code: adaptPreloadHelper(code), map: null }
        const rewritten = code.replace(WORKER_URL, (_, path: string) => {
          const chunk = this.emitFile({ type: 'chunk', id: join(dirname(id), `${path}.ts`), name: basename(path) })
          return `import.meta.ROLLUP_FILE_URL_${chunk}`
        })
        return { code: rewritten, map: null }
      },
    },
    // WebKit would evaluate an imported entry a second time, and the second copy would take over the page's messages.
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      const entries = new Set(chunks.filter(({ name }) => name.endsWith('.worker')).map(({ fileName }) => fileName))
      for (const { fileName, imports, dynamicImports } of chunks) {
        const entry = [...imports, ...dynamicImports].find((imported) => entries.has(imported))
        if (!entry) continue
        this.error(
          `${fileName} imports the worker's entry ${entry}, which Safari would then run twice: ` +
            'move what they share out of the entry, into a group of build/chunks.ts.',
        )
      }
    },
  }
}

/** Vite wraps every dynamic import in a helper that adds `<link>` elements to the page. In a worker, it must only import. */
function adaptPreloadHelper(code: string): string {
  if (!code.includes('__VITE_IS_MODERN__')) throw new Error('Vite’s preload helper has changed: adapt workerEntry.ts.')
  return code.replace('__VITE_IS_MODERN__', 'globalThis.document').replaceAll('window.', 'globalThis.')
}
