// A server of built files. They are read once, when it starts: nothing outside their folder can be asked for, and a
// build made meanwhile does not mix with the page that people have open.
import { readdirSync, readFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { type AddressInfo, isIPv4 } from 'node:net'
import { networkInterfaces } from 'node:os'
import { extname, join, relative, sep } from 'node:path'
import { gzipSync } from 'node:zlib'

export const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.woff2': 'font/woff2',
}
/** Kinds that are packed already. */
const PACKED = ['.png', '.woff2']

interface Served {
  readonly type: string
  readonly content: Buffer
  /** Packed when it is first asked for. */
  packed?: Buffer
}

export interface Serving {
  /** The address on this machine, and those for others. */
  readonly local: string
  readonly network: readonly string[]
  close(): void
}

/** Serves the files of `folder` at `port` or the next free one; where it is `open`, to other machines as well. */
export async function serve(folder: string, { port, open }: { port: number; open: boolean }): Promise<Serving> {
  const files = readFiles(folder)
  const server = createServer((request, response) => answer(files, request, response))
  await listen(server, port, open)
  const own = `:${(server.address() as AddressInfo).port}/`
  const others = open ? Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []) : []
  return {
    local: `http://localhost${own}`,
    network: others
      .filter(({ address, internal }) => isIPv4(address) && !internal)
      .map(({ address }) => `http://${address}${own}`),
    close: () => {
      server.close()
      server.closeAllConnections()
    },
  }
}

/** By the path that asks for them. */
function readFiles(folder: string): ReadonlyMap<string, Served> {
  const files = new Map<string, Served>()
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue
    const type = TYPES[extname(entry.name)] ?? 'application/octet-stream'
    const file = join(entry.parentPath, entry.name)
    const path = `/${relative(folder, file).replaceAll(sep, '/')}`
    files.set(path.replace(/\/index\.html$/, '/'), { type, content: readFileSync(file) })
  }
  return files
}

function listen(server: Server, port: number, open: boolean): Promise<void> {
  return new Promise((resolve, reject) => {
    const refused = (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE' && port < 65_535) listen(server, port + 1, open).then(resolve, reject)
      else reject(error)
    }
    server.once('error', refused)
    server.listen(port, open ? undefined : 'localhost', () => {
      server.off('error', refused)
      resolve()
    })
  })
}

function answer(
  files: ReadonlyMap<string, Served>,
  { method, url = '', headers }: IncomingMessage,
  response: ServerResponse,
) {
  const [path = ''] = url.split('?')
  const file = files.get(path === '/index.html' ? '/' : path)
  if (method !== 'GET' && method !== 'HEAD') return response.writeHead(405, { Allow: 'GET, HEAD' }).end()
  if (!file) return response.writeHead(404, { 'Content-Type': TYPES['.txt'] }).end('There is nothing here.\n')
  const packs = !PACKED.includes(extname(path)) && /\bgzip\b/.test(headers['accept-encoding'] ?? '')
  if (packs) file.packed ??= gzipSync(file.content)
  const body = (packs && file.packed) || file.content
  response.writeHead(200, {
    'Content-Type': file.type,
    'Content-Length': body.length,
    'X-Content-Type-Options': 'nosniff',
    Vary: 'Accept-Encoding',
    // The names in assets/ change with what the files hold.
    'Cache-Control': path.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache',
    ...(packs && { 'Content-Encoding': 'gzip' }),
  })
  return response.end(method === 'HEAD' ? undefined : body)
}
