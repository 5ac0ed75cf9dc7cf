// Ready-made runs: one for each anomaly, and the same faults against the store that prevents it.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import type { WalkthroughRun } from '../../../pattern-api/walkthrough.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { ConsistencySettings } from '../parameters.ts'

/** No background traffic, messages of exactly 100 ms, and no anti-entropy until the anomaly has been shown. */
export const SCRIPTED = { requestRate: 0, jitter: 0, syncInterval: 5000 }

/** x holds the question and y the reply. The reply is slow to reach Cleo, and the question is slow to reach Dan. */
export const CHAT = {
  variant: 'eventual',
  parameters: SCRIPTED,
  untilMs: 11_000,
  interventions: [
    'delay +3s on ann->dan from 900ms to 1100ms',
    'ask ann put x="Pizza?" at 1s',
    'ask ben get at 1500ms',
    'delay +1s on ben->cleo from 1900ms to 2100ms',
    'ask ben put y="OK" at 2s',
    'ask cleo get at 2500ms',
    'ask dan get at 3s',
    'ask cleo get at 9800ms',
    'ask dan get at 10s',
  ],
} satisfies WalkthroughRun<ConsistencySettings>

/** Two accounts of 50 each, in the strong store. */
export function bank(
  isolation: ConsistencySettings['isolation'],
  transactions: readonly string[],
): WalkthroughRun<ConsistencySettings> {
  return {
    variant: 'strong',
    parameters: { ...SCRIPTED, workload: 'transactions', isolation },
    untilMs: 4000,
    interventions: ['ask ann put x=50 at 200ms', 'ask ann put y=50 at 400ms', ...transactions],
  }
}

export const DEPOSITS = ['ask ben deposit x=10 at 1s', 'ask cleo deposit x=20 at 1200ms', 'ask dan get at 2500ms']
export const WITHDRAWALS = ['ask ben withdraw x=80 at 1s', 'ask cleo withdraw y=80 at 1200ms', 'ask dan get at 2500ms']

