import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

/** Imports a module of another checkout, for `--against`. `path` starts at its root. */
export function importFrom<Module>(checkout: string, path: string): Promise<Module> {
  return import(pathToFileURL(resolve(checkout, path)).href)
}
