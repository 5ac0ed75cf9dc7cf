// A static file server. It reads all files once at startup, so no request can reach outside the folder, and an open
// page never receives files from a later build.
// It is our own because sirv crashed when the site was rebuilt under it.
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { type AddressInfo, isIPv4 } from 'node:net'
import { networkInterfaces } from 'node:os'
import { extname } from 'node:path'
import { gzipSync } from 'node:zlib'
import { readFolderFiles } from './readFolderFiles.ts'

export const MIME_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
  '.xml': 'application/xml; charset=utf-8',
}
const ALREADY_COMPRESSED_EXTENSIONS = ['.png', '.woff2']

interface StaticFile {
  readonly type: string
  readonly content: Buffer
  /** The compressed content, cached on the first request that accepts gzip. */
  gzipped?: Buffer
}

export interface StaticServer {
  readonly localUrl: string
  readonly networkUrls: readonly string[]
  close(): void
}

/** Serves `folder` on `port` or the next free port. Listens only on localhost unless `isPublic` is true. */
export async function serve(
  folder: string,
  { port, isPublic }: { port: number; isPublic: boolean },
): Promise<StaticServer> {
  const files = readFiles(folder)
  const server = createServer((request, response) => handleRequest(files, request, response))
  await listen(server, port, isPublic)
  const portSuffix = `:${(server.address() as AddressInfo).port}/`
  const interfaces = isPublic ? Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []) : []
  return {
    localUrl: `http://localhost${portSuffix}`,
    networkUrls: interfaces
      .filter(({ address, internal }) => isIPv4(address) && !internal)
      .map(({ address }) => `http://${address}${portSuffix}`),
    close: () => {
      server.close()
      server.closeAllConnections()
    },
  }
}

/** Returns the files by URL path. */
function readFiles(folder: string): ReadonlyMap<string, StaticFile> {
  const files = new Map<string, StaticFile>()
  for (const [path, content] of readFolderFiles(folder)) {
    const type = MIME_TYPES[extname(path)] ?? 'application/octet-stream'
    files.set(`/${path}`.replace(/\/index\.html$/, '/'), { type, content })
  }
  return files
}

function listen(server: Server, port: number, isPublic: boolean): Promise<void> {
  return new Promise((resolve, reject) => {
    const onError = (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE' && port < 65_535) listen(server, port + 1, isPublic).then(resolve, reject)
      else reject(error)
    }
    server.once('error', onError)
    server.listen(port, isPublic ? undefined : 'localhost', () => {
      server.off('error', onError)
      resolve()
    })
  })
}

function handleRequest(
  files: ReadonlyMap<string, StaticFile>,
  { method, url = '', headers }: IncomingMessage,
  response: ServerResponse,
) {
  const [path = ''] = url.split('?')
  const file = files.get(path.replace(/\/index\.html$/, '/'))
  if (method !== 'GET' && method !== 'HEAD') return response.writeHead(405, { Allow: 'GET, HEAD' }).end()
  if (!file) return response.writeHead(404, { 'Content-Type': MIME_TYPES['.txt'] }).end('Not found.\n')
  const useGzip =
    !ALREADY_COMPRESSED_EXTENSIONS.includes(extname(path)) && /\bgzip\b/.test(headers['accept-encoding'] ?? '')
  if (useGzip) file.gzipped ??= gzipSync(file.content)
  const body = (useGzip && file.gzipped) || file.content
  response.writeHead(200, {
    'Content-Type': file.type,
    'Content-Length': body.length,
    'X-Content-Type-Options': 'nosniff',
    Vary: 'Accept-Encoding',
    // File names in assets/ include a content hash, so browsers may cache those files indefinitely.
    'Cache-Control': path.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache',
    ...(useGzip && { 'Content-Encoding': 'gzip' }),
  })
  return response.end(method === 'HEAD' ? undefined : body)
}
