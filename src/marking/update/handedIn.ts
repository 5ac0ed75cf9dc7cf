// Describes what a row hands in, as texts that are equal in two files if the student has changed nothing.
import { toBase64 } from '../../runs/files/base64.ts'
import { hashOf } from '../hashAnswer.ts'
import { withoutLinks } from '../reading/explanation.ts'
import type { StudentFile } from '../reading/studentFolders.ts'
import type { SubmittedLink } from '../reading/submission.ts'
import type { Normalize } from './spelling.ts'

/** Each text is empty if the row has nothing of the kind. */
export interface HandedIn {
  /** All of it. */
  readonly work: string
  /** The texts, without their links to runs. */
  readonly words: string
  /** The other addresses and the files that are not read, which may hold the answer to any part. */
  readonly unread: string
}

interface Pieces {
  readonly texts: readonly string[]
  /** Those that may not be in the texts. */
  readonly links: readonly SubmittedLink[]
  /** A key for each piece of work that is not read. */
  readonly unread: readonly string[]
}

const ADDRESS = /(?:https?:\/\/|\bwww\.)\S+/gi

export function describeHandedIn({ texts, links, unread }: Pieces, normalize: Normalize): HandedIn {
  const words = texts.map((text) => withoutLinks(text))
  const unreadKey = toKey([...listAddresses(texts), ...unread].sort())
  const sources = links.map(({ id, params }) => JSON.stringify([id, params])).sort()
  return {
    work: toKey([toKey(texts.map(normalize)), toKey(sources), unreadKey]),
    words: toKey(words.map(normalize)),
    unread: unreadKey,
  }
}

/** Returns the addresses that are not runs. */
export function listAddresses(texts: readonly string[]): string[] {
  return texts.flatMap((text) => withoutLinks(text).match(ADDRESS) ?? [])
}

/**
 * Returns a function that gives two of these files one key if they seem to be the same. A file whose size is not known
 * equals no other.
 */
export function createFileKey(files: readonly StudentFile[]): (file: StudentFile) => string {
  const unchecked = new Set(files.filter(lacksChecksum).map(({ size }) => size))
  const indexes = new Map(files.map((file, index) => [file, index]))
  return (file) => {
    const { name, bytes, size, checksum } = file
    if (bytes) return hashOf([toBase64(bytes)])
    if (size === undefined) return `unknown ${indexes.get(file)}`
    return `${size} ${unchecked.has(size) ? name : checksum}`
  }
}

export function lacksChecksum({ bytes, checksum }: StudentFile): boolean {
  return !bytes && checksum === undefined
}

/** Returns '' if all the texts are empty. */
export function toKey(texts: readonly string[]): string {
  return texts.some(Boolean) ? JSON.stringify(texts) : ''
}
