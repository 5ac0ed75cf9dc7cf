// The production build, with the registry of patterns replaced by one that includes the `crowd` pattern.
import { dirname, join } from 'node:path'
import { defineConfig, mergeConfig, type Plugin } from 'vite'
import page from '../../../vite.config.ts'

const root = join(import.meta.dirname, '../../..')
const patternRegistry = join(root, 'src/patterns/registry.ts')
const benchRegistry = join(import.meta.dirname, 'registry.ts')

const replaceRegistry = (): Plugin => ({
  name: 'crowd',
  enforce: 'pre',
  resolveId: (source, importer) =>
    importer && importer !== benchRegistry && join(dirname(importer), source) === patternRegistry
      ? benchRegistry
      : null,
})

export default mergeConfig(
  page,
  defineConfig({
    root,
    plugins: [replaceRegistry()],
    build: { outDir: join(root, '.cache/crowd'), emptyOutDir: true },
    logLevel: 'warn',
  }),
)
