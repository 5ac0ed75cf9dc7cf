// Links, files, intervention lines and command lines from the released versions (621ecaa, 36575c5, 1.0.0, 1.1.0, 1.4.0 to 1.7.0, 2.0.0 to 2.2.0)
// must give the same runs and the same verdicts.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { runCommand } from '../../src/cli/testing.ts'
import { ENGINE } from '../../src/sim/run.ts'
import cases from './cases.json' with { type: 'json' }

interface Result {
  readonly exit: number
  readonly run?: object
  readonly verdicts?: Readonly<Record<string, string>>
}

interface Case {
  /** A description of the input, used as the test's title. */
  readonly what: string
  readonly args: readonly string[]
  readonly language?: 'fr'
  /** Strings that the output must contain. */
  readonly says?: readonly string[]
  /** The result that the released version gave. */
  readonly released: Result
  /** The parts of the result that have changed on purpose since the release. */
  readonly now?: Partial<Result>
  /** The reason for that change. Present if and only if `now` is. */
  readonly because?: string
}

const folder = join(import.meta.dirname, 'files')
const files = Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name))]))
/** One line per case that produced a run. The cases fill it in, so the last test must run after all of them. */
const traces: string[] = []

describe('input from a released version still works', () => {
  test.each((cases as readonly Case[]).map((testCase) => [testCase.what, testCase] as const))(
    '%s',
    async (_, testCase) => {
      const { what, args, language, says = [], released, now, because } = testCase
      const { code, out, err } = await runCommand(args, files, language)
      for (const text of says) expect(out + err).toContain(text)
      const expected = { ...released, ...now }
      if (!expected.run) return expect(code).toBe(expected.exit)
      const { run, traceHash, claims } = JSON.parse(out) as Report
      const { engine: _engine, faultline: _format, ...parsedRun } = run
      const allVerdicts = claims.map(({ id, verdict, promised }) => [
        id,
        promised ? verdict : `${verdict}, not promised`,
      ])
      const verdicts = Object.fromEntries(
        allVerdicts.filter(([id = '']) => expected.verdicts && id in expected.verdicts),
      )
      expect({ exit: code, run: parsedRun, verdicts }).toEqual(expected)
      expect(now === undefined).toBe(because === undefined)
      traces.push(`${traceHash} ${what}`)
    },
  )
})

// If a trace has to change, raise ENGINE, which starts a new snapshot file.
test('traces do not change within an engine version', async () => {
  await expect(`${traces.join('\n')}\n`).toMatchFileSnapshot(`traces/engine-${ENGINE}.txt`)
})

interface Report {
  readonly run: Readonly<Record<string, unknown>>
  readonly traceHash: string
  readonly claims: readonly { readonly id: string; readonly verdict: string; readonly promised: boolean }[]
}
