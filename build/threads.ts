// Plugins for Node, which treat `new URL('./some.ts', import.meta.url)` as the entry file of a worker thread.
import { basename, dirname, join } from 'node:path'
import type { Plugin } from 'vite'
import { isUpToDate } from './sourceHash.mjs'

const THREAD_ENTRY_URL = /new URL\(\s*(['"])(\.[^'"]+)\.ts\1,\s*import\.meta\.url\s*,?\s*\)/g

/** Builds each entry file, and rewrites its URL to point to the output. */
export function threads(): Plugin {
  return {
    name: 'threads',
    transform(code, id) {
      const rewritten = code.replace(THREAD_ENTRY_URL, (_, _quote, path: string) => {
        // The relative URL below works because every chunk is written to the same folder.
        const fileName = `${basename(path)}.js`
        this.emitFile({ type: 'chunk', id: join(dirname(id), `${path}.ts`), fileName })
        return `new URL('./${fileName}', import.meta.url)`
      })
      return rewritten === code ? null : { code: rewritten, map: null }
    },
  }
}

/**
 * For the tests. A thread takes seconds to start from its sources, so this points it at lib/, provided that lib/ was built
 * from the same sources.
 */
export function builtThreads(): Plugin {
  return {
    name: 'built-threads',
    transform: {
      filter: { id: /\/src\/cli\/threads\/pool\.ts$/ },
      handler(code) {
        if (!isUpToDate('lib')) return null
        return { code: code.replace(THREAD_ENTRY_URL, "new URL('../../../lib/$2.js', import.meta.url)"), map: null }
      },
    },
  }
}
