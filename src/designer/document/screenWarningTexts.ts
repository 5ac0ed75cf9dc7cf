// The warnings as the page words them: with display names, and with settings in place of the fields of a file.
import { formatNumber } from '../../text/numbers.ts'
import type { Connection, Design } from '../design.ts'
import { fileTexts } from './warningTexts.ts'
import { connectionName, displayName, findComponent } from './wiring.ts'

export type WarningTexts = typeof fileTexts

export function screenTexts(design: Design): WarningTexts {
  const name = (id: string) => displayName(design, id)
  const arrow = (connection: Connection) => connectionName(design, connection)
  return {
    unwired: fileTexts.unwired,
    overload: (component, arriving, capacity) =>
      fileTexts.overload({ ...component, id: name(component.id) }, arriving, capacity),
    unusedRoute: (id, route, received) => fileTexts.unusedRoute(name(id), route, received),
    queueWithoutWorker: (id) => fileTexts.queueWithoutWorker(name(id)),
    nothingToCancel: (id) => fileTexts.nothingToCancel(name(id)),
    writeOnlyReads: (route, { caller, call, cache }) => ({
      en: `The “${route}” requests write nothing, because “${name(caller)}” only reads “${name(call)}” through “${name(cache)}”. Set that step to “Write”.`,
      fr: `Les requêtes « ${route} » n’écrivent rien, car « ${name(caller)} » ne fait que lire « ${name(call)} » via « ${name(cache)} ». Réglez cette étape sur « Écriture ».`,
    }),
    unusedComponent: (id) => ({
      en: `No request reaches “${name(id)}”.`,
      fr: `Aucune requête n’atteint « ${name(id)} ».`,
    }),
    unusedConnection: (from, to) =>
      findComponent(design, to)?.kind === 'cache'
        ? {
            en: `“${name(from)}” reads nothing through “${name(to)}”. It needs a call to a database for that.`,
            fr: `« ${name(from)} » ne lit rien via « ${name(to)} ». Il lui faut pour cela un appel à une base de données.`,
          }
        : {
            en: `No route of “${name(from)}” leads to “${name(to)}”.`,
            fr: `Aucune route de « ${name(from)} » ne mène à « ${name(to)} ».`,
          },
    noTimeout: (connections) => ({
      en: `There is no timeout on ${connections.map(arrow).join(', ')}, so a caller can wait for ever.`,
      fr: `Sans timeout sur ${connections.map(arrow).join(', ')}, un appelant peut attendre indéfiniment.`,
    }),
    outlastsTimeout: (inner, innerMs, outer, outerMs) => ({
      en: `${arrow(inner)} can take ${formatNumber(innerMs, 'en')} ms, but ${arrow(outer)} times out after ${formatNumber(outerMs, 'en')} ms. Shorten the inner call, or set a deadline.`,
      fr: `${arrow(inner)} peut durer ${formatNumber(innerMs, 'fr')} ms, alors que ${arrow(outer)} expire après ${formatNumber(outerMs, 'fr')} ms. Raccourcissez l’appel interne, ou fixez une échéance.`,
    }),
    retriesMultiply: (chain, attempts) => ({
      en: `Retries multiply along ${chain.map(name).join(' → ')}: one request can become ${attempts} calls. Retry at one layer only, or set a retry budget.`,
      fr: `Les tentatives se multiplient sur le chemin ${chain.map(name).join(' → ')} : une requête peut entraîner ${attempts} appels. Ne réessayez qu’à un seul niveau, ou fixez un budget de tentatives.`,
    }),
    noTimeToRetry: (connection) => ({
      en: `The deadline on ${arrow(connection)} is no longer than the timeout of one attempt, so a call that times out is never retried.`,
      fr: `L’échéance de ${arrow(connection)} ne dépasse pas le timeout d’une tentative : un appel qui expire n’est jamais retenté.`,
    }),
    fraction: (_, value) => ({
      en: `A percentage is set to ${value}%. Did you mean ${formatNumber(100 * value, 'en')}%?`,
      fr: `Un pourcentage vaut ${formatNumber(value, 'fr')} %. Vouliez-vous dire ${formatNumber(100 * value, 'fr')} % ?`,
    }),
  }
}
