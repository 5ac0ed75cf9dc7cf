// Hashes JSON text without building it, which is several times faster than hashing the result of `JSON.stringify`.
// The hash has two 32-bit halves, like cyrb53. It needs no library and gives the same result in every JavaScript
// engine. It is good enough to distinguish runs, but it is not cryptographic and does not resist deliberate collisions.

const MULTIPLIER_A = 2654435761
const MULTIPLIER_B = 1597334677

const SPACE = 0x20
const QUOTE = 0x22
const COMMA = 0x2c
const DOT = 0x2e
const ZERO = 0x30
const COLON = 0x3a
const OPEN_BRACKET = 0x5b
const BACKSLASH = 0x5c
const CLOSE_BRACKET = 0x5d
const OPEN_BRACE = 0x7b
const CLOSE_BRACE = 0x7d
const FIRST_SURROGATE = 0xd800

const ASCII_MASK = 0x7f

/**
 * A constant ASCII text, prepared so that hashing it takes one step instead of one per character.
 *
 * An ASCII character changes only the low 7 bits of a half, and the low 7 bits of a product depend only on those of its
 * factors. So the other bits are just multiplied once per character, and a table has the results for the low bits.
 */
export class Fragment {
  readonly a: FragmentEffect
  readonly b: FragmentEffect

  constructor(text: string) {
    this.a = effectOf(text, MULTIPLIER_A)
    this.b = effectOf(text, MULTIPLIER_B)
  }
}

/** What a fragment does to one half of the hash. */
interface FragmentEffect {
  readonly highBitsFactor: number
  readonly byLowBits: Int32Array
}

function effectOf(text: string, multiplier: number): FragmentEffect {
  const characters = Array.from(text, (character) => character.charCodeAt(0))
  const hashFrom = (start: number) => characters.reduce((half, code) => Math.imul(half ^ code, multiplier), start)
  return {
    highBitsFactor: characters.reduce((factor) => Math.imul(factor, multiplier), 1),
    byLowBits: Int32Array.from({ length: ASCII_MASK + 1 }, (_, lowBits) => hashFrom(lowBits)),
  }
}

function applyEffect({ highBitsFactor, byLowBits }: FragmentEffect, half: number): number {
  return (Math.imul(half & ~ASCII_MASK, highBitsFactor) + (byLowBits[half & ASCII_MASK] as number)) | 0
}

/** Each method adds the characters that `JSON.stringify` would write. */
export class JsonHash {
  private a = 0xdeadbeef | 0
  private b = 0x41c6ce57

  /** Adds text that is already JSON, or part of it. */
  addText(text: string): void {
    let { a, b } = this
    for (let index = 0; index < text.length; index++) {
      const character = text.charCodeAt(index)
      a = Math.imul(a ^ character, MULTIPLIER_A)
      b = Math.imul(b ^ character, MULTIPLIER_B)
    }
    this.a = a
    this.b = b
  }

  addFragment({ a, b }: Fragment): void {
    this.a = applyEffect(a, this.a)
    this.b = applyEffect(b, this.b)
  }

  /** Adds a fragment that ends with a key, and the key's value. Like JSON, it omits a field without a value. */
  addField(key: Fragment, value: unknown): void {
    if (value === undefined) return
    this.addFragment(key)
    this.addValue(value)
  }

  addValue(value: unknown): void {
    if (typeof value === 'string') this.addString(value)
    else if (typeof value === 'number') this.addNumber(value)
    else if (typeof value === 'boolean') this.addText(value ? 'true' : 'false')
    else if (typeof value !== 'object' || value === null) this.addText('null')
    else if (Array.isArray(value)) this.addArray(value)
    else this.addObject(value as Record<string, unknown>)
  }

  /** Adds `,"key":`, which introduces any field of an object but the first. */
  addNextKey(key: string): void {
    this.addCharacter(COMMA)
    this.addKey(key)
  }

  /** Adds `count / 1000`. Formatting a fraction is slow, so the decimals of an integer count are written directly. */
  addThousandths(count: number): void {
    if (!isPlainInteger(count)) return this.addNumber(count / 1000)
    const whole = Math.floor(count / 1000)
    this.addDigits(whole)
    let decimals = (count - whole * 1000) | 0
    if (decimals > 0) this.addCharacter(DOT)
    for (; decimals > 0; decimals = (decimals % 100) * 10) this.addCharacter(ZERO + ((decimals / 100) | 0))
  }

  /** Returns a 32-bit integer, which is much cheaper than `digest`. */
  checksum(): number {
    return this.a ^ this.b
  }

  /** Returns the hash of everything added so far, as 16 hexadecimal digits. */
  digest(): string {
    const { a, b } = this
    const x = Math.imul(a ^ (a >>> 16), 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909)
    const y = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909)
    return toHex(y) + toHex(x)
  }

  private addCharacter(character: number): void {
    this.a = Math.imul(this.a ^ character, MULTIPLIER_A)
    this.b = Math.imul(this.b ^ character, MULTIPLIER_B)
  }

  private addString(text: string): void {
    let a = Math.imul(this.a ^ QUOTE, MULTIPLIER_A)
    let b = Math.imul(this.b ^ QUOTE, MULTIPLIER_B)
    for (let index = 0; index < text.length; index++) {
      const character = text.charCodeAt(index)
      if (mayNeedEscape(character)) return this.addText(JSON.stringify(text))
      a = Math.imul(a ^ character, MULTIPLIER_A)
      b = Math.imul(b ^ character, MULTIPLIER_B)
    }
    this.a = Math.imul(a ^ QUOTE, MULTIPLIER_A)
    this.b = Math.imul(b ^ QUOTE, MULTIPLIER_B)
  }

  private addNumber(value: number): void {
    if (isPlainInteger(value)) this.addDigits(value)
    else this.addText(Number.isFinite(value) ? String(value) : 'null')
  }

  private addDigits(value: number): void {
    const leading = Math.floor(value / 10)
    if (leading > 0) this.addDigits(leading)
    this.addCharacter(ZERO + ((value - 10 * leading) | 0))
  }

  private addKey(key: string): void {
    this.addString(key)
    this.addCharacter(COLON)
  }

  private addArray(items: readonly unknown[]): void {
    this.addCharacter(OPEN_BRACKET)
    for (let index = 0; index < items.length; index++) {
      if (index > 0) this.addCharacter(COMMA)
      this.addValue(items[index])
    }
    this.addCharacter(CLOSE_BRACKET)
  }

  private addObject(fields: Readonly<Record<string, unknown>>): void {
    this.addCharacter(OPEN_BRACE)
    let isFirst = true
    for (const key in fields) {
      const value = fields[key]
      if (value === undefined) continue
      if (isFirst) this.addKey(key)
      else this.addNextKey(key)
      this.addValue(value)
      isFirst = false
    }
    this.addCharacter(CLOSE_BRACE)
  }
}

/** True for a natural number of at most 15 digits. A double holds that many exactly, even after a division by 1000. */
function isPlainInteger(value: number): boolean {
  return value >= 0 && value < 1e15 && Number.isInteger(value)
}

function mayNeedEscape(character: number): boolean {
  return character < SPACE || character === QUOTE || character === BACKSLASH || character >= FIRST_SURROGATE
}

function toHex(half: number): string {
  return (half >>> 0).toString(16).padStart(8, '0')
}
