// Build plugin that copies the colours and the font of the `draw` command into lib/.
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import type { Plugin } from 'vite'
import { LOOK_FILES } from '../src/cli/lookFiles.ts'

export function lookFiles(): Plugin {
  return {
    name: 'look-files',
    buildStart() {
      // `originalFileName` gets the font's licence into licences.txt.
      for (const path of Object.values(LOOK_FILES))
        this.emitFile({ type: 'asset', fileName: basename(path), originalFileName: path, source: readFileSync(path) })
    },
  }
}
