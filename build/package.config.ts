// Builds lib/: the package's command-line tool and library, for Node. XState stays external because the public types
// refer to it, and QuickJS and the optional canvas because they load a binary from their own folder.
// pure-rand is bundled, so that a different version of it cannot change the traces.
import { defineConfig } from 'vite'
import { declarations } from './declarations.ts'
import { licences } from './licences.ts'
import { lookFiles } from './lookFiles.ts'
import { sourceStamp } from './sourceStamp.ts'
import { threads } from './threads.ts'
import { withoutDrafts } from './withoutDrafts.ts'

export default defineConfig({
  publicDir: false,
  plugins: [withoutDrafts(), threads(), declarations(), lookFiles(), licences(), sourceStamp()],
  ssr: {
    noExternal: true,
    external: ['xstate', 'quickjs-emscripten-core', '@jitl/quickjs-wasmfile-release-sync', '@napi-rs/canvas'],
  },
  build: {
    ssr: true,
    ssrEmitAssets: true,
    outDir: 'lib',
    target: 'node26',
    rolldownOptions: {
      input: { faultline: 'src/cli/faultline.ts', index: 'src/api/index.ts' },
      output: { entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
    },
  },
})
