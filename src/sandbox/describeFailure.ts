// Explains an exception from the sandbox in a learner's terms.
import type { ProgramProblem } from '../sim/programError.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { MISUSE } from './guestRuntime.ts'
import { invariantNotBoolean, invariantNotFunction } from './openTexts.ts'
import * as texts from './problemTexts.ts'
import type { GuestFailure } from './quickjs.ts'

type Explanation = LocalizedText | ((subject: string, other: string) => LocalizedText)

/** Each rule matches "<name>: <message>" of an exception, and the first match wins. Its groups are passed to the text. */
const RULES: readonly (readonly [pattern: RegExp, kind: string, text: Explanation])[] = [
  [/^InternalError: interrupted/, 'steps', texts.endlessLoop],
  [/^InternalError: (out of memory|string too long)/, 'memory', texts.outOfMemory],
  [/^(InternalError|SyntaxError): stack overflow/, 'stack', texts.tooDeep],
  [/^SyntaxError: unexpected character/, 'syntax', texts.invalidCharacter],
  [/^SyntaxError: (.*)/, 'syntax', texts.syntax],
  [/^TypeError: circular reference/, 'notData', texts.circular],
  [/^ReferenceError: '(Date|performance|Temporal)' is not defined/, 'unavailable', texts.noClock],
  [/^ReferenceError: '((?:set|clear)(?:Timeout|Interval|Immediate))' is not/, 'unavailable', texts.noTimers],
  [
    /^ReferenceError: '(fetch|XMLHttpRequest|WebSocket|postMessage|importScripts)' is not/,
    'unavailable',
    texts.noNetwork,
  ],
  [/^ReferenceError: '(localStorage|sessionStorage|indexedDB|caches)' is not/, 'unavailable', texts.noStorage],
  [/^ReferenceError: '(Promise|queueMicrotask)' is not defined/, 'async', texts.asynchronous],
  [/^ReferenceError: 'crypto' is not defined/, 'unavailable', texts.noRandom],
  [/^ReferenceError: 'module' is not defined/, 'shape', texts.noExport],
  [/^ReferenceError: '(window|document|self|process|navigator|eval|WebAssembly)' is not/, 'unavailable', texts.noHost],
  [/^ReferenceError: '(.*)' is not defined/, 'exception', texts.undeclared],
  [/^TypeError: cannot (?:read|set) property '(.*)' of (undefined|null)/, 'exception', texts.propertyOfNothing],
  [/^TypeError: cannot convert to object/i, 'exception', texts.notAnObject],
  [/^TypeError: not a function/, 'exception', texts.notCallable],
  [misuse('random'), 'unavailable', texts.noRandom],
  [misuse('import'), 'unavailable', texts.noImport],
  [misuse('async'), 'async', texts.asynchronous],
  [misuse('export'), 'shape', texts.noExport],
  [misuse('programKey'), 'shape', texts.unknownProgramKey],
  [misuse('optionalKey'), 'shape', texts.unknownOptionalKey],
  [misuse('notFunction'), 'shape', texts.handlerNotFunction],
  [misuse('invariant'), 'shape', invariantNotFunction],
  [misuse('notBoolean'), 'type', invariantNotBoolean],
  [misuse('readOnly'), 'readOnly', texts.readOnly],
  [misuse('notData'), 'notData', texts.notData],
  [misuse('calls'), 'output', texts.tooManyCalls],
  [misuse('outputSize'), 'output', texts.outputTooLarge],
  [misuse('memorySize'), 'memory', texts.memoryTooLarge],
]

function misuse(kind: string): RegExp {
  return new RegExp(`^${MISUSE}: ${kind} (.*)`)
}

export function describeFailure({ name, message }: GuestFailure): ProgramProblem {
  const description = name ? `${name}: ${message}` : message
  for (const [pattern, kind, text] of RULES) {
    const match = pattern.exec(description)
    if (match) return { kind, text: typeof text === 'function' ? text(match[1] ?? '', match[2] ?? '') : text }
  }
  return { kind: 'exception', text: texts.exception(description) }
}
