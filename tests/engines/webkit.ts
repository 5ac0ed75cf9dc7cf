// Drives the GTK port of WebKit, Safari's engine, through its WebDriver server on a virtual display.
import type { ChildProcess } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type BrowserDriver,
  type BrowserSession,
  commands,
  startChild,
  stopChild,
  TIMEOUTS,
  waitForStartup,
} from './driver.ts'
import { TAKE_ERRORS } from './watchedSite.ts'

export const webkit: BrowserDriver = {
  packages: ['webkit2gtk-driver', 'xvfb'],
  otherSystems: 'Ubuntu 24.04 has the same packages.',
  isInstalled: () => ['/usr/bin/WebKitWebDriver', '/usr/bin/Xvfb'].every(existsSync) && findMiniBrowser() !== undefined,
  start,
}

/**
 * Compiles WebAssembly once, before it runs. By default, WebKitGTK 2.50 compiles it while it runs, and signals the running
 * thread after each function. Its interpreter reads from below the stack pointer, so now and then a signal crashes the page.
 */
const COMPILE_WASM_FIRST = { JSC_useWasmIPInt: '0', JSC_useWasmLLInt: '0', JSC_useOMGJIT: '0' }

/** Finds the minimal browser that ships with WebKitGTK. Its folder is named after the CPU architecture. */
function findMiniBrowser(): string | undefined {
  const paths = readdirSync('/usr/lib').map((architecture) => `/usr/lib/${architecture}/webkit2gtk-4.1/MiniBrowser`)
  return paths.find(existsSync)
}

async function start(): Promise<BrowserSession> {
  const home = mkdtempSync(join(tmpdir(), 'faultline-webkit-'))
  const children: ChildProcess[] = []
  const close = async () => {
    for (const child of children.reverse()) await stopChild(child)
    rmSync(home, { recursive: true, force: true })
  }
  try {
    // With `-displayfd 1`, Xvfb picks a free display number and prints it to stdout.
    const screen = startChild('Xvfb', ['-displayfd', '1', '-screen', '0', '1280x900x24'], ['ignore', 'pipe', 'ignore'])
    children.push(screen)
    const display = await new Promise((resolve) => screen.stdout?.once('data', (data) => resolve(String(data).trim())))
    const port = await findFreePort()
    const env = { ...process.env, ...COMPILE_WASM_FIRST, DISPLAY: `:${display}`, LANG: 'C.UTF-8' }
    children.push(startChild('WebKitWebDriver', [`--port=${port}`], 'ignore', env))
    const address = `http://127.0.0.1:${port}`
    await waitForStartup(() =>
      fetch(`${address}/status`).then(
        () => true,
        () => null,
      ),
    )
    const browserOptions = {
      binary: writeLauncher(home),
      args: ['--automation'],
    }
    const capabilities = { alwaysMatch: { timeouts: TIMEOUTS, 'webkitgtk:browserOptions': browserOptions } }
    const { sessionId } = (await post(`${address}/session`, { capabilities })) as { sessionId: string }
    const session = `${address}/session/${sessionId}`
    return {
      send: (command, body) => post(`${session}/${commands[command].path}`, body),
      errors: async () => (await post(`${session}/execute/sync`, { script: TAKE_ERRORS, args: [] })) as string[],
      downloads: home,
      close: async () => {
        await fetch(session, { method: 'DELETE' }).catch(() => {})
        await close()
      },
    }
  } catch (error) {
    await close()
    throw error
  }
}

/**
 * Writes a script that starts the browser, and returns its path. The script sends downloads to `home`, and disables GTK
 * animations, which pages see as `prefers-reduced-motion`.
 */
function writeLauncher(home: string): string {
  const path = join(home, 'browser')
  mkdirSync(join(home, 'gtk-3.0'))
  writeFileSync(join(home, 'gtk-3.0', 'settings.ini'), '[Settings]\ngtk-enable-animations=0\n')
  const command = `setpriv --pdeathsig KILL ${findMiniBrowser()} "$@"`
  writeFileSync(path, `#!/bin/sh\nHOME=${home} XDG_CONFIG_HOME=${home} exec ${command}\n`, { mode: 0o755 })
  return path
}

function findFreePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as { port: number }
      server.close(() => resolve(port))
    })
  })
}

async function post(url: string, body: object): Promise<unknown> {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) })
  const { value } = (await response.json()) as { value: unknown }
  if (response.ok) return value
  const { error, message } = value as { error: string; message: string }
  throw new Error(`${error}: ${message}`)
}
