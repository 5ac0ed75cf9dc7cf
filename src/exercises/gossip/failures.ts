// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import type { GossipSettings } from '../../patterns/peer-to-peer/parameters.ts'
import { isNewer } from '../../patterns/peer-to-peer/protocol/update.ts'
import { formatDuration } from '../../text/durations.ts'
import { mentionAll } from '../../text/mentions.ts'
import { did, type Failures, overdue } from '../accounts/failure.ts'
import { quote } from '../accounts/quote.ts'
import { heldUpdate, ledgerFold, savedUpdate } from './ledger.ts'
import { CALLS_PER_NEIGHBOUR, WINDOW_ROUNDS } from './traffic.ts'

export const failures: Failures<GossipSettings> = {
  'everyone-hears': ({ violation, settings }) => {
    const ledger = violation.fold(ledgerFold)
    const { latest, crashed } = ledger
    const behind = violation.topology.nodes.filter(
      ({ id }) => !crashed.includes(id) && isNewer(latest, savedUpdate(ledger, id)),
    )
    const first = required(behind[0]).id
    const wait = formatDuration(violation.event.t - ledger.since.t)
    return {
      en: `@${latest.by} had to publish version ${latest.news}, but ${wait.en} later it was missing from ${behind.length} of the ${settings.nodes} disks, including that of @${first}.`,
      fr: `@${latest.by} devait publier la version ${latest.news}, mais ${wait.fr} plus tard, elle manquait sur ${behind.length} des ${settings.nodes} disques, dont celui de @${first}.`,
      node: first,
      isOverdue: true,
      events: [violation.all('message.delivered').findLast(({ to }) => to === first), violation.trace[ledger.since.id]],
    }
  },
  'no-invented-update': did({
    shows: ['news', 'by'],
    en: 'an update that it had neither received nor been told to publish',
    fr: 'une mise à jour qu’il n’avait pas reçue et qu’il n’avait pas à publier',
  }),
  'newest-update-wins': did(({ node, before }) => {
    const ledger = before(ledgerFold)
    const [held, saved] = [heldUpdate(ledger, node), savedUpdate(ledger, node)]
    const newer = quote({ ...(isNewer(held, saved) ? held : saved) })
    return {
      shows: ['news', 'by'],
      en: `although it already had the newer ${newer}`,
      fr: `alors qu’il avait déjà une mise à jour plus récente, ${newer}`,
    }
  }),
  'answers-outdated-neighbours': overdue(({ fields }) => ({
    shows: ['news', 'by'],
    en: `it had sent no \`answer\`, although it had ${fields('news', 'by')}`,
    fr: `il n’avait pas envoyé \`answer\`, alors qu’il avait ${fields('news', 'by')}`,
  })),
  'bounded-traffic': did(({ settings, since, sent }) => {
    const events = sent('exchange').slice(-1 - WINDOW_ROUNDS)
    const span = since(required(events[0]).t)
    return {
      en: `which made ${WINDOW_ROUNDS + 2} of them in ${span.en}, although a round lasts ${settings.interval} ms`,
      fr: `ce qui en faisait ${WINDOW_ROUNDS + 2} en ${span.fr}, alors qu’un tour dure ${settings.interval} ms`,
      events,
    }
  }),
  'calls-every-round': overdue(({ settings }) => ({
    en: `it had sent fewer than ${WINDOW_ROUNDS - 1} new \`exchange\` messages, although a round lasts ${settings.interval} ms`,
    fr: `il avait envoyé moins de ${WINDOW_ROUNDS - 1} nouveaux messages \`exchange\`, alors qu’un tour dure ${settings.interval} ms`,
  })),
  'no-neighbour-left-out': did(({ sent }) => {
    const called = mentionAll(
      [
        ...new Set(
          sent('exchange')
            .slice(-CALLS_PER_NEIGHBOUR)
            .map(({ to }) => to),
        ),
      ],
      'à',
    )
    return {
      en: `and had left out another neighbour for longer than chance can explain: its latest calls went to ${called.en}`,
      fr: `et délaissait un autre voisin depuis trop longtemps pour que ce soit un hasard : ses derniers appels allaient ${called.fr}`,
    }
  }),
  'answers-only-calls': did({
    en: 'although it had no `exchange` from that node to answer',
    fr: 'alors qu’aucun `exchange` de ce nœud n’attendait de réponse',
  }),
  'publishes-on-tell': overdue(({ node, before, fields }) => {
    const due = quote({ news: heldUpdate(before(ledgerFold), node).news + 1, by: node })
    return {
      en: `it had ${fields('news', 'by')} instead of ${due}`,
      fr: `il avait ${fields('news', 'by')} au lieu de ${due}`,
    }
  }),
  'adopts-newer-update': overdue(({ fields }) => ({
    shows: ['news', 'by'],
    en: `it had the older ${fields('news', 'by')}`,
    fr: `il avait une mise à jour plus ancienne, ${fields('news', 'by')}`,
  })),
  'saves-update': overdue(({ disk }) => ({
    shows: ['news', 'by'],
    en: `its disk held ${disk('news')}`,
    fr: `son disque contenait ${disk('news')}`,
  })),
}
