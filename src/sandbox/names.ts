// The rules on the names that a program chooses. The page looks these names up in plain objects, and draws them.
import type { LocalizedText } from '../text/localizedText.ts'
import { invalidType, reservedType } from './openTexts.ts'

/** The kernel reacts to events with these types itself. */
export const KERNEL_EVENTS = ['invoke', 'join', 'leave', 'diskFull']

/** The stage shows these in place of the state of a node that is not running. */
const KERNEL_STATES = ['crashed', 'paused', 'away']

/** True for a name that every object inherits, such as `constructor` or `__proto__`. */
export const isBuiltInName = (name: string) => name in Object.prototype

/** Explains why a program cannot give this type to a message, if it cannot. */
export function findTypeProblem(type: string): LocalizedText | undefined {
  if (KERNEL_EVENTS.includes(type) || isBuiltInName(type)) return reservedType(type)
  return /^[\p{L}_][\p{L}\w-]{0,39}$/u.test(type) ? undefined : invalidType(`'${type}'`)
}

/** True if the stage can show this value as a state. In a trace, dots and `+` would mean nested and parallel states. */
export function isStateName(value: unknown): value is string {
  if (typeof value !== 'string' || KERNEL_STATES.includes(value) || isBuiltInName(value)) return false
  return /^\p{L}[\p{L}\w -]{0,23}$/u.test(value)
}
