// What went wrong when the storage accepted a stale write, or when the tokens did not increase.

import { lostRecordStep } from '../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { causesOf, messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import type { SplitBrainSettings } from '../parameters.ts'
import { LEDGER_KEY } from '../protocol/storage.ts'
import { type SplitBrainTrace, TOKEN_KEY } from '../protocol/trace.ts'
import { historyFold, termStartedBy, writeSettledBy } from './history.ts'

type Run = Violation<SplitBrainSettings, SplitBrainTrace>

const LAST_TOKEN = { en: 'its last token', fr: 'son dernier jeton' }

const TOKENS_MUST_SURVIVE = {
  en: 'Fencing works only if the latest token survives on disk. A real system therefore replicates it.',
  fr: 'Le fencing suppose que le dernier jeton survit sur disque. C’est pourquoi un vrai système le réplique.',
}

const TOKENS_MUST_INCREASE = {
  en: 'Tokens keep increasing only if the latest one survives on disk. A real system therefore replicates it.',
  fr: 'Les jetons ne restent croissants que si le dernier survit sur disque. C’est pourquoi un vrai système le réplique.',
}

const lostTokenLimit = ({ settings }: Run) => (settings.fencing ? TOKENS_MUST_SURVIVE : TOKENS_MUST_INCREASE)

const tokenLabel = (token: number) => ({ en: `token ${token}`, fr: `jeton ${token}` })

const takeoverStep = (event: AccountStep['event'], node: string, token: number): AccountStep => ({
  event,
  says: { en: `@${node} becomes leader with token ${token}.`, fr: `@${node} devient leader avec le jeton ${token}.` },
})

/** The restart at which the node that issues this server's tokens had forgotten the last one. */
const findLostToken = (violation: Run, server: string) =>
  lostRecordStep(violation, violation.variant === 'lease' ? 'lock' : server, TOKEN_KEY, LAST_TOKEN)

/** The grant in which the lock service, after the `restart` that lost its last token, repeated one of these tokens. */
function findReissue(
  { all }: Run,
  { event: restart }: AccountStep,
  tokens: readonly number[],
): AccountStep | undefined {
  if (restart.type !== 'node.restarted' || restart.node !== 'lock') return undefined
  const grants = messagesOfType(all('message.sent'), 'granted').filter(({ message }) => tokens.includes(message.token))
  const issued = new Set(grants.filter(({ t }) => t < restart.t).map(({ message }) => message.token))
  const event = grants.find(({ t, message }) => t >= restart.t && issued.has(message.token))
  if (!event) return undefined
  const { to, message } = event
  const says = {
    en: `@lock has restarted without its last token, so it issues the old token ${message.token} again, to @${to}.`,
    fr: `@lock a redémarré sans son dernier jeton, et attribue donc de nouveau l’ancien jeton ${message.token}, à @${to}.`,
  }
  return { event, says }
}

export function explainStaleWrite(violation: Run): Account {
  const accepted = required(violation.cited('message.sent').at(-1))
  const history = violation.fold(historyFold, accepted)
  const { node, token } = required(writeSettledBy(accepted, history))
  const { current } = history
  const takeover = required(violation.cited('message.sent')[0])
  const write = required(causesOf(violation, accepted).filter((event) => event.type === 'message.sent')[1])
  const term = violation
    .all('message.sent')
    .findLast((event) => event.t <= write.t && termStartedBy(event, 0)?.node === node)
  const isUnaware = current.node !== node && required(term).t < takeover.t && takeover.t < write.t
  const forgotten =
    violation.settings.fencing && token < current.token
      ? lostRecordStep(violation, 'storage', LEDGER_KEY, LAST_TOKEN)
      : findLostToken(violation, node)
  const stale = { label: { en: 'stale write', fr: 'écriture obsolète' }, isWrong: true }
  return {
    what: {
      en: `@storage accepted a write from @${node} with token ${token}, although it had already recognized @${current.node} as the leader, with token ${current.token}.`,
      fr: `@storage a accepté une écriture de @${node} avec le jeton ${token}, alors qu’il avait déjà reconnu @${current.node} comme leader, avec le jeton ${current.token}.`,
    },
    marks: [
      { node: 'storage', ...stale },
      ...(current.node === node ? [] : [{ node, label: { en: 'old leader', fr: 'ancien leader' } }]),
      { node: current.node, label: { en: 'new leader', fr: 'nouveau leader' } },
    ],
    steps: [
      ...forgotten.map((restart) => findReissue(violation, restart, [token, current.token]) ?? restart),
      {
        event: takeover,
        says: {
          en: `@storage answers the new leader, @${current.node}, which has token ${current.token}.`,
          fr: `@storage répond au nouveau leader, @${current.node}, qui a le jeton ${current.token}.`,
        },
      },
      {
        event: write,
        says: isUnaware
          ? {
              en: `@${node} still thinks that it leads, and writes with token ${token}.`,
              fr: `@${node} se croit toujours leader, et écrit avec le jeton ${token}.`,
            }
          : {
              en: `@${node} sends a write with token ${token}.`,
              fr: `@${node} envoie une écriture avec le jeton ${token}.`,
            },
      },
      {
        event: accepted,
        says: violation.settings.fencing
          ? {
              en: `@storage knows no token above ${token}, so it accepts the write.`,
              fr: `@storage ne connaît aucun jeton supérieur à ${token}, et accepte donc l’écriture.`,
            }
          : {
              en: '@storage does not compare the tokens, and accepts the write.',
              fr: '@storage ne compare pas les jetons, et accepte l’écriture.',
            },
      },
    ],
    diagram: {
      kind: 'lanes',
      arrows: [
        arrowOf(violation, write, { label: tokenLabel(token), isWrong: true }),
        arrowOf(violation, takeover, { label: tokenLabel(current.token) }),
      ],
      points: [{ node: 'storage', t: accepted.t, label: { en: 'accepts', fr: 'accepte' }, isWrong: true }],
    },
    limit: forgotten.length > 0 ? lostTokenLimit(violation) : undefined,
  }
}

export function explainReusedToken(violation: Run): Account {
  const [earlier, later] = violation
    .cited('message.sent')
    .map((event) => ({ event, ...required(termStartedBy(event, 0)) }))
  const [first, { event, node, token }] = [required(earlier), required(later)]
  const isSameServer = first.node === node
  const forgotten = findLostToken(violation, node)
  const mark = { node, label: tokenLabel(token), isWrong: true }
  const firstMark = { node: first.node, label: tokenLabel(first.token) }
  return {
    what: isSameServer
      ? {
          en: `@${node} became leader with token ${token}, although it had already led with the higher token ${first.token}.`,
          fr: `@${node} a pris le rôle de leader avec le jeton ${token}, après l’avoir déjà exercé avec un jeton plus grand, ${first.token}.`,
        }
      : {
          en: `@${node} became leader with token ${token}, which @${first.node} had already used.`,
          fr: `@${node} a pris le rôle de leader avec le jeton ${token}, que @${first.node} avait déjà utilisé.`,
        },
    marks: isSameServer ? [mark] : [mark, firstMark],
    steps: [takeoverStep(first.event, first.node, first.token), ...forgotten, takeoverStep(event, node, token)],
    diagram: {
      kind: 'lanes',
      points: [
        { ...firstMark, t: first.event.t },
        { ...mark, t: event.t },
      ],
    },
    limit: forgotten.length > 0 ? lostTokenLimit(violation) : undefined,
  }
}
