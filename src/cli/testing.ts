// Test helper that runs the command line in process, over in-memory files.
import { normalize } from 'node:path'
import { type Command, runCli } from './cli.ts'
import type { Io } from './io.ts'

interface CommandResult {
  readonly code: number
  readonly out: string
  readonly err: string
  readonly written: Readonly<Record<string, string>>
}

/**
 * Runs a command with `files` as the file system. `written` in the result maps the path of each file that the command
 * wrote to its text. Writing under /nowhere fails with ENOENT.
 */
export async function runCommand(
  args: string | readonly string[],
  files: Readonly<Record<string, string | Uint8Array>> = {},
  language: Io['language'] = 'en',
  defaultCommand?: Command,
  overrides: Partial<Io> = {},
): Promise<CommandResult> {
  const written: Record<string, string> = {}
  let out = ''
  let err = ''

  function readFile(path: string): Uint8Array {
    const text = files[path]
    if (text === undefined) throw Object.assign(new Error('no such file'), { code: 'ENOENT' })
    return typeof text === 'string' ? new TextEncoder().encode(text) : text
  }

  const io: Io = {
    language,
    out: (text) => {
      out += text
    },
    err: (text) => {
      err += text
    },
    readFile,
    openFile: async (name) => new File([Buffer.from(readFile(name))], name),
    readFolder: (path) => {
      if (path in files) return null
      const inside = Object.keys(files).filter((file) => file.startsWith(`${path}/`))
      if (inside.length === 0) throw Object.assign(new Error('no such folder'), { code: 'ENOENT' })
      return [...new Set(inside.map((file) => file.slice(path.length + 1).split('/')[0] ?? ''))]
    },
    identify: normalize,
    checkWritable: (path) => {
      if (path.startsWith('/nowhere')) throw Object.assign(new Error('no such folder'), { code: 'ENOENT' })
    },
    writeFile: async (path, chunks) => {
      written[path] = ''
      for await (const chunk of chunks) written[path] += chunk
      return null
    },
    ...overrides,
  }
  const code = await runCli(typeof args === 'string' ? args.split(' ') : args, io, defaultCommand)
  return { code, out, err, written }
}
