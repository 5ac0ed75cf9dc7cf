// The interface that the Firefox and WebKit drivers implement, and helpers for managing their processes.
import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'

/** The WebDriver commands that the tests use, each with its Marionette name and its HTTP path. */
export const commands = {
  navigate: { name: 'WebDriver:Navigate', path: 'url' },
  execute: { name: 'WebDriver:ExecuteAsyncScript', path: 'execute/async' },
  performActions: { name: 'WebDriver:PerformActions', path: 'actions' },
} as const

export interface BrowserSession {
  send(command: keyof typeof commands, body: object): Promise<unknown>
  /** Returns the console errors, console warnings and uncaught exceptions since the last call. */
  errors(): Promise<string[]>
  /** The folder in which the browser saves downloads. */
  readonly downloads: string
  close(): Promise<void>
}

export interface BrowserDriver {
  /** The Debian packages that provide the browser. */
  readonly packages: readonly string[]
  /** A sentence that says how to get the browser without Debian. */
  readonly otherSystems: string
  isInstalled(): boolean
  start(): Promise<BrowserSession>
}

/** Starts a child process that is killed when the test process exits for any reason. */
export function startChild(command: string, args: string[], stdio: StdioOptions, env = process.env): ChildProcess {
  return spawn('setpriv', ['--pdeathsig', 'KILL', command, ...args], { stdio, env })
}

export async function stopChild(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const exited = new Promise((resolve) => child.once('exit', resolve))
  child.kill()
  await exited
}

/** How long to wait for a browser to start. It is generous so that a busy machine does not fail a test. */
const START_TIMEOUT_MS = 300_000

/** Calls `poll` until it returns something other than null, which means that the browser has started. */
export async function waitForStartup<T>(poll: () => Promise<T | null> | T | null): Promise<T> {
  for (const end = Date.now() + START_TIMEOUT_MS; Date.now() < end; await sleep(50)) {
    const value = await poll()
    if (value !== null) return value
  }
  throw new Error(`it did not respond within ${START_TIMEOUT_MS / 1000} seconds`)
}

/** WebDriver's script timeout, in ms. It is generous so that a busy machine does not fail a test. */
export const TIMEOUTS = { script: 600_000 }
