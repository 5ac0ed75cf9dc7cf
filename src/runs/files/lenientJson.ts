// A JSON parser for files edited by hand. It accepts comments, trailing commas, unquoted keys, single quotes and the
// curly quotes that word processors insert. Errors give the line number, and duplicate keys are an error.
// It is our own because the lenient libraries accept a duplicate key or a truncated file in silence.
import { NESTING_MAX, nestedTooDeeply } from '../../designer/exchange/nesting.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import * as errorTexts from './jsonErrorTexts.ts'

class JsonSyntaxError extends Error {
  readonly why: LocalizedText
  constructor(why: LocalizedText) {
    super(why.en)
    this.why = why
  }
}

export function parseLenientJson(text: string): { readonly value: unknown } | { readonly why: LocalizedText } {
  try {
    return { value: new JsonParser(text).parseDocument() }
  } catch (error) {
    if (error instanceof JsonSyntaxError) return { why: error.why }
    throw error
  }
}

/** Whitespace or a comment. */
const SPACE = /\s+|\/\/[^\r\n]*|\/\*.*?\*\//sy
const NUMBER = /-?\d+(?:\.\d+)?(?:e[+-]?\d+)?(?![\w.])/iy
const NAME = /[A-Za-z_$][\w$]*/y
/** Regular expressions that match a string literal, one for each style of quotation marks. */
const STRING_FORMS: readonly RegExp[] = [
  /"([^"\\]*(?:\\.[^"\\]*)*)"/y,
  /'([^'\\]*(?:\\.[^'\\]*)*)'/y,
  /[“”„]([^“”\\]*(?:\\.[^“”\\]*)*)[“”]/y,
  /[‘’‚]([^‘’\\]*(?:\\.[^‘’\\]*)*)[‘’]/y,
  /«([^»\\]*(?:\\.[^»\\]*)*)»/y,
]
const LITERALS: Readonly<Record<string, unknown>> = { true: true, false: false, null: null }

class JsonParser {
  private readonly text: string
  private position = 0

  constructor(text: string) {
    this.text = text
  }

  parseDocument(): unknown {
    const value = this.parseValue(0)
    this.skipSpace()
    return this.position < this.text.length ? this.fail() : value
  }

  private parseValue(depth: number): unknown {
    this.skipSpace()
    if (depth > NESTING_MAX) throw new JsonSyntaxError(nestedTooDeeply(this.lineNumber()))
    if (this.takeCharacter('{')) return this.parseObject(depth)
    if (this.takeCharacter('[')) return this.parseArray(depth)
    const text = this.parseString()
    if (text !== undefined) return text
    const number = this.take(NUMBER)
    if (number) return Number(number[0])
    const word = this.take(NAME)?.[0] ?? ''
    if (Object.hasOwn(LITERALS, word)) return LITERALS[word]
    // Report a bare word as an invalid value, unless it ends the file, which more likely means that the file was
    // truncated.
    if (word !== '' && this.position < this.text.length)
      throw new JsonSyntaxError(errorTexts.invalidJsonValue(this.lineNumber(), word))
    return this.fail(word.length)
  }

  private parseObject(depth: number): unknown {
    const fields = new Map<string, unknown>()
    while (!this.takeCharacter('}')) {
      const name = this.parseString() ?? this.take(NAME)?.[0] ?? this.fail()
      if (fields.has(name)) throw new JsonSyntaxError(errorTexts.duplicateField(name, this.lineNumber()))
      if (!this.takeCharacter(':')) this.fail()
      fields.set(name, this.parseValue(depth + 1))
      if (!this.takeCharacter(',') && this.peek() !== '}') this.fail()
    }
    return Object.fromEntries(fields)
  }

  private parseArray(depth: number): unknown {
    const values: unknown[] = []
    while (!this.takeCharacter(']')) {
      values.push(this.parseValue(depth + 1))
      if (!this.takeCharacter(',') && this.peek() !== ']') this.fail()
    }
    return values
  }

  private parseString(): string | undefined {
    for (const regex of STRING_FORMS) {
      const match = this.take(regex)
      if (!match) continue
      // French guillemets are padded with spaces, which are not part of the string.
      const content = match[0].startsWith('«') ? match[1]?.trim() : match[1]
      // Rewrite the content as a standard JSON string: escape bare double quotes, and unescape single ones.
      const escaped = content?.replace(/\\.|"/gs, (character) => ({ '"': '\\"', "\\'": "'" })[character] ?? character)
      try {
        return JSON.parse(`"${escaped}"`) as string
      } catch {
        return this.fail(match[0].length)
      }
    }
    return undefined
  }

  private skipSpace(): void {
    for (;;) {
      SPACE.lastIndex = this.position
      const match = SPACE.exec(this.text)
      if (!match) return
      this.position += match[0].length
    }
  }

  private peek(): string {
    this.skipSpace()
    return this.text[this.position] ?? ''
  }

  private takeCharacter(character: string): boolean {
    if (this.peek() !== character) return false
    this.position += 1
    return true
  }

  private take(regex: RegExp): RegExpExecArray | null {
    this.skipSpace()
    regex.lastIndex = this.position
    const match = regex.exec(this.text)
    if (match) this.position += match[0].length
    return match
  }

  /**
   * Throws a syntax error at the current position. `rewind` is the number of characters that were consumed before they
   * turned out to be invalid.
   */
  private fail(rewind = 0): never {
    this.position -= rewind
    const excerpt = this.text.slice(this.position, this.position + 100).split(/[\r\n]/)[0] ?? ''
    const line = this.lineNumber()
    const next = this.peek()
    // The file ends here, or a string opens here and never closes.
    const isUnterminated = next === '' || (/["'“”„‘’‚«]/.test(next) && !STRING_FORMS.some((regex) => this.take(regex)))
    throw new JsonSyntaxError(
      isUnterminated ? errorTexts.unterminatedJson(line) : errorTexts.invalidJson(line, excerpt),
    )
  }

  private lineNumber(): number {
    return this.text.slice(0, this.position).split(/\r\n|[\r\n]/).length
  }
}
