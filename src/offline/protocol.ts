// Definitions shared by the build, the service worker and the page.

/**
 * The file name of the service worker. It sits next to index.html, so that its scope is the folder that Faultline is
 * served from.
 */
export const SERVICE_WORKER = 'service-worker.js'

/** The files of one build. Paths are relative to the folder of index.html. */
export interface Manifest {
  /** Changes whenever any file changes. */
  readonly version: string
  /**
   * The script that index.html loads. Its name contains a hash of all the code, so it identifies the version that a tab
   * runs.
   */
  readonly entry: string
  /** Every file except index.html, with its Subresource Integrity hash. */
  readonly files: Readonly<Record<string, string>>
}

/** A request from a tab to a service worker. The response is a boolean, sent on the port that came with the request. */
export type ServiceWorkerRequest =
  /** Responds with true if the worker serves the version whose entry script has this URL. */
  | { readonly type: 'holds'; readonly entry: string }
  /** Makes the worker take over from the worker of the previous version. */
  | { readonly type: 'activate' }
  /**
   * Sent by a tab that runs the worker's version. Downloads missing files, deletes unused versions, and responds with
   * true if the offline copy is complete.
   */
  | { readonly type: 'maintain' }

/**
 * True for the address of a file that Moodle serves, where Faultline keeps no offline copy. Moodle returns a student who
 * logs in to the last address that it refused, which could be one of the service worker's. And each save of the
 * resource changes its address, so the copies would pile up.
 */
export function isServedByMoodle(url: string): boolean {
  return new URL(url).pathname.includes('pluginfile.php/')
}

/**
 * Returns the start of the names of a service worker's caches, which end with a version. It includes the scope, because
 * caches belong to the whole origin, which other copies of Faultline and other sites may share.
 */
export function cachePrefixOf(scope: string): string {
  return `faultline ${scope} `
}

/** Returns the scope in the name of one of Faultline's caches, and null for any other cache. */
export function scopeOfCache(name: string): string | null {
  return /^faultline (http\S+) /.exec(name)?.[1] ?? null
}
