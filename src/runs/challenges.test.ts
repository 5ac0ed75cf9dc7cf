import { describe, expect, test } from 'vitest'
import type { Challenge } from '../patterns/challenge.ts'
import type { Pattern } from '../patterns/definePattern.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { challengeRun } from '../patterns/preparedRuns.ts'
import type { Run } from '../sim/run.ts'
import { judgeChallenges } from './challenges.ts'
import { readLink, writeLink } from './link.ts'
import { readRunFile, writeRunFile } from './runFile.ts'
import { wholeTrace } from './wholeTrace.ts'

const pattern = (await loadPattern('circuit-breaker')) as Pattern
const [opens, unnoticed, probes] = pattern.challenges as [Challenge, Challenge, Challenge]
const CUT = 'do=cut+breaker--service+from+1s'
const GIVEN = 'do=fail+100%25+at+service+from+0s+to+2s'

async function attempt({ id }: Challenge, more: string): Promise<Run> {
  const reading = await readLink(`#/circuit-breaker?challenge=${id}&${more}`)
  if (!reading.ok) throw new Error(reading.why.en)
  return reading.run
}

describe('the judge', () => {
  test('says when the goal was met, and reads no further', async () => {
    const { challenge: _, ...run } = await attempt(opens, `${CUT}&do=heal+at+7s`)
    const trace = [...wholeTrace(run, pattern)]
    const opened = trace.findIndex((event) => event.type === 'node.state' && event.state === 'open')
    const unread = trace.values()
    const verdicts = judgeChallenges(pattern, run, unread)
    expect(verdicts).toMatchObject([{ solved: true, at: trace[opened]?.t }, { solved: false }, { solved: false }])
    expect(unread.next().value).toBe(trace[opened + 1])
  })

  const sparing: Challenge = { ...unnoticed, limits: { ...unnoticed.limits, spared: ['service'] } }
  test.each<[string, Challenge, string]>([
    ['No fault has been added', opens, 'end'],
    ['needs the variant', opens, `variant=count&${CUT}`],
    ['unchanged (callTimeout=1000)', opens, `callTimeout=100&${CUT}`],
    ['needs the seed 101', opens, `seed=2&${CUT}`],
    ['needs the line “fail 100% at service from 0s to 2s”', probes, 'do=drop+message+3'],
    ['“crash service at 1s” is not of a kind', opens, 'do=crash+service+at+1s'],
    ['“fail 100% at service from 0s to 2s” is not of a kind', probes, `${GIVEN}&${GIVEN}`],
    ['must be left alone', sparing, GIVEN],
    ['allows 1: remove 1', opens, `${CUT}&do=drop+message+3`],
    ['not reached by 8\u202fs', opens, 'until=20s&do=cut+breaker--service+from+9s'],
    ['not reached by 1.5\u202fs', opens, `until=1500ms&${CUT}`],
    ['before the goal is reached, the breaker opens', unnoticed, GIVEN],
  ])('says why not: %s', async (why, challenge, more) => {
    const run = await attempt(challenge, more)
    const verdicts = judgeChallenges({ ...pattern, challenges: [challenge] }, run, wholeTrace(run, pattern))
    expect(verdicts).toMatchObject([{ solved: false, why: { en: expect.stringContaining(why) } }])
  })
})

describe('a link that names a challenge', () => {
  test('opens its starting run', async () => {
    expect(await attempt(probes, 'end')).toEqual(challengeRun(pattern, probes))
  })

  test('does not bring back what was taken out of the setup, nor does a file', async () => {
    const run = { ...challengeRun(pattern, probes), parameters: {}, interventions: [] }
    expect(await readLink((await writeLink(run, pattern)).hash)).toHaveProperty('run', run)
    expect(await readRunFile(writeRunFile(run))).toHaveProperty('run', run)
  })

  test('is refused where there is none of that name', async () => {
    await expect(attempt({ ...probes, id: 'unlucky-probe' }, 'end')).rejects.toThrow('“unlucky-probes”')
  })
})
