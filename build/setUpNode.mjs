// Loaded with `--import` before a script that runs from its TypeScript sources. The cache keeps each module stripped of
// its types and compiled, which is most of the work of a short run.
import './checkNode.mjs'
import module from 'node:module'
import { join } from 'node:path'

module.enableCompileCache(join(import.meta.dirname, '../.cache/compiled'))

// Some scripts load the page's stores, which can do without storage. Node's own prints a warning when it is read.
delete globalThis.localStorage
