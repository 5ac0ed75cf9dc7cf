// Groups what two checkouts say differently into kinds, each with one case that reproduces it.
import { formatRunCommand } from '../../../src/cli/formatRunCommand.ts'
import { playingOn } from '../../../src/impact/faults.ts'
import type { Case, Saying } from './cases.ts'

/** The differences in which the same sentences change in the same way, whatever their numbers. */
export interface Kind {
  /** The number of cases that have it. */
  readonly count: number
  readonly where: string
  readonly was: string
  readonly now: string
  readonly evidence: string | undefined
}

type Answers = readonly (readonly Saying[])[]

/** `before` and `after` have what each checkout says about each case. */
export function findKinds(cases: readonly Case[], before: Answers, after: Answers): Kind[] {
  const kinds = new Map<string, Kind>()
  for (const [index, one] of cases.entries())
    for (const [key, kind] of findKindsOfCase(one, before[index] ?? [], after[index] ?? [])) {
      const known = kinds.get(key)
      kinds.set(key, known ? { ...known, count: known.count + 1 } : kind)
    }
  return [...kinds.values()]
}

/** A kind that lasts is shown at its last instant, where the run has had time to prove it right or wrong. */
function findKindsOfCase(one: Case, before: readonly Saying[], after: readonly Saying[]): Map<string, Kind> {
  const kinds = new Map<string, Kind>()
  // A checkout that fails on a case says only that.
  for (let index = 0; index < Math.min(before.length, after.length); index++) {
    const [former, latter] = [before[index], after[index]] as [Saying, Saying]
    const lang = former.en === latter.en ? 'fr' : 'en'
    const [was, now] = [former[lang], latter[lang]]
    if (was === now) continue
    const key = `${gistOf(was, now)} → ${gistOf(now, was)}`
    kinds.set(key, { count: 1, where: locate(one, index), was, now, evidence: latter.evidence })
  }
  return kinds
}

/** Returns the sentences of `text` that `other` lacks, without their numbers. */
function gistOf(text: string, other: string): string {
  const split = (whole: string) => whole.split(/(?<=\.) /)
  const own = split(text).filter((sentence) => !split(other).includes(sentence))
  return own.join(' ').replace(/\d+([.,]\d+)*(\s(µs|ms|s|min)\b)?/g, '#')
}

function locate(one: Case, index: number): string {
  if ('where' in one) return one.where
  const t = one.instants[index] as number
  const command = formatRunCommand(playingOn(one.run, t, t))
  return command.replace(/ run (\S+) (--variant \S+)/, one.designFile ? ` why ${one.designFile}` : ' why $1 $2')
}

export function formatKind({ count, where, was, now, evidence }: Kind): string {
  return [`- ${count}× ${where}`, `was: ${was}`, `now: ${now}`, evidence].filter(Boolean).join('\n  ')
}
