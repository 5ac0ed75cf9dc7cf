// Prints the modules that a build's configuration reaches from the loader of patterns. It writes nothing, and leaves out
// the complete patterns, so it takes a fraction of a real build's time.
import { build, loadConfigFromFile, type Plugin } from 'vite'

const loaded = await loadConfigFromFile(
  { command: 'build', mode: 'production' },
  process.argv[2],
  '.',
  'warn',
  undefined,
  'native',
)
const plugins = (loaded?.config.plugins ?? []).flat().filter(Boolean) as Plugin[]
const printModules: Plugin = { name: 'print-modules', moduleParsed: ({ id }) => console.log(id) }

await build({
  configFile: false,
  logLevel: 'warn',
  // Only the hooks that choose and load modules matter here. The others would draw stills and write files.
  plugins: [
    ...plugins.map(({ name, apply, enforce, resolveId, load }) => ({ name, apply, enforce, resolveId, load })),
    printModules,
  ],
  build: {
    write: false,
    ssr: 'src/patterns/loadPattern.ts',
    rolldownOptions: { external: (id, importer) => id.endsWith('/pattern.ts') && !!importer?.endsWith('/registry.ts') },
  },
})
