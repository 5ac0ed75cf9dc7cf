// Says why the monitor declares a server dead, whether it is right, and when it changes its mind.

import type { Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'
import { type Observations, observationsFold } from '../claims/observations.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import { MONITOR } from '../protocol/messages.ts'

export function captions(settings: HeartbeatSettings, variant: string): Captions {
  const verdictCaptions = captionsFromFold(observationsFold(settings, variant), (event, before, after) => {
    if (event.type !== 'node.context' || after.declared === before.declared) return null
    const says = describeVerdict(event.t, before, after)
    return says && { node: MONITOR, says }
  })
  return combineCaptions(failureCaptions(settings), verdictCaptions)
}

function failureCaptions({ beatsAsItWorks }: HeartbeatSettings): Captions {
  return eventCaptions((event) => {
    if (event.type === 'node.state' && event.state === 'stuck' && !beatsAsItWorks)
      return { node: event.node, says: describeHang(event.node) }
    return (
      event.type === 'node.crashed' && event.node !== MONITOR && { node: event.node, says: describeCrash(event.node) }
    )
  })
}

function describeVerdict(t: number, before: Observations, after: Observations): LocalizedText | null {
  const [pausedAt, resumedAt] = after.lastPause
  const added = after.declared.filter((id) => !before.declared.includes(id))
  const [server] = added
  if (server === undefined) {
    const revived = before.declared.find((id) => !after.declared.includes(id))
    // After a pause, the monitor errs and corrects itself in one instant. The caption about the error must stay.
    return revived === undefined || resumedAt === t ? null : describeReturn(revived)
  }
  if (resumedAt === t) return describeMistakenPause(added, formatDuration(resumedAt - pausedAt))
  const failed = added.find((id) => id in after.failed)
  const healthy = added.find((id) => !(id in after.failed))
  if (failed && healthy) return describeMixedVerdict(failed, healthy)
  const silence = formatDuration(t - (after.heardAt[server] ?? 0))
  return failed ? describeDetection(server, silence) : describeFalsePositive(server, silence)
}

const describeHang = (server: string): LocalizedText => ({
  en: `The worker thread of @${server} hangs, but a separate thread keeps sending heartbeats.`,
  fr: `Le thread de travail de @${server} se bloque, mais un thread séparé continue d’émettre les heartbeats.`,
})

const describeCrash = (server: string): LocalizedText => ({
  en: `@${server} crashes, and cannot warn the monitor.`,
  fr: `@${server} plante, sans pouvoir prévenir le moniteur.`,
})

const describeReturn = (server: string): LocalizedText => ({
  en: `The monitor hears from @${server} again, and marks it as alive.`,
  fr: `Le moniteur reçoit de nouveau un message de @${server}, et le considère comme vivant.`,
})

function describeMistakenPause(servers: readonly string[], pause: LocalizedText): LocalizedText {
  const names = mentionAll(servers, 'de')
  return {
    en: `The monitor was paused for ${pause.en}. It mistakes that for silence, and declares ${names.en} dead.`,
    fr: `Le moniteur est resté en pause ${pause.fr}. Il prend cela pour un silence, et conclut à la mort ${names.fr}.`,
  }
}

const describeMixedVerdict = (failed: string, healthy: string): LocalizedText => ({
  en: `The monitor declares both @${failed} and @${healthy} dead. But @${healthy} is alive: this is a false positive.`,
  fr: `Le moniteur déclare morts @${failed} et @${healthy}. Or @${healthy} est vivant : c’est un faux positif.`,
})

const describeDetection = (server: string, silence: LocalizedText): LocalizedText => ({
  en: `The monitor has heard nothing from @${server} for ${silence.en}, and correctly declares it dead.`,
  fr: `Le moniteur n’a rien reçu de @${server} depuis ${silence.fr} : il le déclare mort, à juste titre.`,
})

const describeFalsePositive = (server: string, silence: LocalizedText): LocalizedText => ({
  en: `After ${silence.en} of silence, the monitor declares @${server} dead. The server is alive, so this is a false positive.`,
  fr: `Après ${silence.fr} de silence, le moniteur déclare mort @${server}. Ce serveur est pourtant vivant : c’est un faux positif.`,
})
