import type { Advice } from './texts.ts'

/** A class’s file cannot be used. `text` gives the cause and the remedy. */
export class InputError extends Error {
  readonly text: Advice
  constructor(text: Advice) {
    super(text.en)
    this.text = text
  }
}

/** For a promise's `catch`. Any other error is thrown again. */
export function nullIfRefused(error: unknown): null {
  if (error instanceof InputError) return null
  throw error
}
