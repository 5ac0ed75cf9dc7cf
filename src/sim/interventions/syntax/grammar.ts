import type { AskArgument, Intervention } from '../../intervention.ts'
import * as errorTexts from './errorTexts.ts'
import { expected } from './errorTexts.ts'
import type { LineReader } from './lineReader.ts'
import {
  isDurationNext,
  RANGE_SEPARATOR,
  readCalls,
  readExtraTime,
  readFactor,
  readMessageNumber,
  readOffset,
  readPercent,
  readRate,
  readTime,
} from './quantities.ts'
import { readValue } from './values.ts'

const NUMBER = /[+-]?[\d.,]*\d/y
/** The word or `#` before a message's number. */
const MESSAGE_KEYWORD = /(?:message|msg)\b|(?=#\d)/iy
/** A further node name where only one is allowed, as in `crash n1 and n2`. */
const SECOND_NAME = /(?:[,&+]\s*(?:and\s+)?|and\s+)(?!(?:at|from|for|between)\b)([a-z][\w-]*)/iy
/** Matches the optional words in `traffic rises to x5` and `traffic from x1 to x5`. */
const RAMP_PREFIX = /(?:(?:rises?|rising|grows?|growing|ramps?)\b\s*)?(?:from\s+(?=[x×*]|[\d.,]+\s*[x×]))?/iy
/**
 * Separates the nodes in one group of a partition. A space also counts as a separator, unless the next word is followed
 * by a number, in which case it is probably a mistyped `at`.
 */
const NAME_SEPARATOR = /[,;&+]\s*(?:and\b)?|and\b|(?!(?:at|from|for|between)\b)(?=[a-z][\w-]*(?:\s+[a-z]|\s*[,;&+|]))/iy

interface Rule {
  readonly example: string
  read(reader: LineReader): Intervention
}

const DISK_RULES: Readonly<Record<'lose' | 'corrupt' | 'full' | 'slow', Rule>> = {
  lose: {
    example: 'disk lose n1 at 4s',
    read: (reader) => ({ kind: 'diskLose', node: readNode(reader), ...readAt(reader) }),
  },
  corrupt: {
    example: 'disk corrupt n1 at 4s',
    read: (reader) => ({ kind: 'diskCorrupt', node: readNode(reader), ...readAt(reader) }),
  },
  full: {
    example: 'disk full n1 from 4s to 6s',
    read: (reader) => ({ kind: 'diskFull', node: readNode(reader), ...readSpan(reader) }),
  },
  slow: {
    example: 'disk slow n1 x10 from 4s to 6s',
    read: (reader) => ({ kind: 'diskSlow', node: readNode(reader), factor: readFactor(reader), ...readSpan(reader) }),
  },
}

/**
 * The grammar rules, by the line's first word. Each field consumes input when it is evaluated, so the fields must be
 * listed in the order in which they appear in the line.
 */
export const RULES: Readonly<Record<string, Rule>> = {
  crash: {
    example: 'crash n1 at 5s',
    read: (reader) => ({ kind: 'crash', node: readNode(reader), ...readAt(reader) }),
  },
  kill: {
    example: 'kill n1 at 5s',
    read: (reader) => ({ kind: 'kill', node: readNode(reader), ...readAt(reader) }),
  },
  restart: {
    example: 'restart n1 at 8s',
    read: (reader) => ({ kind: 'restart', node: readNode(reader), ...readAt(reader) }),
  },
  pause: {
    example: 'pause n2 from 3s to 6s',
    read: (reader) => ({ kind: 'pause', node: readNode(reader), ...readSpan(reader) }),
  },
  slow: { example: 'slow n3 x4 from 2s to 9s', read: readSlow },
  partition: {
    example: 'partition n1,n2 | n3,n4,n5 at 5s',
    read: (reader) => ({ kind: 'partition', groups: readGroups(reader), ...readAt(reader) }),
  },
  heal: { example: 'heal at 9s', read: (reader) => ({ kind: 'heal', ...readAt(reader) }) },
  cut: {
    example: 'cut n1->n2 from 1s to 3s',
    read: (reader) => ({ kind: 'cut', link: reader.readLink(), ...readSpan(reader) }),
  },
  drop: { example: 'drop 20% on n1--n2 from 2s to 8s', read: readDrop },
  duplicate: {
    example: 'duplicate 10% on client--n1 from 0s to 9s',
    read: (reader) => ({
      kind: 'duplicate',
      percent: readPercent(reader),
      link: readOnLink(reader),
      ...readSpan(reader),
    }),
  },
  delay: { example: 'delay +300ms on * from 2s to 4s', read: readDelay },
  reorder: {
    example: 'reorder on n1--n2 from 1s to 5s',
    read: (reader) => ({ kind: 'reorder', link: readOnLink(reader), ...readSpan(reader) }),
  },
  skew: {
    example: 'skew n3 +500ms at 2s',
    read: (reader) => ({ kind: 'skew', node: readNode(reader), byUs: readOffset(reader), ...readAt(reader) }),
  },
  drift: {
    example: 'drift n3 1.2 from 0s',
    read: (reader) => ({ kind: 'drift', node: readNode(reader), rate: readRate(reader), ...readSpan(reader) }),
  },
  disk: {
    example: 'disk lose n1 at 4s',
    read: (reader) => {
      const rule = DISK_RULES[reader.readKeyword('lose', 'corrupt', 'full', 'slow')]
      reader.setExample(rule.example)
      return rule.read(reader)
    },
  },
  fail: {
    example: 'fail 60% at service from 5s to 9s',
    read: (reader) => ({ kind: 'fail', percent: readPercent(reader), node: readAtNode(reader), ...readSpan(reader) }),
  },
  traffic: { example: 'traffic x5 from 3s to 6s', read: readTraffic },
  ask: { example: 'ask client put x=7 at 2s', read: readAsk },
  do: {
    example: 'do breaker forceOpen at 5s',
    read: (reader) => ({
      kind: 'do',
      node: readNode(reader),
      action: reader.readName(expected.action),
      ...readAt(reader),
    }),
  },
}

function readNode(reader: LineReader): string {
  return reader.readNode()
}

/** Rejects a second node name, then skips an optional comma or colon before the time. */
function expectNoMoreNames(reader: LineReader): void {
  const other = reader.peek(SECOND_NAME)
  if (other) reader.failAt(other.index, other[0].length, errorTexts.tooManyNodes(other[1] ?? ''))
  reader.take(/[,:]/y)
}

/** Reads `at <time>`. A comma may come before it, and `at` may be omitted. */
function readAt(reader: LineReader): { at: number } {
  expectNoMoreNames(reader)
  if (!reader.take(/@/y) && !reader.peek(NUMBER)) reader.readKeyword('at')
  // Accepts `at t=5s`.
  reader.take(/t\s*=/iy)
  return { at: readTime(reader) }
}

/**
 * Reads `from A`, `from A to B`, `between A and B`, `from A for D` or `for D from A`, where A and B are times and D is
 * a duration.
 */
function readSpan(reader: LineReader): { from: number; to?: number } {
  expectNoMoreNames(reader)
  if (reader.takeWord('for')) {
    const duration = readTime(reader, expected.duration)
    if (!reader.take(/@/y)) reader.readKeyword('from', 'at')
    const from = readTime(reader)
    return { from, to: from + duration }
  }
  const start = reader.skipSpace()
  const word = reader.take(/@/y) || reader.peek(NUMBER) ? '' : reader.readKeyword('from', 'at', 'between')
  const from = readTime(reader)
  const text = reader.textSince(start)
  // If the end has no unit, the error suggests the unit of the start.
  if (reader.take(RANGE_SEPARATOR))
    return { from, to: readTime(reader, expected.time, /[a-zµμ]+$/i.exec(text) ?? undefined) }
  if (reader.takeWord('for')) return { from, to: from + readTime(reader, expected.duration) }
  if (word === 'from') return { from }
  // A bare time could be a start or a duration, so nothing is suggested for it.
  const length = word === '' ? text.length : word.length
  return reader.failAt(start, length, errorTexts.missingTimeSpan(reader.example), ...(word === 'at' ? ['from'] : []))
}

function readGroups(reader: LineReader): string[][] {
  const groups: string[][] = []
  do {
    const group: string[] = []
    do group.push(readNode(reader))
    while (reader.take(NAME_SEPARATOR))
    groups.push(group)
  } while (reader.take(/\|+/y))
  return groups
}

function readOnLink(reader: LineReader) {
  reader.takeWord('on')
  return reader.readLink()
}

function readAtNode(reader: LineReader): string {
  reader.readKeyword('at')
  return readNode(reader)
}

function readSlow(reader: LineReader): Intervention {
  const name = readNode(reader)
  if (!isDurationNext(reader)) return { kind: 'slow', node: name, factor: readFactor(reader), ...readSpan(reader) }
  reader.setExample('slow n3 +2s for 1 call at 2s')
  return { kind: 'slowCall', node: name, byUs: readExtraTime(reader), calls: readCalls(reader), ...readAt(reader) }
}

function readTraffic(reader: LineReader): Intervention {
  reader.take(RAMP_PREFIX)
  // A ramp without a first factor, as in `traffic rises to x5`, starts at x1.
  const first = reader.peek(RANGE_SEPARATOR) ? 1 : readFactor(reader)
  if (!reader.take(RANGE_SEPARATOR)) return { kind: 'traffic', factor: first, ...readSpan(reader) }
  reader.setExample('traffic x1 to x5 from 10s to 20s')
  const factor = readFactor(reader)
  const start = reader.skipSpace()
  const { from, to } = readSpan(reader)
  if (to === undefined) return reader.failAt(start, reader.textSince(start).length, errorTexts.missingRampEnd)
  return { kind: 'traffic', first, factor, from, to }
}

function readDrop(reader: LineReader): Intervention {
  if (!reader.take(MESSAGE_KEYWORD))
    return { kind: 'drop', percent: readPercent(reader), link: readOnLink(reader), ...readSpan(reader) }
  reader.setExample('drop message 128')
  const message = readMessageNumber(reader)
  return reader.atEnd() ? { kind: 'dropMessage', message } : { kind: 'dropMessage', message, ...readAt(reader) }
}

function readDelay(reader: LineReader): Intervention {
  if (!reader.take(MESSAGE_KEYWORD))
    return { kind: 'delay', byUs: readExtraTime(reader), link: readOnLink(reader), ...readSpan(reader) }
  reader.setExample('delay message 128 +300ms at 2s')
  const message = readMessageNumber(reader)
  return { kind: 'delayMessage', message, byUs: readExtraTime(reader), ...readAt(reader) }
}

function readAsk(reader: LineReader): Intervention {
  const client = readNode(reader)
  const operation = reader.readName(expected.operation)
  const args: AskArgument[] = []
  for (let name = reader.takeArgumentName(); name !== undefined; name = reader.takeArgumentName())
    args.push([name, reader.takeNodeArgument(operation, name) ?? readValue(reader)])
  if (!reader.peek(/[,;]?\s*(?:at\b|@)/iy)) reader.fail(expected.argument)
  return { kind: 'ask', client, operation, arguments: args, ...readAt(reader) }
}
