import type { Challenge } from '../../../pattern-api/challenge.ts'
import { inOrder, LOSS, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { PaxosSettings } from '../parameters.ts'
import type { PaxosTrace } from '../protocol/trace.ts'

const { happens } = typedConditions<PaxosTrace>()

/** Two proposals on a slow network. The timeout is too long for either proposer to retry after a loss. */
const twoProposals = (safeguards: Partial<PaxosSettings>) => ({
  variant: 'singleDecree',
  parameters: { latency: 100, jitter: 0, timeout: 3000, ...safeguards },
  untilMs: 3000,
  interventions: ['ask p1 propose value=A at 500ms', 'ask p2 propose value=B at 1500ms'],
})

export const challenges: readonly Challenge<PaxosSettings>[] = [
  {
    id: 'choose-two-values',
    title: { en: 'Get two values chosen', fr: 'Faites choisir deux valeurs' },
    task: {
      en: 'The acceptors save nothing to disk. @p1 proposes A, and @p2 proposes B one second later. Get both values chosen.',
      fr: 'Les accepteurs n’enregistrent rien sur disque. @p1 propose A, puis @p2 propose B une seconde plus tard. Faites en sorte que les deux valeurs soient choisies.',
    },
    hint: {
      en: 'How does the second proposer normally find out that A has been chosen?',
      fr: 'Comment @p2 apprend-il normalement que la valeur A a été choisie ?',
    },
    secondHint: {
      en: '@p2 only waits for the first two promises, which come from @a1 and @a2. What do those acceptors remember after a crash and a restart?',
      fr: '@p2 n’attend que les deux premières promesses, celles de @a1 et de @a2. De quoi ces accepteurs se souviennent-ils après un crash et un redémarrage ?',
    },
    setup: twoProposals({ persistAcceptor: false }),
    limits: { most: 2, kinds: ['crash'] },
    goal: violates('agreement'),
  },
  {
    id: 'overrule-a-vote',
    title: { en: 'Make B win after A is accepted', fr: 'Faites gagner B après un vote pour A' },
    task: {
      en: 'All the safeguards are on. Let at least one acceptor accept A, and then make @p2 return B as the chosen value.',
      fr: 'Toutes les protections sont activées. Laissez au moins un accepteur voter pour A, puis faites en sorte que la valeur B soit choisie et que @p2 la renvoie.',
    },
    hint: {
      en: 'An accepted value is not yet a chosen value. When is @p2 free to propose its own?',
      fr: 'Une valeur acceptée n’est pas encore choisie. Dans quel cas @p2 peut-il proposer la sienne ?',
    },
    secondHint: {
      en: 'Let the Accept message from @p1 reach only one acceptor. Then keep that acceptor from responding to @p2.',
      fr: 'Faites en sorte qu’un seul accepteur reçoive le message Accept de @p1. Empêchez ensuite cet accepteur de répondre à @p2.',
    },
    setup: twoProposals({}),
    limits: { most: 3, kinds: ['crash', ...LOSS] },
    goal: inOrder(
      once(
        happens('message.sent', ({ message }) => message.type === 'Accepted' && message.value === 'A'),
        { en: 'an acceptor accepts A', fr: 'un accepteur accepte la valeur A' },
      ),
      once(
        happens('operation.completed', ({ client, value }) => client === 'p2' && value === 'B'),
        { en: '@p2 returns B', fr: '@p2 renvoie B' },
      ),
    ),
  },
  {
    id: 'fool-the-learner',
    title: { en: 'Fool the learner', fr: 'Trompez l’apprenant' },
    task: {
      en: 'The learner adds up votes from different ballots. Make it learn a value that has not been chosen.',
      fr: 'L’apprenant additionne des votes qui proviennent de scrutins différents. Faites-lui apprendre une valeur qui n’a pas été choisie.',
    },
    hint: {
      en: 'A value is chosen only when a majority accepts it in the same ballot. How else could it collect two votes?',
      fr: 'Une valeur n’est choisie que si une majorité l’accepte dans un même scrutin. Comment pourrait-elle recueillir deux votes autrement ?',
    },
    secondHint: {
      en: 'In ballot 11, let only @a1 accept A. @p2 will then adopt A. In ballot 12, let only @a2 accept A.',
      fr: 'Au scrutin 11, faites en sorte que seul @a1 accepte la valeur A. @p2 adoptera alors cette valeur. Au scrutin 12, faites en sorte que seul @a2 l’accepte.',
    },
    setup: twoProposals({ countPerBallot: false }),
    limits: { most: 4, kinds: LOSS },
    goal: violates('validity'),
  },
]
