// The changes of settings that can prevent a violation, best first.
import type { Measure, Remedy } from '../../../pattern-api/remedy.ts'
import type { HeartbeatSettings } from '../parameters.ts'

const FALSE_POSITIVES: Measure = {
  metric: 'falseSuspicions',
  name: { en: 'the number of false positives', fr: 'le nombre de faux positifs' },
}

export const remedies: readonly Remedy<HeartbeatSettings>[] = [
  {
    id: 'worker-heartbeats',
    title: { en: 'Send heartbeats from the worker thread', fr: 'Émettre les heartbeats depuis le thread de travail' },
    cost: {
      en: 'In a real server, a long task then delays the heartbeats, and can cause a false positive.',
      fr: 'Sur un vrai serveur, une tâche longue retarde alors les heartbeats, et peut provoquer un faux positif.',
    },
    parameters: { beatsAsItWorks: true },
  },
  {
    id: 'pause-detection',
    title: { en: 'Make the monitor detect its own pauses', fr: 'Faire détecter au moniteur ses propres pauses' },
    improves: [FALSE_POSITIVES],
    cost: {
      en: 'After a pause of the monitor, a real crash is detected later.',
      fr: 'Après une pause du moniteur, un vrai crash est détecté plus tard.',
    },
    parameters: { doubtsItself: true },
  },
  {
    id: 'long-timeout',
    title: { en: 'Use a fixed timeout of 10 s', fr: 'Utiliser un timeout fixe de 10 s' },
    improves: [FALSE_POSITIVES],
    cost: {
      en: 'A real crash then goes unnoticed for up to 10 s.',
      fr: 'Un vrai crash passe alors inaperçu pendant 10 s au plus.',
    },
    variant: 'fixed',
    parameters: { timeout: 10_000 },
  },
  {
    id: 'phi-accrual',
    title: {
      en: 'Adapt the timeout to each server with phi accrual',
      fr: 'Adapter le timeout à chaque serveur avec phi accrual',
    },
    improves: [FALSE_POSITIVES],
    cost: {
      en: 'It needs a history of heartbeats, and is slower to detect the crash of an irregular server.',
      fr: 'Il lui faut un historique des heartbeats, et le crash d’un serveur irrégulier est détecté plus tard.',
    },
    variant: 'phiAccrual',
  },
  {
    id: 'acceptable-pause',
    title: {
      en: 'Use phi accrual as the detector, and let it accept pauses of up to 10 s',
      fr: 'Utiliser le détecteur phi accrual, en tolérant des pauses de 10 s au plus',
    },
    improves: [FALSE_POSITIVES],
    cost: {
      en: 'Every real crash is then detected 10 s later.',
      fr: 'Chaque vrai crash est alors détecté 10 s plus tard.',
    },
    variant: 'phiAccrual',
    parameters: { pause: 10_000 },
  },
  {
    id: 'indirect-probes',
    title: {
      en: 'Ask other servers to probe a silent one, as SWIM does',
      fr: 'Faire sonder un serveur silencieux par les autres, comme SWIM',
    },
    improves: [FALSE_POSITIVES],
    cost: {
      en: 'It takes more messages, and a crash is confirmed only after a period of suspicion.',
      fr: 'Il faut davantage de messages, et un crash n’est confirmé qu’après un délai de suspicion.',
    },
    variant: 'swim',
    parameters: { othersAsk: true },
  },
]
