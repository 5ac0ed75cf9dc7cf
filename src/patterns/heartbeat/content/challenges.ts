import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, happens, violates } from '../../../pattern-parts/goals.ts'
import type { HeartbeatSettings } from '../parameters.ts'

export const challenges: readonly Challenge<HeartbeatSettings>[] = [
  {
    id: 'alive-but-accused',
    title: { en: 'Cause a false positive', fr: 'Provoquez un faux positif' },
    task: {
      en: 'Make the monitor declare a healthy server dead, even though no heartbeat is lost.',
      fr: 'Amenez le moniteur à déclarer mort un serveur sain, sans qu’aucun heartbeat soit perdu.',
    },
    hint: {
      en: 'The monitor does not count heartbeats. What does it measure?',
      fr: 'Le moniteur ne compte pas les heartbeats. Que mesure-t-il ?',
    },
    secondHint: {
      en: 'The timeout is 2 s and heartbeats are 1 s apart. Delay one server’s messages enough to open a gap of more than 2 s.',
      fr: 'Le timeout est de 2 s et les heartbeats sont espacés de 1 s. Retardez assez les messages d’un serveur pour créer un silence de plus de 2 s.',
    },
    setup: { variant: 'fixed', untilMs: 8000 },
    limits: { most: 1, kinds: DELAY },
    goal: violates('accuracy'),
  },
  {
    id: 'blame-the-watcher',
    title: { en: 'Make the monitor the culprit', fr: 'Mettez le moniteur en faute' },
    task: {
      en: 'Make the monitor declare a healthy server dead, without touching the network or the servers.',
      fr: 'Amenez le moniteur à déclarer mort un serveur sain, sans toucher au réseau ni aux serveurs.',
    },
    hint: {
      en: 'The monitor blames every silence on a server. Where else could a silence come from?',
      fr: 'Le moniteur attribue chaque silence à un serveur. De quoi d’autre ce silence peut-il venir ?',
    },
    secondHint: {
      en: 'While the monitor is paused, it reads no heartbeats, but its clock keeps running.',
      fr: 'Pendant que le moniteur est en pause, il ne lit aucun heartbeat, mais son horloge continue de tourner.',
    },
    setup: { variant: 'fixed', parameters: { doubtsItself: false }, untilMs: 8000 },
    limits: { most: 1, kinds: ['pause', 'crash', 'drift'], spared: ['n2', 'n3', 'n4'] },
    goal: violates('accuracy'),
  },
  {
    id: 'fool-swim',
    title: { en: 'Fool SWIM', fr: 'Trompez SWIM' },
    task: {
      en: 'SWIM asks other servers to ping a silent server before declaring it dead. Make the monitor declare @n3 dead anyway. You may only cut links to or from @n3.',
      fr: 'Avant de déclarer mort un serveur silencieux, SWIM le fait sonder par d’autres serveurs. Amenez malgré tout le moniteur à déclarer mort @n3. Vous ne pouvez couper que les liens de ce serveur.',
    },
    hint: {
      en: 'By how many paths can the monitor get news of a server?',
      fr: 'Par combien de chemins le moniteur peut-il obtenir des nouvelles d’un serveur ?',
    },
    secondHint: {
      en: 'Cutting the link to the monitor isn’t enough. The indirect probes reach @n3 through @n2 and @n4.',
      fr: 'Couper le lien avec le moniteur ne suffit pas : les sondages indirects atteignent @n3 en passant par @n2 et @n4.',
    },
    setup: { variant: 'swim', untilMs: 14_000 },
    limits: { most: 3, kinds: ['cut'] },
    goal: violates('accuracy'),
    avoid: {
      when: happens('message.dropped', ({ from, to }) => ![from, to].includes('n3')),
      says: {
        en: 'a message between two nodes other than @n3 is lost',
        fr: 'un message qui ne concerne pas @n3 est perdu',
      },
    },
  },
]
