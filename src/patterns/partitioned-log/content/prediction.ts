// What students predict before the task `catch-up`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'
import type { LogSettings } from '../parameters.ts'

const lag = ({ metrics }: Instant) => metrics.lagRecords ?? 0
const errors = ({ metrics }: Instant) => metrics.recordsGivenUp ?? 0
const ackMs = ({ metrics }: Instant) => Math.round(metrics.ackLatencyMs ?? 0)
const LAG_AFTER_OUTAGE = 320

export const lagPrediction: readonly Step<LogSettings>[] = [
  {
    id: 'healthy',
    until: 1990,
    speed: 0.5,
    leadIn: {
      en: 'Follow the records from the producers to the database.',
      fr: 'Suivez les messages, des producteurs à la base.',
    },
    says: {
      en: 'The producers send 60 records per second. Two consumers share the three partitions, and write each record to a database.',
      fr: 'Les producteurs envoient 60 messages par seconde. Deux consommateurs se partagent les trois partitions, et écrivent chaque message dans une base.',
    },
    short: {
      en: 'The producers send 60 records per second. Two consumers write them to a database.',
      fr: 'Les producteurs envoient 60 messages par seconde. Deux consommateurs les écrivent dans une base.',
    },
    question: {
      asks: {
        en: 'The database is about to go down for 5 seconds. What will the producers notice?',
        fr: 'La base va s’arrêter pendant 5 secondes. Que remarqueront les producteurs ?',
      },
      answers: [
        {
          says: { en: 'Nothing', fr: 'Rien' },
          why: {
            en: 'The brokers keep storing records, and the log absorbs the outage.',
            fr: 'Les brokers continuent de stocker les messages, et le journal absorbe la panne.',
          },
          right: (instant) => errors(instant) === 0 && ackMs(instant) < 100,
        },
        {
          says: { en: 'Slower acknowledgements', fr: 'Des acquittements plus lents' },
          why: {
            en: 'A broker acknowledges a record once it is stored, without waiting for any consumer.',
            fr: 'Un broker acquitte un message dès qu’il est stocké, sans attendre de consommateur.',
          },
          right: (instant) => errors(instant) === 0 && ackMs(instant) >= 100,
        },
        {
          says: { en: 'Errors', fr: 'Des erreurs' },
          why: {
            en: 'The producers only talk to the brokers, which do not need the database.',
            fr: 'Les producteurs ne parlent qu’aux brokers, qui n’ont pas besoin de la base.',
          },
          right: (instant) => errors(instant) > 0,
        },
      ],
    },
  },
  {
    id: 'outage',
    until: 6990,
    speed: 1,
    numbers: (instant) => ({ ms: ackMs(instant), lag: lag(instant) }),
    holds: [(instant) => Math.abs(lag(instant) - LAG_AFTER_OUTAGE) < 10],
    leadIn: {
      en: 'The database crashes. Watch the producers, and the lag.',
      fr: 'La base plante. Observez les producteurs, et le lag.',
    },
    says: {
      en: 'Records are still acknowledged in {ms} ms on average, but the consumers are {lag} records behind.',
      fr: 'Les messages sont toujours acquittés en {ms} ms en moyenne, mais les consommateurs ont {lag} messages de retard.',
    },
    short: {
      en: 'The producers notice nothing, but the lag reaches {lag} records.',
      fr: 'Les producteurs ne remarquent rien, mais le lag atteint {lag} messages.',
    },
    question: {
      premise: {
        en: 'Kafka producers send 60 records per second. Two consumers write them to a database. The database has been down, so their lag has reached {lag} records.',
        fr: 'Des producteurs Kafka envoient 60 messages par seconde. Deux consommateurs les écrivent dans une base. La base était en panne, et leur lag atteint {lag} messages.',
      },
      asks: {
        en: 'The database is coming back, after a 5-second outage. Together, the consumers can process about 65 records per second. What will the lag be 13 seconds from now?',
        fr: 'La base revient, après 5 secondes de panne. À eux deux, les consommateurs peuvent traiter environ 65 messages par seconde. Où en sera le lag dans 13 secondes ?',
      },
      answers: [
        {
          says: { en: 'Close to zero', fr: 'Proche de zéro' },
          why: {
            en: 'New records keep arriving, so only the consumers’ spare capacity reduces the lag.',
            fr: 'De nouveaux messages continuent d’arriver : seule la capacité en réserve des consommateurs réduit le lag.',
          },
          right: (instant) => lag(instant) <= 50,
        },
        {
          says: { en: 'Lower, but still high', fr: 'Plus bas, mais encore élevé' },
          why: {
            en: 'Together, the consumers are only a little faster than the producers.',
            fr: 'À eux deux, les consommateurs sont à peine plus rapides que les producteurs.',
          },
          right: (instant) => lag(instant) > 50 && lag(instant) < LAG_AFTER_OUTAGE,
        },
        {
          says: { en: 'Even higher', fr: 'Encore plus haut' },
          why: {
            en: 'That would be true if the group were slower than the producers.',
            fr: 'Ce serait vrai si le groupe était plus lent que les producteurs.',
          },
          right: (instant) => lag(instant) >= LAG_AFTER_OUTAGE,
        },
      ],
    },
  },
  {
    id: 'slow-recovery',
    until: 20_000,
    speed: 2.2,
    numbers: (instant) => ({ lag: lag(instant) }),
    leadIn: {
      en: 'The database is back. Watch the lag of each partition.',
      fr: 'La base est revenue. Observez le lag de chaque partition.',
    },
    says: {
      en: 'The lag is still {lag} records. The time to catch up depends on the consumers’ spare capacity, and can be far longer than the outage.',
      fr: 'Le lag est encore de {lag} messages. Le temps de rattrapage dépend de la capacité en réserve des consommateurs, et peut dépasser de loin la durée de la panne.',
    },
    short: {
      en: '13 seconds after a 5-second outage, the lag is still {lag} records.',
      fr: '13 secondes après une panne de 5 secondes, le lag est encore de {lag} messages.',
    },
  },
]
