// Imports a module as built for Node. Through tsx, which names each function as it is made, a simulation takes nearly twice
// as long as where people run it.
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'vite'

export async function importBuilt<Module>(file: string): Promise<Module> {
  const name = basename(file, '.ts')
  const outDir = join(import.meta.dirname, '../../.cache/built', name)
  await build({ configFile: false, publicDir: false, logLevel: 'warn', build: { ssr: file, outDir } })
  return import(pathToFileURL(join(outDir, `${name}.js`)).href)
}
