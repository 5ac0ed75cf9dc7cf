// Replaces a file in one step, so that an interrupted or failed write leaves the former one whole.
import { randomUUID } from 'node:crypto'
import * as fs from 'node:fs'
import { basename, dirname, join, parse, resolve } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { type Chunks, errorCodeOf } from './io.ts'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Follows symbolic links, even to a file that does not exist yet. */
export function realPathOf(path: string): string {
  // `existsSync` would hide a loop of links.
  if (fs.statSync(path, { throwIfNoEntry: false })) return fs.realpathSync.native(path)
  const folder = fs.realpathSync.native(dirname(path))
  const isLink = fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()
  return isLink ? realPathOf(resolve(folder, fs.readlinkSync(path))) : join(folder, basename(path))
}

/** With `keepsFormer`, a former file that differs is copied beside the new one, and the copy's path is returned. */
export async function replaceFile(path: string, chunks: Chunks, keepsFormer: boolean): Promise<string | null> {
  const target = realPathOf(path)
  const former = fs.statSync(target, { throwIfNoEntry: false })
  const draft = join(dirname(target), `.faultline-${randomUUID()}.tmp`)
  const removeDraft = removeOnExit(draft)
  let copy: string | null = null
  try {
    const fd = fs.openSync(draft, 'wx', former?.mode)
    if (former) keepOwner(draft, former)
    // Marks that only their owner could read must stay so, and a shared file must not be narrowed by the umask.
    if (former && fs.fstatSync(fd).mode !== former.mode) fs.fchmodSync(fd, former.mode)
    await pipeline(chunks, fs.createWriteStream(draft, { fd, flush: true }))
    const isKept = keepsFormer && former?.size && !fs.readFileSync(target).equals(fs.readFileSync(draft))
    copy = isKept ? keepCopy(target) : null
    if (copy && former) keepOwner(copy, former)
    fs.renameSync(draft, target)
    return copy
  } catch (error) {
    // The former file is still in its place.
    if (copy) fs.rmSync(copy, { force: true })
    throw error
  } finally {
    removeDraft()
  }
}

/** Only root can give a file away, but its owner can choose among their own groups. */
function keepOwner(path: string, { uid, gid }: fs.Stats): void {
  const UNCHANGED = -1
  for (const owner of [uid, UNCHANGED])
    try {
      fs.lchownSync(path, owner, gid)
      return
    } catch {
      // The file is worth writing even if it becomes ours.
    }
}

/** Copies `marks.csv` to `marks.former-1.csv`, or to the next such name that is free. */
function keepCopy(path: string): string {
  const { dir, name, ext } = parse(path)
  for (let number = 1; ; number++) {
    const copy = join(dir, `${name}.former-${number}${ext}`)
    try {
      fs.copyFileSync(path, copy, fs.constants.COPYFILE_EXCL)
      return copy
    } catch (error) {
      if (errorCodeOf(error) !== 'EEXIST') throw error
    }
  }
}

/** Returns the path of the file of which this one would be a kept copy, or else the path itself. */
export function originalOf(path: string): string {
  return path.replace(/\.former-\d+(?=(?:\.\w+)?$)/, '')
}

/** Returns a function that removes the file. It is also called if the process ends first. */
function removeOnExit(path: string): () => void {
  function remove(): void {
    process.off('exit', remove)
    for (const signal of SIGNALS) process.off(signal, removeAndEnd)
    fs.rmSync(path, { force: true })
  }

  function removeAndEnd(signal: NodeJS.Signals): void {
    remove()
    process.kill(process.pid, signal)
  }

  process.on('exit', remove)
  for (const signal of SIGNALS) process.on(signal, removeAndEnd)
  return remove
}
