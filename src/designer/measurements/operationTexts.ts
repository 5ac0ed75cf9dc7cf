// The captions about zones, failovers, scaling and draining.
import { withDe } from '../../text/grammar.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mentionAll } from '../../text/mentions.ts'
import { pluralize } from '../../text/pluralize.ts'

/** With more replicas than this, a caption only counts them. */
const NAMED_MAX = 3

const replicas = (count: number): LocalizedText => ({
  en: `${count} ${pluralize('en', count, 'replica', 'replicas')}`,
  fr: `${count} ${pluralize('fr', count, 'réplica', 'réplicas')}`,
})

export const OPERATIONS = {
  zoneDown(zone: string, struck: readonly string[], primaries: readonly string[]) {
    if (struck.length === 0)
      return {
        en: `${zone} goes down, but nothing was running there.`,
        fr: `${zone} tombe en panne, mais rien n’y tournait.`,
      }
    const lost = struck.length > NAMED_MAX ? replicas(struck.length) : mentionAll(struck)
    const told = {
      en: `${zone} goes down, and takes ${lost.en} with it.`,
      fr: `${zone} tombe en panne, et emporte ${lost.fr}.`,
    }
    if (primaries.length === 0) return told
    const { en, fr } = mentionAll(primaries)
    return primaries.length > 1
      ? { en: `${told.en} ${en} were primaries.`, fr: `${told.fr} ${fr} étaient primaires.` }
      : { en: `${told.en} ${en} was the primary.`, fr: `${told.fr} ${fr} était le primaire.` }
  },
  zoneBack: (zone: string, after: LocalizedText | null) => ({
    en: `${zone} comes back${after ? ` after ${after.en}` : ''}.`,
    fr: `${zone} est rétablie${after ? ` au bout de ${after.fr}` : ''}.`,
  }),
  givenUp: (primary: string, silence: LocalizedText, successor: string) => ({
    en: `After ${silence.en} without a heartbeat, ${primary} is given up, and ${successor} starts to take over.`,
    fr: `Après ${silence.fr} sans heartbeat, on écarte ${primary}, et la promotion de ${successor} commence.`,
  }),
  promoted: (node: string, after: LocalizedText) => ({
    en: `${node} takes over as the primary, after a promotion of ${after.en}.`,
    fr: `${node} devient le primaire, après ${after.fr} de promotion.`,
  }),
  standbyLost: (node: string) => ({
    en: `The standby ${node} no longer keeps up, so it gets no reads and cannot take over.`,
    fr: `Le réplica de secours ${node} ne suit plus\u00a0: il ne reçoit plus de lectures et ne peut pas prendre le relais.`,
  }),
  standbyBack: (node: string) => ({
    en: `${node} has caught up, and is now a standby.`,
    fr: `${node} a rattrapé son retard et devient un réplica de secours.`,
  }),
  scalesUp: (name: string, count: number, startTime: LocalizedText) => ({
    en: `The autoscaler starts ${replicas(count).en} of ${name}, which takes ${startTime.en}.`,
    fr: `L’autoscaler démarre ${replicas(count).fr} ${withDe(name)}, ce qui prend ${startTime.fr}.`,
  }),
  ready: (name: string, count: number, serving: number) => ({
    en: `${name} gains ${replicas(count).en}, and now has ${serving} in service.`,
    fr: `${name} gagne ${replicas(count).fr}, et en a maintenant ${serving} en service.`,
  }),
  scalesDown: (name: string, count: number, serving: number) => ({
    en: `The autoscaler stops ${replicas(count).en} of ${name}, which leaves ${serving} in service.`,
    fr: `L’autoscaler arrête ${replicas(count).fr} ${withDe(name)}, ce qui en laisse ${serving} en service.`,
  }),
  draining(nodes: readonly string[]) {
    const { en, fr } = nodes.length > NAMED_MAX ? replicas(nodes.length) : mentionAll(nodes)
    return nodes.length > 1
      ? { en: `${en} are draining before their restart.`, fr: `${fr} sont en drainage avant leur redémarrage.` }
      : { en: `${en} is draining before its restart.`, fr: `${fr} est en drainage avant son redémarrage.` }
  },
  drained: (node: string, after: LocalizedText) => ({
    en: `${node} is stopped after draining for ${after.en}.`,
    fr: `${node} s’arrête après ${after.fr} de drainage.`,
  }),
} satisfies Record<string, (...values: never[]) => LocalizedText>
