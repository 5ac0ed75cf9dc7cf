// Gives each type of message that a program invents its own look. The page never runs a program, so it guesses the types
// from the source. A type that it misses, such as a computed one, only gets the default look.
import type { MessageStyle, MessageTone } from '../pattern-api/role.ts'
import { tokensOf } from './tokens.ts'

/** The tones of clients' requests and replies come last. */
const TONES: readonly MessageTone[] = ['command', 'vote', 'probe', 'news', 'request', 'answer']

/** What these have in their parentheses is not a message's type. */
const OTHER_CALLEES = ['after', 'work', 'cancel', 'save', 'log', 'if']

const TITLE = { en: 'One of the program’s own messages.', fr: 'Un message propre au programme.' }

/** A type is a string that is also the name of a handler, unless it is only used for timers and records. */
export function guessMessageStyles(source: string, declared: readonly string[]): Record<string, MessageStyle> {
  const tokens = tokensOf(source)
  const keys = new Set(tokens.filter((_, index) => ['{', ','].includes(tokens[index - 1] as string)))
  const types = new Set<string>()
  const callees: string[] = []
  for (const [index, token] of tokens.entries()) {
    if (token === '(') callees.push(tokens[index - 1] ?? '')
    if (token === ')') callees.pop()
    const name = /^['"`]([\p{L}\w-]{1,40})['"`]$/u.exec(token)?.[1]
    if (!name || declared.includes(name) || name in Object.prototype) continue
    const callee = callees.at(-1)
    const isArgument = callee !== undefined && !OTHER_CALLEES.includes(callee)
    if (isArgument && keys.has(name)) types.add(name)
  }
  return Object.fromEntries(
    [...types].map((type, index) => [type, { title: TITLE, tone: TONES[index % TONES.length] as MessageTone }]),
  )
}