export const situations: readonly SituationSpec<ConsistencySettings>[] = [
  {
    id: 'group-chat',
    title: { en: 'One chat, three models', fr: 'Une discussion, trois modèles' },
    summary: {
      en: 'In a group chat, @ann suggests pizza and @ben agrees. The reply is slow to reach @cleo, and the question is slow to reach @dan. Which models allow what they see?',
      fr: 'Dans une discussion de groupe, @ann propose une pizza et @ben accepte. La réponse tarde à parvenir à @cleo, et la question à @dan. Quels modèles autorisent ce qu’ils voient ?',
    },
    tryThis: {
      en: 'Switch to the “Causal” variant. Does Dan still see the reply without the question?',
      fr: 'Passez à la variante « Causale ». Dan voit-il encore la réponse sans la question ?',
    },
    showMe: {
      variant: 'causal',
      fromMs: 1250,
      answeredAtMs: 2900,
      answer: {
        en: 'No. His replica holds the reply back until the question arrives, so for now he sees neither.',
        fr: 'Non. Son réplica retient la réponse jusqu’à l’arrivée de la question : pour l’instant, il ne voit ni l’une ni l’autre.',
      },
    },
    variant: 'eventual',
    parameters: { ...SCRIPTED, latency: 400 },
    untilMs: 8000,
    interventions: [
      'delay +2600ms on ann->dan from 100ms to 300ms',
      'ask ann put x="Pizza?" at 200ms',
      'ask ben get at 900ms',
      'delay +900ms on ben->cleo from 1200ms to 1400ms',
      'ask ben put y="OK" at 1300ms',
      'ask cleo get at 2s',
      'ask dan get at 2700ms',
      'ask dan get at 3600ms',
    ],
    atMs: 199,
    point: {
      mainEventMs: 2000,
      madeAtMs: 3800,
      skippedMs: [300, 1200, 1400],
      says: {
        en: 'In the end, Dan sees the whole chat. Eventual consistency promises nothing more.',
        fr: 'À la fin, Dan voit toute la discussion. La cohérence à terme ne promet rien de plus.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Four people read and write on their own replicas, and each write reaches the others before the next request.',
      fr: 'Quatre personnes lisent et écrivent sur leur propre réplica, et chaque écriture atteint les autres avant la requête suivante.',
    },
    tryThis: {
      en: 'Isolate Dan with a partition. Which consistency models still hold?',
      fr: 'Isolez Dan par une partition. Quels modèles de cohérence restent respectés ?',
    },
    yourTurn: { speed: 0.4 },
    variant: 'eventual',
    parameters: { requestRate: 3, arrivals: 'regular', latency: 250, jitter: 0, syncInterval: 1200 },
    untilMs: 24_000,
    atMs: 320,
    interventions: [],
  },
  {
    id: 'old-value',
    title: { en: 'A read returns the old value', fr: 'Une lecture renvoie l’ancienne valeur' },
    summary: {
      en: '@ann writes x twice. After her second write has completed, @dan reads x on his own replica, and still gets the first value.',
      fr: '@ann écrit x deux fois. Une fois sa seconde écriture terminée, @dan lit x sur son propre réplica, et obtient encore la première valeur.',
    },
    tryThis: {
      en: 'Switch to the strong store. What does Dan read, and how long does he wait?',
      fr: 'Passez à la cohérence forte. Que lit Dan, et combien de temps attend-il ?',
    },
    showMe: {
      variant: 'strong',
      answeredAtMs: 3200,
      answer: {
        en: 'Dan reads the latest value, x=2, but waits 1.2 s for the round trip to Ann’s replica. The stale read was immediate.',
        fr: 'Dan lit la dernière valeur, x=2, mais attend 1,2 s, le temps d’un aller-retour vers le réplica d’Ann. La lecture périmée était immédiate.',
      },
    },
    variant: 'eventual',
    parameters: { ...SCRIPTED, latency: 600 },
    untilMs: 8000,
    interventions: [
      'ask ann put x=1 at 200ms',
      'ask ben get key=x at 1100ms',
      'ask ann put x=2 at 1500ms',
      'ask dan get key=x at 1850ms',
      'ask cleo get key=x at 2500ms',
    ],
    atMs: 190,
    point: {
      mainEventMs: 1850,
      madeAtMs: 3000,
      says: {
        en: 'Eventual consistency allows this stale read. Linearizability forbids it.',
        fr: 'La cohérence à terme autorise cette lecture obsolète. La linéarisabilité l’interdit.',
      },
    },
  },
  {
    id: 'answer-before-question',
    title: { en: 'A reply before its question', fr: 'Une réponse avant sa question' },
    summary: {
      en: 'In a group chat, @ann suggests pizza and @ben agrees. Two messages are delayed. @cleo sees only the question, and @dan sees only the reply.',
      fr: 'Dans une discussion de groupe, @ann propose une pizza et @ben accepte. Deux messages sont retardés. @cleo ne voit que la question, et @dan ne voit que la réponse.',
    },
    tryThis: {
      en: 'Switch to causal consistency. What does Dan see now?',
      fr: 'Passez à la cohérence causale. Que voit Dan, cette fois ?',
    },
    showMe: {
      variant: 'causal',
      fromMs: 1950,
      answeredAtMs: 3700,
      answer: {
        en: 'Nothing yet. His replica has received the reply, but holds it back until the question arrives.',
        fr: 'Rien pour l’instant. Son réplica a reçu la réponse, mais la retient jusqu’à l’arrivée de la question.',
      },
    },
    ...CHAT,
    atMs: 999,
    point: {
      mainEventMs: 3000,
      madeAtMs: 3700,
      skippedMs: [1100, 1900, 2100],
      says: {
        en: 'Eventual consistency let Dan see the reply before the question.',
        fr: 'Avec la cohérence à terme, Dan a vu la réponse avant la question.',
      },
    },
  },
  {
    id: 'held-back',
    title: { en: 'The reply is held back', fr: 'La réponse est mise en attente' },
    summary: {
      en: 'The same chat runs on the causal store. @dan’s replica hides the reply until the question has arrived.',
      fr: 'La même discussion a lieu avec la cohérence causale. Le réplica de @dan masque la réponse tant que la question n’est pas arrivée.',
    },
    ...CHAT,
    variant: 'causal',
  },
  {
    id: 'stale-read',
    title: { en: 'Stale read', fr: 'Lecture obsolète' },
    summary: {
      en: '@ben reads 50 ms after @ann’s write was confirmed, and does not see it. Only linearizability forbids that.',
      fr: '@ben lit 50 ms après la confirmation de l’écriture de @ann, et ne la voit pas. Seule la linéarisabilité l’interdit.',
    },
    variant: 'causal',
    parameters: SCRIPTED,
    untilMs: 3000,
    interventions: ['ask ann put x=1 at 1s', 'ask ben get key=x at 1050ms', 'ask ben get key=x at 1500ms'],
  },
  {
    id: 'cut-off',
    title: { en: 'Strong consistency during a partition', fr: 'Cohérence forte pendant une partition' },
    summary: {
      en: '@cleo and @dan cannot reach the primary, so their requests time out. No model is violated, but they cannot use the store.',
      fr: '@cleo et @dan ne peuvent plus joindre le primaire, et leurs requêtes expirent. Aucun modèle n’est violé, mais le stockage est inutilisable pour eux.',
    },
    variant: 'strong',
    untilMs: 15_000,
    interventions: ['partition ann,ben | cleo,dan at 2s', 'heal at 9s'],
  },
  {
    id: 'never-repaired',
    demonstrates: ['antiEntropy'],
    title: { en: 'Replicas that never converge', fr: 'Des réplicas qui ne convergent jamais' },
    summary: {
      en: 'One update is lost, and anti-entropy is off. Long after the fault, @dan still does not see the write.',
      fr: 'Une mise à jour se perd, et l’anti-entropie est désactivée. Longtemps après la panne, @dan ne voit toujours pas l’écriture.',
    },
    variant: 'eventual',
    parameters: { ...SCRIPTED, antiEntropy: false },
    untilMs: 9000,
    interventions: [
      'cut ann->dan from 900ms to 1500ms',
      'ask ann put x=1 at 1s',
      'ask dan get at 2s',
      'ask dan get at 8s',
    ],
  },
  {
    id: 'long-fork',
    title: { en: 'Long fork', fr: 'Long fork' },
    summary: {
      en: 'Two people write x and y independently. @ben sees only the new x, and @dan sees only the new y. No single order of the two writes explains both reads.',
      fr: 'Deux personnes écrivent x et y indépendamment. @ben ne voit que le nouveau x, et @dan que le nouveau y. Aucun ordre des deux écritures n’explique ces deux lectures à la fois.',
    },
    variant: 'causal',
    parameters: { ...SCRIPTED, workload: 'transactions' },
    untilMs: 6000,
    interventions: [
      'partition ann,ben | cleo,dan at 500ms',
      'ask ann put x=1 at 1s',
      'ask cleo put y=1 at 1200ms',
      'ask ben get at 2s',
      'ask dan get at 2500ms',
      'heal at 3s',
    ],
  },
  {
    id: 'lost-update',
    title: { en: 'Lost update', fr: 'Mise à jour perdue' },
    summary: {
      en: 'Two deposits read the same balance, and then write the same account. Every read and write is linearizable, but €10 disappears.',
      fr: 'Deux dépôts lisent le même solde, puis écrivent sur le même compte. Chaque lecture et chaque écriture est linéarisable, mais 10 € disparaissent.',
    },
    ...bank('readCommitted', DEPOSITS),
  },
  {
    id: 'write-skew',
    title: { en: 'Write skew', fr: 'Write skew' },
    summary: {
      en: 'Two withdrawals each check the total of both accounts, and then debit different accounts. Snapshot isolation lets both commit, so the total becomes negative.',
      fr: 'Deux retraits vérifient chacun le total des deux comptes, puis débitent des comptes différents. La snapshot isolation les valide tous les deux, et le total devient négatif.',
    },
    ...bank('snapshot', WITHDRAWALS),
  },
  {
    id: 'read-only-anomaly',
    title: { en: 'Read-only anomaly', fr: 'Anomalie de lecture seule' },
    summary: {
      en: '@ben’s withdrawal did not see @cleo’s deposit, so in a serial order the withdrawal must come first. But @ann sees the deposit without the withdrawal, which implies the opposite order.',
      fr: '@ben retire de l’argent sans voir le dépôt de @cleo : dans un ordre sériel, le retrait doit donc venir en premier. Or @ann voit le dépôt sans le retrait, ce qui suppose l’ordre inverse.',
    },
    ...bank('snapshot', ['ask cleo deposit y=20 at 1s', 'ask ben withdraw x=10 at 1500ms', 'ask ann get at 2s']),
  },
  {
    id: 'one-must-abort',
    title: { en: 'Serializability prevents write skew', fr: 'La sérialisabilité empêche le write skew' },
    summary: {
      en: 'Two withdrawals overlap, at the serializable level. A balance that @cleo read has changed by the time she commits, so her withdrawal is aborted.',
      fr: 'Deux retraits se chevauchent, au niveau sérialisable. L’un des soldes lus par @cleo change avant qu’elle valide sa transaction : son retrait est donc annulé.',
    },
    ...bank('serializable', WITHDRAWALS),
  },
]
