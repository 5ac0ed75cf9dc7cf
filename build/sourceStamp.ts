// Build plugin that writes a hash of the sources next to the output, so that an unchanged build can be skipped.
import type { Plugin } from 'vite'
import { hashSources, STAMP_FILE } from './sourceHash.mjs'

export function sourceStamp(): Plugin {
  let stamp = ''
  return {
    name: 'source-stamp',
    apply: 'build',
    // Hash at the start, because a file edited during the build may or may not be included in it.
    buildStart: () => {
      stamp = hashSources()
    },
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: STAMP_FILE, source: stamp })
    },
  }
}
