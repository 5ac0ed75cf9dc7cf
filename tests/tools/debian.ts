// Installs test dependencies that are not on npm. This works only as root on a system with apt-get.
import { spawnSync } from 'node:child_process'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const LOCK_FILE = join(tmpdir(), 'faultline-apt.lock')

/** Returns true if the packages were installed. */
export function installFromDebian(...packages: string[]): boolean {
  if (process.getuid?.() !== 0 || !runQuietly('apt-get', ['--version'], 10)) return false
  console.log(`Installing ${packages.join(' and ')} with apt-get…`)
  // Test files run side by side, and a second apt-get would fail instead of waiting for the first.
  const runAptGet = (args: string[], seconds: number) => runQuietly('flock', [LOCK_FILE, 'apt-get', ...args], seconds)
  runAptGet(['update'], 120)
  return runAptGet(['install', '-y', '--no-install-recommends', ...packages], 300)
}

/** Runs a command with its output discarded, and returns true if it succeeded within the timeout. */
export function runQuietly(command: string, args: string[], timeoutSeconds: number): boolean {
  const { status } = spawnSync(command, args, {
    timeout: timeoutSeconds * 1000,
    stdio: 'ignore',
    shell: process.platform === 'win32',
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  })
  return status === 0
}
