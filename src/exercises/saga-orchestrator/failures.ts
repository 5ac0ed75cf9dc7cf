// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import type { SagaSettings } from '../../patterns/saga/parameters.ts'
import { did, type Failures, overdue } from '../accounts/failure.ts'
import { commandsFold, sagaOf } from './commands.ts'
import { progressFold } from './progress.ts'

const gaveUp = did<SagaSettings>(({ settings, sent, message }) => ({
  shows: ['outcome'],
  en: `although no step had been refused, or had failed ${settings.attempts} times`,
  fr: `alors qu’aucune étape n’avait été refusée, ni n’avait échoué ${settings.attempts} fois`,
  events: sent('execute')
    .filter((command) => command.message.saga === message.saga)
    .slice(-2),
}))

const notResumed = (reason: 'stepRecovery' | 'compensationRecovery') =>
  overdue(({ violation }) => {
    const { saga } = required(violation.fold(progressFold).waits.find((wait) => wait.reason === reason))
    return {
      en: `it had not resumed saga ${saga}`,
      fr: `il n’avait pas repris la saga ${saga}`,
      events: [
        violation
          .all('message.sent')
          .findLast(({ message }) => message.saga === saga && ['execute', 'compensate'].includes(message.type)),
      ],
    }
  })

export const failures: Failures<SagaSettings> = {
  'compensates-only-on-failure': gaveUp,
  'crash-is-no-failure': gaveUp,
  'steps-resume': notResumed('stepRecovery'),
  'compensations-resume': notResumed('compensationRecovery'),
  'every-request-answered': overdue({
    en: 'it had replied with neither `accepted` nor `result`',
    fr: 'il n’avait répondu ni par `accepted` ni par `result`',
  }),
  'result-repeated': overdue({
    en: 'it had not sent the `result` of that finished saga again',
    fr: 'il n’avait pas renvoyé le `result` de cette saga terminée',
  }),
  'saved-before-accepted': did({
    en: 'although that saga was not on its disk',
    fr: 'alors que cette saga n’était pas sur son disque',
  }),
  'steps-in-order': did({
    en: 'without having received `done` for the previous step',
    fr: 'sans avoir reçu `done` pour l’étape précédente',
  }),
  'steps-advance': overdue({
    en: 'it had neither started the next step nor sent the result',
    fr: 'il n’avait ni lancé l’étape suivante ni envoyé le résultat',
  }),
  'steps-retried': overdue(({ settings }) => ({
    en: `it had neither retried nor compensated that step, although \`retryDelay\` is ${settings.retryDelay} ms`,
    fr: `il n’avait ni retenté ni compensé cette étape, alors que \`retryDelay\` vaut ${settings.retryDelay} ms`,
  })),
  'waits-before-retry': did(({ settings }) => ({
    en: `although an earlier attempt had neither failed nor had its ${settings.retryDelay} ms`,
    fr: `alors qu’une tentative précédente n’avait ni échoué ni épuisé ses ${settings.retryDelay} ms`,
  })),
  'bounded-attempts': did(({ settings }) => ({
    en: `which was attempt ${settings.attempts + 1} at that step, although the limit is ${settings.attempts}`,
    fr: `soit la tentative ${settings.attempts + 1} pour cette étape, alors que la limite est de ${settings.attempts}`,
  })),
  'compensations-advance': overdue({
    en: 'it had neither started the next compensation nor sent the result',
    fr: 'il n’avait ni lancé la compensation suivante ni envoyé le résultat',
  }),
  'awaits-compensations': did(({ peer, message, before, sent }) => {
    const { attempts, undone } = sagaOf(before(commandsFold), { saga: Number(message.saga) })
    const service = required(Object.keys(attempts).findLast((one) => one !== peer && !undone.includes(one)))
    return {
      shows: ['outcome'],
      en: `although @${service} had been sent \`execute\`, and had replied neither \`refused\` nor \`compensated\``,
      fr: `alors que @${service}, destinataire d’un \`execute\`, n’avait répondu ni \`refused\` ni \`compensated\``,
      events: [sent('execute').findLast((command) => command.to === service && command.message.saga === message.saga)],
    }
  }),
  'no-step-after-compensation': did(({ message, sent }) => ({
    en: 'although it had started to compensate that saga',
    fr: 'alors qu’il avait commencé à compenser cette saga',
    events: [sent('compensate').find((command) => command.message.saga === message.saga)],
  })),
  'compensations-retried': overdue(({ settings }) => ({
    en: `it had not retried that unconfirmed compensation, although \`retryDelay\` is ${settings.retryDelay} ms`,
    fr: `il n’avait pas retenté cette compensation non confirmée, alors que \`retryDelay\` vaut ${settings.retryDelay} ms`,
  })),
  'no-command-after-result': did(({ message, sent }) => ({
    en: 'although it had already announced the result of that saga',
    fr: 'alors qu’il avait déjà annoncé le résultat de cette saga',
    events: [sent('result').find((result) => result.message.saga === message.saga)],
  })),
}
