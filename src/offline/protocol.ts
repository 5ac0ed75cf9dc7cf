// What the build, the service worker and the page agree on.

/** Beside index.html, so that its scope is the folder of this copy of Faultline. */
export const SERVICE_WORKER = 'service-worker.js'

/** One build of the page. Paths are relative to its folder. */
export interface Manifest {
  /** Changes whenever a file does. */
  readonly version: string
  /** The script that index.html starts. Its name is a hash of all the code, so a tab knows its own version by it. */
  readonly entry: string
  /** Every file but index.html, with its Subresource Integrity hash. */
  readonly files: Readonly<Record<string, string>>
}

/** What a tab can ask a service worker. Each is answered with a boolean, on the port that comes with it. */
export type Question =
  /** Does it hold the version that starts with the script at this URL? */
  | { readonly type: 'holds'; readonly entry: string }
  /** Take over from the worker of the previous version. */
  | { readonly type: 'activate' }
  /** From a tab of its own version: download missing files, delete unused versions. Is the copy complete? */
  | { readonly type: 'maintain' }
