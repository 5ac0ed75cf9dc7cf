// Drives Firefox over Marionette, its own TCP protocol for WebDriver commands.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createConnection, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import {
  type BrowserDriver,
  type BrowserSession,
  commands,
  startChild,
  stopChild,
  TIMEOUTS,
  waitForStartup,
} from './driver.ts'

const preferences = {
  // Pick any free port. Firefox writes it to the file MarionetteActivePort in the profile.
  'marionette.port': 0,
  'intl.accept_languages': 'en',
  // Turn animations off, because they would only slow the tests down.
  'ui.prefersReducedMotion': 1,
  'devtools.console.stdout.content': true,
  'browser.dom.window.dump.enabled': true,
  // Save downloads in `browser.download.dir`, and show no panel over the page.
  'browser.download.folderList': 2,
  'browser.download.alwaysOpenPanel': false,
  // Disable all background network requests.
  'app.normandy.enabled': false,
  'app.update.disabledForTesting': true,
  'browser.backup.enabled': false,
  'browser.newtabpage.enabled': false,
  'browser.region.network.url': '',
  'browser.safebrowsing.update.enabled': false,
  'browser.startup.homepage': 'about:blank',
  'browser.startup.page': 0,
  'browser.topsites.contile.enabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.getAddons.cache.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.update.enabled': false,
  'geo.provider.testing': true,
  'media.gmp-manager.updateEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disablePrefetch': true,
  'network.http.speculative-parallel-limit': 0,
  'nimbus.rollouts.enabled': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.telemetry.server': 'data:,',
}

const executable = process.env.FAULTLINE_FIREFOX ?? 'firefox-esr'

export const firefox: BrowserDriver = {
  packages: ['firefox-esr'],
  otherSystems: 'On another Linux, set FAULTLINE_FIREFOX to the path of a Firefox that is not a snap.',
  isInstalled: () =>
    (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(resolve(folder, executable))),
  start,
}

async function start(): Promise<BrowserSession> {
  const profile = mkdtempSync(join(tmpdir(), 'faultline-firefox-'))
  const downloads = join(profile, 'downloads')
  mkdirSync(downloads)
  const settings = { ...preferences, 'browser.download.dir': downloads }
  const lines = Object.entries(settings).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`)
  writeFileSync(join(profile, 'user.js'), lines.join(''))
  const args = ['--headless', '--marionette', '--no-remote', '--profile', profile]
  const child = startChild(executable, args, ['ignore', 'pipe', 'pipe'])
  const output: string[] = []
  // The console goes to the first stream, and uncaught exceptions to the second.
  for (const input of [child.stdout, child.stderr])
    if (input) createInterface({ input }).on('line', (line) => output.push(line))
  const close = async () => {
    await stopChild(child)
    rmSync(profile, { recursive: true, force: true })
  }
  try {
    const portFile = join(profile, 'MarionetteActivePort')
    const port = await waitForStartup(() => (existsSync(portFile) && Number(readFileSync(portFile, 'utf8'))) || null)
    const call = createMarionetteClient(createConnection(port, '127.0.0.1'))
    await call('WebDriver:NewSession', { timeouts: TIMEOUTS })
    return {
      send: (command, body) => call(commands[command].name, body),
      errors: async () => findErrors(output.splice(0)),
      downloads,
      close,
    }
  } catch (error) {
    await close()
    throw error
  }
}

/** Extracts the errors of pages and workers from Firefox's output, skipping Firefox's own internal errors. */
function findErrors(lines: readonly string[]): string[] {
  const errors = lines.filter((line) => /^(console\.(error|warn|assert): (?!\w+:)|JavaScript \w+: http)/.test(line))
  // Firefox says this of a script that is still running when a test leaves its page.
  return errors.filter((line) => !line.includes('Script terminated by timeout'))
}

type Call = (name: string, body: object) => Promise<unknown>
type MarionetteResponse = [kind: 1, id: number, error: { error: string; message: string } | null, result: unknown]

/**
 * Returns a function that sends a Marionette command and resolves to its result. Each message is JSON, prefixed with
 * its length and a colon.
 */
function createMarionetteClient(socket: Socket): Call {
  const pending = new Map<number, (response: MarionetteResponse) => void>()
  let received = Buffer.alloc(0)
  let lastId = 0
  socket.on('close', () => {
    for (const [id, resolveCall] of pending)
      resolveCall([1, id, { error: 'closed', message: 'Firefox has exited' }, null])
  })
  socket.on('data', (data: Buffer) => {
    received = Buffer.concat([received, data])
    for (;;) {
      const start = received.indexOf(':') + 1
      const end = start + Number(received.subarray(0, start - 1))
      if (start === 0 || received.length < end) return
      const message: MarionetteResponse | object = JSON.parse(received.subarray(start, end).toString())
      received = received.subarray(end)
      // The first message is a greeting rather than a response.
      if (Array.isArray(message)) pending.get(message[1])?.(message as MarionetteResponse)
    }
  })
  return async (name, body) => {
    lastId += 1
    const id = lastId
    // The first element is the message kind: 0 for a command, 1 for a response.
    const text = JSON.stringify([0, id, name, body])
    const [, , error, result] = await new Promise<MarionetteResponse>((resolveCall) => {
      pending.set(id, resolveCall)
      socket.write(`${Buffer.byteLength(text)}:${text}`)
    })
    pending.delete(id)
    if (error) throw new Error(`${error.error}: ${error.message}`)
    return result && typeof result === 'object' && 'value' in result ? result.value : result
  }
}
