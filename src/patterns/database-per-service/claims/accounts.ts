// What went wrong, when an order or a payment fails.

import { barOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../pattern-parts/accounts/failedOperation.ts'
import { findHoldUp } from '../../../pattern-parts/accounts/holdUp.ts'
import { loadOf, serverJobsFold } from '../../../pattern-parts/views/serverJobs.ts'
import type { MessageDelivered, MessageSent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { DatabaseSettings } from '../parameters.ts'
import type { DatabaseTrace } from '../protocol/trace.ts'

type DatabaseViolation = Violation<DatabaseSettings, DatabaseTrace>

export function explainHarm(violation: DatabaseViolation): Account {
  const { id } = required(violation.cited('operation.invoked')[0])
  const isOfCall = ({ message }: Pick<MessageSent<DatabaseTrace>, 'message'>) => message.call === id
  const query = violation
    .all('message.delivered')
    .findLast((event) => isOfCall(event) && event.message.type === 'query')
  const starvation = query && explainStarvation(violation, query)
  if (starvation) return starvation
  const error = violation.all('message.sent').find((event) => isOfCall(event) && event.message.type === 'error')
  const isRejected =
    error && violation.nodes(error)[error.from]?.state === 'saturated' && violation.trace[error.cause ?? -1] === query
  const causes =
    error && !isRejected ? [describeError(error)] : findHoldUp(violation, isOfCall, violation.settings.queue)
  return { ...explainFailedOperation(violation, causes), limit: BOTH_SERVICES_NEEDED }
}

const BOTH_SERVICES_NEEDED = {
  en: 'Separate databases only protect the requests that need a single service. A purchase still needs both services and their databases.',
  fr: 'Des bases séparées ne protègent que les requêtes qui dépendent d’un seul service. Un achat a toujours besoin des deux services et de leurs bases.',
}

/** An error has a `kind` only if the database has run the query. */
function describeError(event: MessageSent<DatabaseTrace>): AccountStep {
  const says = event.message.kind
    ? {
        en: `The payment’s query fails at @${event.from}, because it still uses the old name of a renamed column.`,
        fr: `La requête du paiement échoue sur @${event.from}, car elle utilise encore l’ancien nom d’une colonne renommée.`,
      }
    : { en: `@${event.from} responds with an error.`, fr: `@${event.from} répond par une erreur.` }
  return { event, says }
}

/** Undefined unless the query is still queued at the violation, and reports hold some of the connections. */
function explainStarvation(violation: DatabaseViolation, query: MessageDelivered<DatabaseTrace>): Account | undefined {
  const { settings, event } = violation
  const { to: database, message } = query
  const { running, queue } = loadOf(violation.fold(serverJobsFold(database)), database)
  const operation = operationOf(violation, message.call)
  const { invoked, completed } = operation
  const isQueued =
    queue.some(({ call }) => call === message.call) && violation.nodes(query)[database]?.state === 'saturated'
  if (!isQueued || completed?.outcome === 'fail') return undefined
  const reportQueries = violation
    .all('message.delivered')
    .filter(({ to, message }) => to === database && message.kind === 'report')
  const reports = running.flatMap(({ call }) => reportQueries.find((report) => report.message.call === call) ?? [])
  const [oldest] = reports
  if (!oldest) return undefined
  const { en, fr } = formatDuration(event.t - invoked.t)
  const share = { en: `${reports.length} of ${settings.workers}`, fr: `${reports.length} sur ${settings.workers}` }
  const taken =
    reports.length === settings.workers
      ? { en: 'every connection', fr: 'toutes les connexions' }
      : {
          en: `${reports.length} of the ${settings.workers} connections`,
          fr: `${reports.length} des ${settings.workers} connexions`,
        }
  const label = { en: 'no connection', fr: 'pas de connexion' }
  const held = { en: `reports: ${share.en}`, fr: `rapports : ${share.fr}` }
  return {
    what: {
      en: `After ${en}, a query from @${query.from} was still queued at @${database}, where reports held ${taken.en}.`,
      fr: `Depuis ${fr}, une requête de @${query.from} attendait @${database}, où les rapports occupaient ${taken.fr}.`,
    },
    marks: [
      { node: invoked.client, label, isWrong: true },
      { node: database, label: held },
    ],
    steps: [
      {
        event: oldest,
        says: {
          en: `A report reaches @${database}. Each report holds a connection until it has finished.`,
          fr: `Un rapport arrive sur @${database}. Chaque rapport occupe une connexion jusqu’à la fin de son exécution.`,
        },
      },
      {
        event: query,
        says: {
          en: `A query from @${query.from} finds every connection in use, and joins the queue.`,
          fr: `Une requête de @${query.from} trouve toutes les connexions occupées, et entre dans la file d’attente.`,
        },
      },
      {
        event: completed ?? event,
        says: {
          en: 'Time runs out before that query gets a connection.',
          fr: 'Le délai expire avant que cette requête n’obtienne une connexion.',
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      bars: [
        { node: database, from: oldest.t, to: null, label: { en: 'report', fr: 'rapport' } },
        barOf(operation, { label, isWrong: true }),
      ],
    },
  }
}
