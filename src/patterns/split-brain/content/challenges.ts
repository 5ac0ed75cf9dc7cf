import type { Challenge } from '../../../pattern-api/challenge.ts'
import { LOSS, violates } from '../../../pattern-parts/goals.ts'
import type { SplitBrainSettings } from '../parameters.ts'

export const challenges: readonly Challenge<SplitBrainSettings>[] = [
  {
    id: 'two-writers',
    title: { en: 'Cause a split brain', fr: 'Provoquez un split-brain' },
    task: {
      en: 'The storage does not check tokens. Make it accept a write from the old leader after a new leader has contacted it.',
      fr: 'Le stockage ne vérifie pas les jetons. Faites-lui accepter une écriture de l’ancien leader alors qu’un nouveau leader l’a déjà contacté.',
    },
    hint: {
      en: 'Which links does the leader need to stay in office, and which does it need to write?',
      fr: 'De quels liens le leader a-t-il besoin pour garder son rôle, et desquels pour écrire ?',
    },
    secondHint: {
      en: 'Cut the leader off from the other servers, but leave it connected to the client and the storage.',
      fr: 'Isolez le leader des autres serveurs, mais laissez-le relié au client et au stockage.',
    },
    setup: { variant: 'generation', parameters: { fencing: false }, untilMs: 12_000 },
    limits: { most: 2, kinds: LOSS },
    goal: violates('no-stale-write-accepted'),
  },
  {
    id: 'sleep-through-the-lease',
    title: { en: 'Outlast a lease', fr: 'Dépassez la durée du bail' },
    task: {
      en: 'The leader holds a 3-second lease, and the storage does not check tokens. Make @n1 write after its successor has taken over.',
      fr: 'Le leader détient un bail de 3 secondes, et le stockage ne vérifie pas les jetons. Faites écrire @n1 après que son successeur a pris le relais.',
    },
    hint: {
      en: 'The lease is valid when the leader checks it. Must it still be valid when the leader writes?',
      fr: 'Le bail est valide quand le leader le vérifie. L’est-il forcément encore au moment d’écrire ?',
    },
    secondHint: {
      en: '@n1 checks its lease when a sale starts, at 1 s, but writes only half a second later. Pause it between the check and the write, and keep it paused until the lease has expired.',
      fr: '@n1 vérifie son bail au début de la vente, à 1 s, mais n’écrit qu’une demi-seconde plus tard. Mettez-le en pause entre la vérification et l’écriture, et attendez que le bail ait expiré.',
    },
    setup: {
      variant: 'lease',
      parameters: { fencing: false, requestRate: 0, serviceTime: 500 },
      untilMs: 10_000,
      interventions: ['ask client sell to=n1 at 1s', 'ask client sell to=n2 at 6s', 'ask client sell to=n3 at 6s'],
    },
    limits: { most: 1, kinds: ['pause'] },
    goal: violates('no-stale-write-accepted'),
  },
  {
    id: 'same-token-twice',
    title: { en: 'Issue the same token twice', fr: 'Faites émettre deux fois le même jeton' },
    task: {
      en: 'Fencing works only if tokens always increase. Make a server become leader with a token that has already been used.',
      fr: 'Le fencing ne fonctionne que si les jetons augmentent toujours. Faites en sorte qu’un serveur devienne leader avec un jeton déjà utilisé.',
    },
    hint: {
      en: 'How does the lock service know which token comes next?',
      fr: 'Comment le service de verrous sait-il quel est le prochain numéro à attribuer ?',
    },
    secondHint: {
      en: 'The lock service keeps its token counter on disk. Make it lose that disk. Then make sure that the next lease goes to a different server.',
      fr: 'Le service de verrous conserve son compteur de jetons sur disque. Faites-lui perdre ce disque. Faites ensuite en sorte que le bail suivant revienne à un autre serveur.',
    },
    setup: { variant: 'lease', untilMs: 12_000 },
    limits: { most: 2, kinds: ['crash', 'diskLose'] },
    goal: violates('generation-monotonic'),
  },
]
