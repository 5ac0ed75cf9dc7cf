import type { Challenge } from '../../../pattern-api/challenge.ts'
import { allOf, DELAY, enters, LOSS, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { TwoPhaseSettings } from '../parameters.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'

const { sends } = typedConditions<TwoPhaseTrace>()

const SLOW_TRANSFER = {
  variant: 'presumed-nothing',
  parameters: { participants: 2, requestRate: 0, latency: 100 },
  interventions: ['ask client transfer from=a to=b amount=100 at 500ms'],
}

export const challenges: readonly Challenge<TwoPhaseSettings>[] = [
  {
    id: 'all-yes-yet-abort',
    title: { en: 'Force an abort despite two yes votes', fr: 'Provoquez un abort malgré deux votes oui' },
    task: {
      en: 'Make the coordinator abort the transfer even though @p1 and @p2 both vote to commit.',
      fr: 'Amenez le coordinateur à annuler le virement alors que @p1 et @p2 votent toutes deux pour le commit.',
    },
    hint: {
      en: 'Apart from a vote against, what can make the coordinator abort?',
      fr: 'En dehors d’un vote négatif, qu’est-ce qui peut amener le coordinateur à annuler ?',
    },
    secondHint: {
      en: 'The coordinator waits only 300 ms for the votes. What happens if one of them arrives later?',
      fr: 'Le coordinateur n’attend les votes que 300 ms. Que se passe-t-il si l’un d’eux arrive plus tard ?',
    },
    setup: { ...SLOW_TRANSFER, untilMs: 3000 },
    limits: { most: 1, kinds: DELAY },
    goal: allOf(
      once(sends('VOTE_COMMIT', 'p1'), { en: '@p1 votes to commit', fr: '@p1 vote pour le commit' }),
      once(sends('VOTE_COMMIT', 'p2'), { en: '@p2 votes to commit', fr: '@p2 vote pour le commit' }),
      once(sends('GLOBAL_ABORT'), {
        en: 'the coordinator aborts the transfer',
        fr: 'le coordinateur annule le virement',
      }),
    ),
  },
  {
    id: 'block-them-all',
    title: { en: 'Block the participants', fr: 'Bloquez les participants' },
    task: {
      en: 'With cooperative termination, @p1 and @p2 can ask each other for the decision. Make them hold their locks forever anyway.',
      fr: 'Grâce à la terminaison coopérative, @p1 et @p2 peuvent se consulter pour connaître la décision. Faites en sorte qu’elles gardent malgré tout leurs verrous indéfiniment.',
    },
    hint: {
      en: 'Asking the other bank only helps if that bank knows more. When are both in doubt?',
      fr: 'Interroger l’autre banque n’est utile que si elle en sait davantage. Quand sont-elles toutes les deux dans l’incertitude ?',
    },
    secondHint: {
      en: 'Crash the coordinator after it has sent PREPARE, but before the votes reach it.',
      fr: 'Faites planter le coordinateur après l’envoi de PREPARE, mais avant que les votes lui parviennent.',
    },
    setup: {
      ...SLOW_TRANSFER,
      parameters: { participants: 2, cooperativeTermination: true, requestRate: 0, latency: 100 },
      untilMs: 12_000,
    },
    limits: { most: 1, kinds: ['crash'], spared: ['p1', 'p2'] },
    goal: violates('decides'),
  },
  {
    id: 'half-a-transfer',
    title: { en: 'Commit half a transfer', fr: 'Validez la moitié d’un virement' },
    task: {
      en: 'The coordinator does not log its decision. Make @p1 and @p2 disagree, so that one commits and the other aborts.',
      fr: 'Le coordinateur ne journalise pas sa décision. Mettez @p1 et @p2 en désaccord : l’une doit valider et l’autre annuler.',
    },
    hint: {
      en: 'What does the coordinator say when a bank asks about a transfer that it has no record of?',
      fr: 'Que répond le coordinateur quand une banque l’interroge sur un virement dont il n’a aucune trace ?',
    },
    secondHint: {
      en: 'Drop the commit message to one bank, then crash and restart the coordinator. It will have forgotten the transfer, so it will tell that bank to abort.',
      fr: 'Supprimez le message de commit destiné à une banque, puis faites planter et redémarrer le coordinateur. Comme il aura oublié le virement, il dira à cette banque d’annuler.',
    },
    setup: {
      ...SLOW_TRANSFER,
      variant: 'presumed-abort',
      parameters: { participants: 2, decisionLog: false, requestRate: 0, latency: 100 },
      untilMs: 4000,
    },
    limits: { most: 2, kinds: ['crash', ...LOSS] },
    goal: allOf(
      violates('atomic'),
      once(enters('committed'), { en: 'a participant commits', fr: 'un participant valide la transaction' }),
    ),
  },
]
